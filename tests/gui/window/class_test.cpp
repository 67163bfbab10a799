// A teacher gives a class with a clicker, cuts the network by a button, and keeps the language.

#include <QMenu>
#include <QSettings>
#include <QTemporaryDir>

#include <stdexcept>
#include <string>

#include "gui/panes/map_pane.hpp"
#include "gui/start/remembered.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"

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
  for (int press = 0; press < 5; ++press) {
    QTest::keyClick(&l.w.window, Qt::Key_PageDown);
    REQUIRE(l.w.settle());
  }
  CHECK(l.w.desk.now() == l.w.desk.blueprint()->end());
  CHECK(l.says(QStringLiteral("on the list? The answer: milk and tea")));
  CHECK(l.says(QStringLiteral("dinner? The answer: 30, and dinner at 9")));
}

TEST_CASE("the lessons on logs, lists and queues have whole badges, and the cut crosses none") {
  for (const std::string name : {"tsae/three-logs", "crdt/shopping-list", "lessons/scale-out"}) {
    INFO(name);
    OpenLesson l("scenarios/" + name + ".json", Language::spanish);
    l.w.desk.seek(SimTime{43s});
    REQUIRE(l.w.settle());
    const MapScene& scene = map_of(l).scene();
    REQUIRE(scene.badge_layout() != nullptr);
    CHECK_FALSE(scene.badge_layout()->is_short);
    CHECK(scene.badge_layout()->letters >= 16);
    for (const Outline& line : scene.frontier())
      for (const Point& point : line)
        for (std::uint32_t n = 0; n < scene.count(); ++n)
          REQUIRE_FALSE(scene.badge_room(NodeId{n}).contains(point.x, point.y));
  }
}

TEST_CASE("a screen reader gets the badge of the selected node") {
  OpenLesson l("scenarios/crdt/shopping-list.json");
  l.w.desk.seek(SimTime{43s});
  REQUIRE(l.w.settle());
  l.w.desk.select({NodeId{0}, kNobody, kNone});
  REQUIRE(l.w.settle());
  CHECK(map_of(l).accessibleDescription().contains(QStringLiteral("money: 70")));
}

TEST_CASE("the scissors button cuts a node off") {
  OpenLesson l("scenarios/netsplits/two-halves.json");
  l.w.desk.seek(SimTime{10s});
  REQUIRE(l.w.settle());
  const std::size_t steps = l.w.desk.blueprint()->steps.size();
  QPushButton* const scissors = l.button(QStringLiteral("✂"));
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
