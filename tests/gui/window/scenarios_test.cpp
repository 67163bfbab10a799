// The window with every scenario there is, and with what is none.

#include <QAction>
#include <QLineEdit>
#include <QMenu>
#include <QScrollArea>
#include <QXmlStreamReader>

#include <algorithm>
#include <filesystem>

#include "gui/model/edit/draft.hpp"
#include "gui/model/inspector/inspection.hpp"
#include "gui/window/dialogs/slides.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/run/simulation.hpp"
#include "tests/cli/program.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sweep.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace std::chrono_literals;
using netsplit::gui::tests::OpenWindow;
using netsplit::gui::tests::project_file;

namespace {

bool settle(Desk& desk) {
  return QTest::qWaitFor([&] { return desk.is_settled(); }, netsplit::tests::kHangMs);
}

}  // namespace

TEST_CASE(
    "every shipped scenario opens, is recorded, and is drawn at its begin, middle and end in both "
    "languages",
    "[sweep]") {
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show();
  const auto files = netsplit::tests::swept_scenarios();
  REQUIRE(files.size() > (netsplit::tests::sweeps_all() ? 50U : 20U));
  for (const auto& file : files) {
    INFO(file);
    const Problems problems = window.open(file, {});
    INFO(problems.to_text(Language::english));
    REQUIRE_FALSE(problems.has_errors());
    REQUIRE(settle(desk));
    REQUIRE_FALSE(desk.recording()->failure);
    const SimTime end = desk.blueprint()->end();
    for (const SimTime t : {kStart, kStart + (end - kStart) / 2, end}) {
      desk.seek(t);
      REQUIRE(settle(desk));
      CHECK(desk.moment()->time == t);
    }
    desk.select({NodeId{0}, kNobody, kNone});
    desk.set_language(desk.language() == Language::english ? Language::spanish : Language::english);
    REQUIRE(settle(desk));
    CHECK_FALSE(window.grab().isNull());
  }
}

TEST_CASE("of two panes in one place the one that has something to say of the scenario is in front") {
  OpenWindow w("scenarios/fallacies/1-reliable.json");
  const auto is_in_front = [&](const char* name) {
    QCoreApplication::processEvents();
    return !w.window.pane(name)->visibleRegion().isEmpty();
  };
  REQUIRE(w.settle());
  CHECK(is_in_front("meters"));
  CHECK_FALSE(is_in_front("beliefs"));
  REQUIRE_FALSE(w.window.open(project_file("scenarios/arena/3-2.json"), {}).has_errors());
  REQUIRE(w.settle());
  CHECK(is_in_front("beliefs"));
  CHECK_FALSE(is_in_front("meters"));
}

TEST_CASE("a step by hand that is saved is replayed by the command line to the same fingerprint") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  const std::uint64_t before = w.desk.recording()->fingerprint;
  w.desk.seek(SimTime{20s});
  const Problems problems = w.desk.change([&](Json& tree) {
    Json step = Json::object();
    step.add("at", time_in_file(w.desk.now())).add("cut", "a -> b").add("for", "4s");
    add_step(tree, std::move(step), w.desk.blueprint()->scenario);
  });
  REQUIRE_FALSE(problems.has_errors());
  REQUIRE(w.settle());
  const std::uint64_t after = w.desk.recording()->fingerprint;
  CHECK(after != before);
  CHECK(w.desk.now() == SimTime{20s});
  CHECK(w.window.isWindowModified());
  const std::string path = folder / "by-hand.json";
  w.desk.save(path);
  CHECK_FALSE(w.window.isWindowModified());
  const auto ran = netsplit::tests::call({"run", path});
  CHECK(ran.out.find(hex_groups(after)) != std::string::npos);
  w.desk.undo();
  REQUIRE(w.settle());
  CHECK(w.desk.recording()->fingerprint == before);
}

TEST_CASE("hostile files give problems, and the window keeps the scenario that was open") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  const std::uint64_t fingerprint = w.desk.recording()->fingerprint;
  for (const char* text : {"", "{", "[]", "null", "{\"nodes\": 5}",
                           "{\"name\": \"\\u0000<b>\", \"nodes\": {\"a\": {\"stack\": [\"no\"]}}}"}) {
    const Problems problems = w.window.open(folder.file("hostile.json", text), {});
    CHECK(problems.has_errors());
  }
  CHECK(w.window.open(folder.path(), {}).has_errors());
  REQUIRE(w.settle());
  CHECK(w.desk.recording()->fingerprint == fingerprint);
  CHECK(w.desk.draft().path() == project_file("scenarios/arena/3-2.json"));
}

TEST_CASE("switching the language changes every menu and keeps the place") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  w.desk.seek(SimTime{45s});
  REQUIRE(w.settle());
  const auto texts = [&] {
    QStringList all;
    for (const QAction* action : w.window.findChildren<QAction*>())
      if (action->objectName() != QStringLiteral("qt") && !action->text().isEmpty()) all << action->text();
    for (const QMenu* menu : w.window.findChildren<QMenu*>()) all << menu->title();
    return all;
  };
  const QStringList english = texts();
  w.desk.set_language(Language::spanish);
  const QStringList spanish = texts();
  REQUIRE(english.size() == spanish.size());
  CHECK(spanish.contains(QStringLiteral("Modo proyector")));
  CHECK_FALSE(spanish.contains(QStringLiteral("Projector mode")));
  CHECK(w.desk.now() == SimTime{45s});
  w.desk.set_language(Language::english);
  CHECK(texts() == english);
}

TEST_CASE("the playhead's keys: an event on and back, start and end") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  w.desk.seek_event(1000);
  REQUIRE(w.settle());
  QTest::keyClick(&w.window, Qt::Key_Right);
  REQUIRE(w.settle());
  CHECK(w.desk.moment()->event == 1001);
  QTest::keyClick(&w.window, Qt::Key_Left);
  QTest::keyClick(&w.window, Qt::Key_Left);
  REQUIRE(w.settle());
  CHECK(w.desk.moment()->event == 999);
  QTest::keyClick(&w.window, Qt::Key_End);
  REQUIRE(w.settle());
  CHECK(w.desk.now() == w.desk.blueprint()->end());
  QTest::keyClick(&w.window, Qt::Key_Home);
  REQUIRE(w.settle());
  CHECK(w.desk.now() == kStart);
}

TEST_CASE("playing moves the playhead by the speed, and stops at the end") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  w.desk.set_speed(1000);
  w.desk.play(true);
  CHECK(QTest::qWaitFor([&] { return !w.desk.is_playing(); }, netsplit::tests::kHangMs));
  REQUIRE(w.settle());
  CHECK(w.desk.now() == w.desk.blueprint()->end());
}

TEST_CASE("another scenario opened in the midst of a recording takes its place") {
  Desk desk(Language::english);
  MainWindow window(desk);
  for (int i = 0; i < 20; ++i) {
    REQUIRE_FALSE(window.open(project_file("scenarios/arena/flapping-slow.json"), {}).has_errors());
    desk.seek(SimTime{60s});
    desk.explain(5);
    REQUIRE_FALSE(window.open(project_file("scenarios/arena/3-2.json"), {}).has_errors());
  }
  REQUIRE(settle(desk));
  Simulation straight(desk.blueprint());
  straight.run();
  CHECK(desk.recording()->fingerprint == straight.fingerprint());
  CHECK(desk.blueprint()->scenario.node_count() == desk.moment()->nodes.size());
}

TEST_CASE("a run of a million records is recorded, sought through, and drawn", "[slow]") {
  Overrides overrides;
  overrides.sets = {"/length=3h"};
  OpenWindow w("scenarios/arena/3-2.json", Language::english, overrides);
  REQUIRE(w.settle());
  REQUIRE(w.desk.recording()->entries.size() > 1'000'000);
  CHECK_FALSE(w.desk.recording()->is_cut_short);
  const SimTime end = w.desk.blueprint()->end();
  for (int i = 10; i >= 0; --i) {
    const SimTime t = kStart + (end - kStart) / 10 * i;
    w.desk.seek(t);
    REQUIRE(w.settle());
    CHECK(w.desk.moment()->time == t);
    CHECK_FALSE(w.window.grab().isNull());
  }
}

TEST_CASE("a run whose record is full says so, and its end can still be looked at") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  CHECK(w.desk.recording()->is_over);
  CHECK_FALSE(w.desk.recording()->is_cut_short);
  // A long one has more than there is room for.
  Player full(w.desk.blueprint(), {.entries = 100});
  full.record();
  CHECK(full.recording().is_cut_short);
  CHECK(full.at(full.recording().end()).fingerprint == w.desk.recording()->fingerprint);
}

TEST_CASE("what is asked of a run that is closed meanwhile is not answered") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  int answers = 0;
  w.desk.ask([](Player&) { return 1; }, [&](int) { ++answers; });
  REQUIRE_FALSE(w.window.open(project_file("scenarios/arena/2-2.json"), {}).has_errors());
  REQUIRE(w.settle());
  w.desk.ask([](Player&) { return 1; }, [&](int) { ++answers; });
  REQUIRE(w.settle());
  CHECK(answers == 1);
}

TEST_CASE("every pane can be drawn as SVG and as PNG") {
  OpenWindow w("scenarios/arena/3-2.json");
  w.desk.seek(SimTime{43s});
  REQUIRE(w.settle());
  for (const PaneInfo& info : all_panes()) {
    INFO(info.name);
    CHECK(picture_of(*w.window.pane(info.name), QStringLiteral("x.svg")).bytes.contains("<svg"));
    CHECK_FALSE(
        QImage::fromData(picture_of(*w.window.pane(info.name), QStringLiteral("x.png")).bytes).isNull());
  }
}

TEST_CASE("each kind of slide is written in each of its formats", "[slow]") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/scaling/services.json");
  REQUIRE(w.settle());
  for (const SlideKind& kind : kSlideKinds) {
    INFO(kind.name);
    const auto written = [&](const char* ending) {
      const std::string path = folder / (std::string(kind.name) + ending);
      w.window.export_slides(kind, QString::fromStdString(path));
      REQUIRE(w.settle());
      return QByteArray::fromStdString(netsplit::tests::text_of(path));
    };
    const QByteArray svg = written(".svg");
    QXmlStreamReader xml(svg);
    while (!xml.atEnd()) xml.readNext();
    CHECK_FALSE(xml.hasError());
    const bool moves = kind.content == SlideKind::Content::animation;
    CHECK(svg.contains("<animateMotion") == moves);
    if (moves) continue;
    const qsizetype pages = written(".pdf").count("/MediaBox");
    CHECK(QImage::fromData(written(".png")).size() == QSize(1600, 900 * static_cast<int>(pages)));
    if (kind.content == SlideKind::Content::stops)
      CHECK(pages ==
            std::ssize(w.desk.blueprint()->scenario.bookmarks) + std::ssize(w.desk.lesson()->answers));
  }
  show_sequence(w.desk, w.window);
  REQUIRE(w.settle());
  CHECK(w.window.findChild<QWidget*>(QStringLiteral("sequence-window")) != nullptr);
  auto* const period = w.window.findChild<QLineEdit*>(QStringLiteral("sequence-period"));
  const auto diagram = [&] {
    return period->window()->findChild<QScrollArea*>()->widget()->grab().toImage();
  };
  const QImage before = diagram();
  period->setText(QStringLiteral("1s..2s"));
  Q_EMIT period->returnPressed();
  REQUIRE(w.settle());
  CHECK(diagram() != before);
}

TEST_CASE("a selected node's fields are shown with what the last event changed") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  w.desk.select({NodeId{0}, kNobody, kNone});
  bool changed = false;
  for (std::uint64_t event = 2000; event < 2060 && !changed; ++event) {
    w.desk.seek_event(event);
    REQUIRE(w.settle());
    REQUIRE(w.desk.moment()->selected);
    for (const InspectedLine& line : inspect_lines(*w.desk.moment(), Language::english))
      changed = changed || line.has_changed();
  }
  CHECK(changed);
}
