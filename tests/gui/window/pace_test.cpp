// A run that takes minutes asks before it is played, and can be halted.

#include <QLabel>
#include <QPushButton>

#include "gui/window/main_window/pace_bar.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace {

/// The arena's first scenario, for so long.
Draft arena_for(const char* length) {
  const std::string path = netsplit::gui::tests::project_file("scenarios/arena/3-2.json");
  Problems problems;
  const Draft file(path, {}, problems);
  REQUIRE_FALSE(problems.has_errors());
  Draft draft = file;
  draft.edit([&](Json& tree) { tree["length"] = Json(length); });
  return draft;
}

}  // namespace

TEST_CASE("a run of many minutes says how long it takes before it is played, and can be halted") {
  Desk desk(Language::english);
  desk.set_asks_first(true);
  const PaceBar bar(desk);
  const auto* words = bar.findChild<QLabel*>();
  auto* act = bar.findChild<QPushButton*>();
  REQUIRE_FALSE(desk.open(arena_for("30000h")).has_errors());
  REQUIRE(QTest::qWaitFor([&] { return desk.is_halted(); }, netsplit::tests::kHangMs));
  CHECK(words->text().startsWith(QStringLiteral("This run will take about ")));
  const std::uint64_t events = desk.recording()->events;
  QTest::qWait(300);
  CHECK(desk.recording()->events == events);

  act->click();
  CHECK_FALSE(desk.is_halted());
  REQUIRE(QTest::qWaitFor([&] { return desk.recording()->events > events; }, netsplit::tests::kHangMs));
  CHECK(act->text() == QStringLiteral("Stop"));
  act->click();
  REQUIRE(QTest::qWaitFor([&] { return desk.is_halted(); }, netsplit::tests::kHangMs));
  CHECK(act->text() == QStringLiteral("Run it"));
}

TEST_CASE("a run of a moment is played without a question") {
  Desk desk(Language::english);
  desk.set_asks_first(true);
  const PaceBar bar(desk);
  REQUIRE_FALSE(desk.open(arena_for("3min")).has_errors());
  REQUIRE(QTest::qWaitFor([&] { return desk.is_settled(); }, netsplit::tests::kHangMs));
  CHECK(bar.isHidden());
}
