// The desk: one run, one playhead, whatever is asked in whatever order.

#include <QTreeWidget>

#include <random>
#include <string>

#include "gui/window/panes/inspector_pane.hpp"
#include "sim/run/simulation.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::OpenWindow;

TEST_CASE("a scenario is recorded to its end, to the fingerprint of the command line's run") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.opened);
  REQUIRE(w.settle());
  Simulation straight(w.desk.blueprint());
  straight.run();
  CHECK(w.desk.recording()->fingerprint == straight.fingerprint());
  CHECK(w.desk.recording()->events == straight.counters().events);
}

TEST_CASE("seeking forward and back to any point gives the state of the straight run", "[slow]") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  std::minstd_rand random(7);
  const std::uint64_t events = w.desk.recording()->events;
  for (int i = 0; i < 200; ++i) {
    const std::uint64_t event = random() % events;
    w.desk.seek_event(event);
    REQUIRE(w.settle());
    CHECK(w.desk.moment()->event == event);
    Simulation straight(w.desk.blueprint());
    // A timer that was disarmed is no event, and takes a turn.
    while (straight.counters().events < event)
      straight.run(event - straight.counters().events, straight.blueprint().end());
    REQUIRE(w.desk.moment()->fingerprint == straight.fingerprint());
  }
}

TEST_CASE("stepping takes a selected event along, and leaves a selected node") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  w.desk.go_to(static_cast<std::uint32_t>(w.desk.recording()->first_of(100)));
  REQUIRE(w.settle());
  w.desk.step(1);
  REQUIRE(w.settle());
  REQUIRE(w.desk.selection().entry < w.desk.recording()->entries.size());
  CHECK(w.desk.recording()->entries[w.desk.selection().entry].event == 101);
  w.desk.select({NodeId{2}, kNobody, kNone});
  w.desk.step(-1);
  REQUIRE(w.settle());
  CHECK(w.desk.moment()->event == 100);
  CHECK(w.desk.selection() == Selection{NodeId{2}, kNobody, kNone});
}

TEST_CASE("a selected expectation is inspected and explained") {
  OpenWindow w("scenarios/fallacies/1-reliable.json");
  REQUIRE(w.settle());
  w.desk.seek(w.desk.recording()->end());
  w.desk.select({.expectation = 0});
  REQUIRE(w.settle());
  auto* inspector = dynamic_cast<InspectorPane*>(w.window.pane("inspector"));
  REQUIRE(inspector != nullptr);
  inspector->ask_why();
  REQUIRE(w.settle());
  CHECK_FALSE(w.desk.explanation().lines.empty());
  CHECK_FALSE(w.desk.highlighted().empty());
}

TEST_CASE("the inspector rests behind a lesson, and has the current state when it is shown again") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  const auto* tree = w.window.pane("inspector")->findChild<QTreeWidget*>();
  const auto lines_at = [&](int seconds) {
    w.desk.seek(SimTime{std::chrono::seconds{seconds}});
    REQUIRE(w.settle());
    QString lines;
    for (int i = 0; i < tree->topLevelItemCount(); ++i) lines += tree->topLevelItem(i)->text(1);
    return lines.toStdString();
  };
  w.window.show_lesson(false);
  const std::string late = lines_at(100), early = lines_at(20);
  REQUIRE(late != early);
  w.window.show_lesson(true);
  lines_at(20);
  CHECK(lines_at(100) == early);
  w.window.show_lesson(false);
  QString shown;
  for (int i = 0; i < tree->topLevelItemCount(); ++i) shown += tree->topLevelItem(i)->text(1);
  CHECK(shown.toStdString() == late);
}

TEST_CASE("while a run plays, each picture is told once, with the state of its instant") {
  OpenWindow w("scenarios/arena/3-2.json");
  REQUIRE(w.settle());
  int told = 0, early = 0;
  w.desk.play(true);
  QObject::connect(&w.desk, &Desk::changed, &w.window, [&](Change change) {
    if (change != Change::moment || !w.desk.is_playing()) return;
    ++told;
    early += w.desk.moment()->time == w.desk.now() ? 0 : 1;
  });
  CHECK(QTest::qWaitFor([&] { return told >= 10; }, netsplit::tests::kHangMs));
  w.desk.play(false);
  CHECK(early == 0);
}
