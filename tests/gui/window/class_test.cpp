// A teacher gives a class with a clicker, cuts the network by a button, and keeps the language.

#include <QAction>
#include <QMenu>
#include <QSettings>
#include <QTemporaryDir>

#include <stdexcept>
#include <string>

#include "gui/window/panes/map_pane.hpp"
#include "gui/window/start/remembered.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

namespace class_test {
namespace {

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::tests;
using namespace std::chrono_literals;

MapPane& map_of(const OpenLesson& lesson) {
  for (QWidget* part : lesson.view->findChildren<QWidget*>())
    if (auto* map = dynamic_cast<MapPane*>(part)) return *map;
  throw std::logic_error("the lesson has no map");
}

TEST_CASE("Page Down alone leads to the end, where each question has its answer") {
  OpenLesson l("scenarios/crdt/shopping-list.json");
  REQUIRE(l.settled);
  for (int press = 0; press < 6; ++press) {
    QTest::keyClick(&l.w.window, Qt::Key_PageDown);
    REQUIRE(l.w.settle());
  }
  CHECK(l.w.desk.now() == l.w.desk.blueprint()->end());
  CHECK(l.says(QStringLiteral("on the list? <b>The answer: milk and tea")));
  CHECK(l.says(QStringLiteral("dinner? <b>The answer: 30, and dinner at 9")));
}

TEST_CASE("the lessons on logs, lists and queues have whole badges") {
  for (const std::string name : {"tsae/three-logs", "crdt/shopping-list", "lessons/scale-out"}) {
    INFO(name);
    OpenLesson l("scenarios/" + name + ".json", Language::spanish);
    l.w.desk.seek(SimTime{43s});
    REQUIRE(l.w.settle());
    const MapScene& scene = map_of(l).scene();
    REQUIRE(scene.cards() != nullptr);
    CHECK(scene.stage().arrangement.form <= scenes::Form::compact);
    CHECK(scene.stage().arrangement.scale >= 0.85);
  }
}

TEST_CASE("on a projector, the scaling lessons keep labelled values beside their nodes") {
  for (const std::string name : {"shared-database", "cube", "login", "countries"}) {
    INFO(name);
    OpenLesson l("scenarios/scaling/" + name + ".json", Language::spanish);
    l.w.desk.set_projector(true);
    l.w.desk.seek(SimTime{19s});
    REQUIRE(l.w.settle());
    REQUIRE(map_of(l).scene().cards() != nullptr);
    CHECK(map_of(l).scene().stage().arrangement.form != scenes::Form::token);
  }
}

TEST_CASE("a screen reader gets the badge of the selected node") {
  OpenLesson l("scenarios/crdt/shopping-list.json");
  l.w.desk.seek(SimTime{43s});
  REQUIRE(l.w.settle());
  l.w.desk.select({NodeId{0}, kNobody, kNone});
  REQUIRE(l.w.settle());
  CHECK(map_of(l).accessibleDescription().contains(QStringLiteral("money: 70, was 100")));
}

TEST_CASE("a stop shows its tables in the lesson's language, until the next stop") {
  OpenLesson l("scenarios/tsae/three-logs.json", Language::spanish);
  const auto* tables = l.view->findChild<QLabel*>(QStringLiteral("stop-tables"));
  REQUIRE(tables != nullptr);
  l.w.desk.seek(SimTime{19500ms});
  REQUIRE(l.w.settle());
  CHECK(tables->isVisible());
  for (const char* words : {"A · registro", "sede", "a1 a2 a3"})
    CHECK(tables->text().contains(QString::fromUtf8(words)));
  l.w.desk.seek(SimTime{5s});
  REQUIRE(l.w.settle());
  CHECK_FALSE(tables->isVisible());
}

TEST_CASE("a lesson has the display names of nodes and data, and the panes have those of the file") {
  OpenLesson queue("scenarios/lessons/scale-out.json", Language::spanish);
  CHECK(map_of(queue).scene().name(NodeId{0}) == QStringLiteral("usuarios"));
  queue.w.window.show_lesson(false);
  CHECK(queue.w.desk.text(UserText{"users", "users"}) == QStringLiteral("users"));
  OpenLesson list("scenarios/crdt/shopping-list.json", Language::spanish);
  list.w.desk.seek(SimTime{43s});
  REQUIRE(list.w.settle());
  CHECK(list.story().contains(QStringLiteral("«a» gasta 30")));
  CHECK(list.story().contains(QStringLiteral("añade leche")));
  CHECK(list.bar()->names().contains(QStringLiteral("acciones")));
  CHECK(list.bar()->names().filter(QStringLiteral("orden")).isEmpty());
}

TEST_CASE("the lesson names its strategy, and Compare offers each other one and the table of all") {
  OpenLesson l("scenarios/arena/3-2.json");
  CHECK(l.button(QStringLiteral("strategy: keep-majority")) != nullptr);
  const auto choose = [&](const QString& begin) {
    l.button(QStringLiteral("Compare"))->click();
    for (QMenu* menu : l.view->findChildren<QMenu*>()) {
      menu->close();
      for (QAction* action : menu->actions())
        if (action->text().startsWith(begin))
          return action->trigger(), QCoreApplication::processEvents(), true;
    }
    return false;
  };
  CHECK_FALSE(choose(QStringLiteral("keep-majority")));
  REQUIRE(choose(QStringLiteral("strategy: all")));
  auto* const table = l.view->findChild<QTextBrowser*>(QStringLiteral("alternatives"));
  REQUIRE(table != nullptr);
  REQUIRE(QTest::qWaitFor([&] { return table->toPlainText().contains(QStringLiteral("auto-down")); },
                          netsplit::tests::kHangMs));
  CHECK(table->toPlainText().contains(QStringLiteral("keep-oldest")));
  CHECK(table->toPlainText().contains(QStringLiteral("describe your cluster")));
  table->window()->close();
  // This one needs the size of its quorum.
  REQUIRE(choose(QStringLiteral("static-quorum")));
  REQUIRE(l.w.settle());
  REQUIRE(l.w.desk.rival().has_value());
  CHECK(l.says(QStringLiteral("keep-majority — ")));
  CHECK(l.says(QStringLiteral("static-quorum — ")));
}

TEST_CASE("a hundred servers show their queues on tiles") {
  const OpenLesson l("scenarios/lessons/power-of-two.json");
  REQUIRE(l.settled);
  CHECK(map_of(l).scene().stage().arrangement.form == scenes::Form::tile);
  CHECK_FALSE(map_of(l).scene().legend().items().empty());
}

TEST_CASE("nodes that were chosen for a cut are not chosen in the next scenario") {
  OpenLesson l("scenarios/netsplits/two-halves.json");
  MapPane& map = map_of(l);
  QTest::mouseClick(&map, Qt::LeftButton, Qt::ShiftModifier, map.scene().at(NodeId{3}).toPoint());
  REQUIRE_FALSE(map.chosen().empty());
  REQUIRE_FALSE(l.w.window.open(project_file("scenarios/arena/3-2.json"), {}).has_errors());
  REQUIRE(l.w.settle());
  CHECK(map.chosen().empty());
  CHECK(l.w.desk.selection().node == kNobody);
}

TEST_CASE("the scissors button cuts a node off") {
  OpenLesson l("scenarios/netsplits/two-halves.json");
  l.w.desk.seek(SimTime{10s});
  REQUIRE(l.w.settle());
  const std::size_t steps = l.w.desk.blueprint()->steps.size();
  QPushButton* const scissors = l.button(QStringLiteral("Cut"));
  REQUIRE(scissors != nullptr);
  scissors->click();
  auto* const menu = l.view->findChild<QMenu*>(QStringLiteral("cut-menu"));
  REQUIRE(menu != nullptr);
  // The first entry is a hint.
  menu->actions().at(1)->trigger();
  menu->close();
  REQUIRE(l.w.settle());
  CHECK(l.w.desk.blueprint()->steps.size() == steps + 1);
  CHECK_FALSE(l.w.desk.moment()->can_reach(NodeId{0}, NodeId{1}));
}

TEST_CASE("the language that Ctrl L chose is kept for the next start") {
  const QTemporaryDir folder;
  QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
  OpenLesson l("scenarios/tsae/three-logs.json");
  QCoreApplication::setOrganizationName(QStringLiteral("netsplit-test"));
  const auto before = remembered_language();
  QTest::keyClick(&l.w.window, Qt::Key_L, Qt::ControlModifier);
  const auto after = remembered_language();
  QCoreApplication::setOrganizationName(QString());
  CHECK_FALSE(before.has_value());
  CHECK(after == Language::spanish);
}

}  // namespace
}  // namespace class_test
