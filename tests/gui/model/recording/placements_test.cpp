// What nodes hold, for a map.

#include "gui/model/recording/placements.hpp"

#include <algorithm>

#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/player.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace std::chrono_literals;

namespace {

/// Of the bank, long after its network was split.
std::vector<std::vector<PlacedItem>> after_split(const std::string& strategy) {
  Overrides overrides;
  overrides.sets = {"split-brain.strategy=" + strategy};
  Problems problems;
  const Draft draft(netsplit::tests::source_dir() + "/scenarios/bank/3-2.json", overrides, problems);
  Player player(draft.blueprint(problems));
  player.record();
  return placed_items(player.at(SimTime{120s}));
}

std::size_t held_twice(const std::vector<std::vector<PlacedItem>>& placed) {
  std::size_t twice = 0;
  for (const auto& items : placed)
    twice += static_cast<std::size_t>(
        std::count_if(items.begin(), items.end(), [](const PlacedItem& item) { return item.is_twice; }));
  return twice;
}

}  // namespace

TEST_CASE("each shard is held by one node where one side goes on, and by two where both do") {
  const auto one_side = after_split("keep-majority"), both = after_split("auto-down");
  CHECK(std::any_of(one_side.begin(), one_side.end(), [](const auto& items) { return !items.empty(); }));
  CHECK(held_twice(one_side) == 0);
  CHECK(held_twice(both) > 0);
}
