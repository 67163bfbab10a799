// A student builds a system in the window, with the mouse alone and with the keyboard alone.

#include <QApplication>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTimer>

#include <filesystem>
#include <map>
#include <string>

#include "gui/model/builder/values.hpp"
#include "gui/window/builder/build_view.hpp"
#include "gui/window/builder/fault_canvas.hpp"
#include "gui/window/builder/fault_timeline.hpp"
#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/main_window/header.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "gui/window/results/results_window.hpp"
#include "gui/window/start/start_page.hpp"
#include "gui/window/start/ways_in.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/report/numbers/numbers.hpp"
#include "tests/cli/program.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"

namespace build_view_test {

using namespace netsplit;
using namespace netsplit::gui;
using namespace std::chrono_literals;
using netsplit::tests::kHangMs;

/// Keeps the copies of unsaved work away from the user's own.
struct OwnState {
  OwnState() { qputenv("XDG_STATE_HOME", folder.path().c_str()); }
  ~OwnState() { qputenv("XDG_STATE_HOME", before); }
  QByteArray before = qgetenv("XDG_STATE_HOME");
  netsplit::tests::Folder folder;
};

struct Building : OwnState {
  explicit Building(Language language = Language::english) : desk(language) {
    window.resize(1366, 768);
    window.show();
    REQUIRE(QTest::qWaitForWindowActive(&window));
  }
  builder::Workbench& bench() { return window.findChild<builder::BuildView*>()->bench(); }
  void settle() {
    REQUIRE(QTest::qWaitFor([this] { return desk.is_settled() && bench().is_settled(); }, kHangMs));
    QCoreApplication::processEvents();
  }
  template <class Widget = QWidget>
  Widget* find(const char* name) {
    INFO(name);
    Widget* found = nullptr;
    for (QWidget* widget : window.findChildren<QWidget*>(QString::fromUtf8(name)))
      if (widget->isVisible()) found = dynamic_cast<Widget*>(widget);
    REQUIRE(found != nullptr);
    return found;
  }
  void click(const char* name) { QTest::mouseClick(find(name), Qt::LeftButton); }
  void drag(const char* name, QPointF from, QPointF to) {
    QTest::mousePress(find(name), Qt::LeftButton, {}, from.toPoint());
    QTest::mouseRelease(find(name), Qt::LeftButton, {}, to.toPoint());
    settle();
  }
  QPointF at(std::uint32_t node) {
    return find<builder::FaultCanvas>("build-scene")->scene().at(NodeId{node});
  }
  void key(Qt::Key pressed, Qt::KeyboardModifiers with = {}) {
    QTest::keyClick(window.windowHandle(), pressed, with);
  }
  void tab_to(const char* name) {
    INFO(name);
    for (int i = 0; i < 100 && !find(name)->hasFocus(); ++i) key(Qt::Key_Tab);
    REQUIRE(find(name)->hasFocus());
  }
  void type(const char* name, const char* text) {
    tab_to(name);
    key(Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(window.focusWidget(), QString::fromUtf8(text));
    key(Qt::Key_Return);
    settle();
  }
  void begin() {
    key(Qt::Key_N, Qt::ControlModifier);
    REQUIRE(desk.blueprint());
    settle();
  }
  std::string written(const char* pointer) const {
    return builder::field_text(desk.draft().tree().at(pointer));
  }
  /// Accepts the proposed name, without its extension, in the dialog that `ask` opens, and runs the file.
  void check_saving(const std::function<void()>& ask) {
    settle();
    QTimer answer;
    QObject::connect(&answer, &QTimer::timeout, [] {
      auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
      if (dialog == nullptr) return;
      auto* name = dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
      name->setText(name->text().remove(QStringLiteral(".json")));
      static_cast<QDialog*>(dialog)->accept();
    });
    answer.start(10);
    const auto home = std::filesystem::current_path();
    std::filesystem::current_path(folder.path());
    ask();
    std::filesystem::current_path(home);
    REQUIRE_FALSE(desk.draft().is_edited());
    const std::string path = folder / (desk.blueprint()->scenario.name + ".json");
    CHECK(std::ranges::count(netsplit::tests::text_of(path), '\n') < 50);
    const auto ran = netsplit::tests::call({"run", path});
    CHECK(ran.code == 0);
    CHECK(netsplit::tests::has(ran.out, hex_groups(desk.recording()->fingerprint)));
  }
  void check_zone_cut() {
    settle();
    REQUIRE(desk.blueprint()->steps.size() == 1);
    CHECK(written("/timeline/0/split") == "zone west | rest");
    // The zone has three of the seven members, including the oldest.
    for (const auto& [row, ending] : std::map<std::string, std::string>{{"keep-majority", "4 left"},
                                                                        {"static-quorum", "4 left"},
                                                                        {"lease-majority", "4 left"},
                                                                        {"keep-oldest", "3 left"},
                                                                        {"down-all", "all stop"},
                                                                        {"auto-down", "split brain"}}) {
      const std::string shown = find(("ending:" + row).c_str())->accessibleName().toStdString();
      INFO(shown);
      CHECK(netsplit::tests::has(shown, ending));
    }
  }
  void check_slow_database() {
    settle();
    CHECK(written("/timeline/0/slow") == "db");
    REQUIRE(bench().alternatives().size() >= 5);
    // The database can serve only half of the requests, whichever server gets them.
    for (const builder::Alternative& policy : bench().alternatives())
      CHECK(policy.ending.tone == Paint::harm);
    CHECK(netsplit::tests::has(bench().caveat().en, "no difference"));
  }
  Desk desk;
  MainWindow window{desk};
};

TEST_CASE("with the mouse alone: seven members in three zones, one cut off, and saved") {
  Building b;
  b.click("new-scenario");
  for (const char* button : {"nodes:more", "nodes:more", "zones:more", "zones:more"}) {
    b.click(button);
    b.settle();
  }
  const MapScene& scene = b.find<builder::FaultCanvas>("build-scene")->scene();
  b.click("tool:split");
  QPointF frame = b.at(0);
  while (frame.y() > 0 && scene.node_at(frame + QPointF(0, 2)) != kNobody) frame.ry() -= 1;
  b.drag("build-scene", frame, frame);
  b.check_zone_cut();
  // Dragging the wall past the middle zone cuts off the last one. A new line cuts off the first one again.
  const double second = (b.at(4).x() + b.at(5).x()) / 2;
  b.drag("build-scene", {scene.frontier().at(0).front().x, b.at(0).y()}, {second, b.at(0).y()});
  CHECK(b.written("/timeline/0/split") == "zone north | rest");
  const double first = (b.at(2).x() + b.at(3).x()) / 2;
  b.drag("build-scene", {first, 5}, {first, 300});
  b.check_zone_cut();
  b.click("ending:keep-oldest");
  CHECK(b.written("/params/strategy") == "keep-oldest");
  b.check_saving([&] { b.click("build-save"); });
}

TEST_CASE("with the keyboard alone: seven members in three zones, one cut off, and saved") {
  Building b;
  b.begin();
  b.type("nodes", "7");
  b.type("zones", "3");
  b.tab_to("build-scene");
  b.key(Qt::Key_Z);
  b.key(Qt::Key_Return);
  b.check_zone_cut();
  b.tab_to("ending:static-quorum");
  b.key(Qt::Key_Space);
  CHECK(b.written("/params/strategy") == "static-quorum(quorum-size=4)");
  b.check_saving([&] { b.key(Qt::Key_S, Qt::ControlModifier); });
}

TEST_CASE("with the mouse alone: a web application with a slow database", "[slow]") {
  Building b;
  for (const char* button : {"new-scenario", "recipe:web", "tool:slow"}) b.click(button);
  b.settle();
  b.drag("build-scene", b.at(8), b.at(8));
  b.check_slow_database();
  b.check_saving([&] { b.click("build-save"); });
}

TEST_CASE("with the keyboard alone: a web application with a slow database", "[slow]") {
  Building b;
  b.begin();
  for (const char* button : {"recipe:web", "tool:slow"}) {
    b.tab_to(button);
    b.key(Qt::Key_Return);
  }
  b.settle();
  b.tab_to("build-scene");
  for (int i = 0; i < 8; ++i) b.key(Qt::Key_Right);
  b.key(Qt::Key_Return);
  b.check_slow_database();
  b.check_saving([&] { b.key(Qt::Key_S, Qt::ControlModifier); });
}

TEST_CASE("Save asks once for each system") {
  Building b;
  b.begin();
  b.check_saving([&] { b.click("build-save"); });
  b.click("nodes:less");
  REQUIRE(b.desk.draft().is_edited());
  b.click("build-save");
  CHECK_FALSE(b.desk.draft().is_edited());
  const std::string cluster = netsplit::tests::text_of(b.folder / "my-cluster.json");
  b.click("recipe:erlang");
  b.check_saving([&] { b.click("build-save"); });
  CHECK(netsplit::tests::text_of(b.folder / "my-cluster.json") == cluster);
}

TEST_CASE("a drag between two nodes cuts their link, for as long as the replaced fault") {
  Building b;
  b.begin();
  b.find<builder::FaultCanvas>("build-scene")->set_tool("cut");
  b.drag("build-scene", b.at(0), b.at(4));
  CHECK(b.written("/timeline/0/cut") == "a - e");
  CHECK(b.written("/timeline/0/for") == "90s");
}

TEST_CASE("quick clicks on a stepper neither move it nor change another group") {
  Building b;
  for (const char* button : {"new-scenario", "recipe:web"}) b.click(button);
  b.settle();
  const std::string app = b.written("/nodes/app");
  const QPoint plus = b.find("db:nodes:more")->mapTo(&b.window, QPoint(10, 10));
  for (int i = 0; i < 4; ++i) QTest::mouseClick(b.window.windowHandle(), Qt::LeftButton, {}, plus);
  CHECK(b.find<QLineEdit>("db:nodes")->text().toInt() == 5);
  CHECK(b.written("/nodes/app") == app);
}

TEST_CASE("F3 and Space switch the view, and every Tab stop of the builder shows its focus") {
  Building b;
  b.begin();
  b.key(Qt::Key_F3);
  CHECK(b.window.shows_lesson());
  b.window.header().tab(Header::Mode::build).setFocus();
  b.key(Qt::Key_Space);
  REQUIRE_FALSE(b.window.shows_lesson());
  b.settle();
  for (int i = 0; i < 60; ++i) {
    b.key(Qt::Key_Tab);
    QWidget* stop = b.window.focusWidget();
    INFO(stop->metaObject()->className() << " " << stop->objectName().toStdString());
    const QImage focused = stop->grab().toImage();
    stop->clearFocus();
    CHECK((stop->grab().toImage() != focused));
    stop->setFocus();
  }
}

TEST_CASE("a wrong value is explained at its field, and the last result stays") {
  Building b;
  b.begin();
  const auto before = b.desk.blueprint();
  b.type("network.delay", "350");
  CHECK(b.find<QLabel>("network.delay:error")->text().contains(QStringLiteral("350ms")));
  CHECK(b.find<QLineEdit>("network.delay")->text() == QStringLiteral("350"));
  b.type("zones", "6");
  CHECK(b.find<QLabel>("zones:error")->text().contains(QStringLiteral("1 to 5")));
  CHECK(b.desk.blueprint() == before);
  b.type("zones", "2");
  b.key(Qt::Key_Z, Qt::ControlModifier);
  CHECK_FALSE(b.desk.draft().is_edited());
}

TEST_CASE("each gesture on a fault is one step of Undo") {
  Building b;
  b.begin();
  const auto* line = b.find<builder::FaultTimeline>("build-timeline");
  const double y = line->box_of(FaultId{0}).center().y();
  b.drag("build-scene", b.at(1), b.at(3));
  CHECK(b.written("/timeline/0/split") == "a | rest");
  b.drag("build-timeline", {line->x_of(SimTime{60s}), y}, {line->x_of(SimTime{70s}), y});
  CHECK(b.written("/timeline/0/at") == "40s");
  b.key(Qt::Key_Left, Qt::ShiftModifier);
  CHECK(b.written("/timeline/0/for") == "89s");
  b.drag("build-timeline", {line->x_of(SimTime{129s}), y}, {line->width() - 1.0, y});
  CHECK(b.written("/timeline/0/for").empty());
  b.click("tool:crash");
  b.drag("build-scene", b.at(4), b.at(4));
  b.click("build-offer");
  CHECK(b.desk.blueprint()->steps.size() == 2);
  b.tab_to("build-timeline");
  b.key(Qt::Key_Delete);
  CHECK(b.desk.blueprint()->steps.size() == 1);
  for (int i = 0; i < 6; ++i) {
    CHECK(b.desk.draft().is_edited());
    b.click("build-undo");
  }
  CHECK_FALSE(b.desk.draft().is_edited());
}

TEST_CASE("a new scenario offers the work that another window has left") {
  Building b;
  // While this desk lives, its copy lies there as after a crash.
  Desk other(Language::english);
  other.open(Draft(std::string(kUntitled), builder::tree_of(builder::recipes().front()), {}));
  other.change([](Json& tree) { tree.add("length", "150s"); });
  b.begin();
  b.key(Qt::Key_Space);
  CHECK(b.written("/length") == "150s");
  CHECK(b.desk.left_edits().empty());
  CHECK_FALSE(other.left_edits().empty());
}

TEST_CASE("a study can be stopped, and a finished one opens its results") {
  Building b;
  Q_EMIT b.window.start_page().ways().describe_cluster_asked();
  for (const char* button : {"nodes:more", "build-offer", "cluster-edit", "many-seeds", "stop-study",
                             "recipe:erlang", "many-seeds"})
    b.click(button);
  std::shared_ptr<const Results> results;
  REQUIRE(QTest::qWaitFor(
      [&] {
        for (QWidget* top : QApplication::topLevelWidgets())
          if (auto* shown = qobject_cast<ResultsWindow*>(top)) results = shown->view().results();
        return results != nullptr;
      },
      kHangMs));
  CHECK(results->scenarios() == std::vector<std::string>{"my-erlang"});
}

TEST_CASE("in a lesson, a cut by hand offers to replace the file's fault") {
  Building b;
  b.window.show_lesson(true);
  b.window.open(gui::tests::project_file("scenarios/arena/3-2.json"), {});
  b.desk.seek(SimTime{17s});
  REQUIRE(QTest::qWaitFor([&] { return b.desk.is_settled(); }, kHangMs));
  b.window.findChild<LessonView*>()->map().offer_cuts({});
  b.find<QMenu>("cut-menu")->actions().at(1)->trigger();
  b.find("cut-menu")->close();
  b.click("replace-fault");
  QTest::mouseClick(&b.window.header().tab(Header::Mode::build), Qt::LeftButton);
  b.settle();
  CHECK(b.bench().ending().brief.en == "4 left");
}

TEST_CASE("a slow database shows failed requests, Save ends the notice, and New resets the tool", "[slow]") {
  Building b;
  b.begin();
  b.click("recipe:web");
  b.settle();
  b.click("tool:slow");
  b.bench().apply([](Json& tree) { tree.add("expect", Json::array()); });
  b.bench().draw_fault("slow", {NodeId{b.desk.blueprint()->scenario.node_count() - 1}});
  b.settle();
  const builder::Track track = builder::requests_track(*b.desk.lesson()->numbers);
  CHECK(track.bars.front().tone == Paint::wait);
  CHECK(track.bars.front().period.begin >= SimTime{19s});
  CHECK_FALSE(b.bench().notice().says.empty());
  b.check_saving([&] { b.click("build-save"); });
  CHECK(b.bench().notice().says.empty());
  b.find("build-timeline")->setFocus();
  Q_EMIT b.window.start_page().ways().new_scenario_asked();
  CHECK(b.find<builder::FaultCanvas>("build-scene")->tool() == "select");
  CHECK(b.window.focusWidget() == b.window.findChild<builder::BuildView*>());
}

TEST_CASE("a click on a card opens its name, and Why? explains the result beside it") {
  Building b;
  b.begin();
  b.drag("build-scene", b.at(0), b.at(0));
  b.type("part:name", "madrid");
  CHECK(b.desk.blueprint()->node_name(NodeId{0}) == "madrid");
  b.click("part:back");
  b.click("build-why");
  REQUIRE(QTest::qWaitFor([&] { return !b.desk.explanation().lines.empty(); }, kHangMs));
  CHECK(b.bench().ending().detail.en == "no instance for 20.4 s");
  CHECK(b.desk.explanation().what.en == "for 20.4 s, the singleton runs nowhere");
  const auto steps = b.desk.explanation().steps;
  REQUIRE(steps.size() >= 3);
  CHECK(b.desk.now() == steps[0].time);
  b.key(Qt::Key_Right);
  CHECK(b.desk.answer_step() == 1U);
  CHECK(b.desk.now() == steps[1].time);
}

}  // namespace build_view_test
