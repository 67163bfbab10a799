// Colours and shapes of those who believe to be one group.

#include "gui/model/recording/group_look.hpp"

#include <set>

#include "gui/model/catalogue/thumbnail.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/model/scene/arrangement.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace group_look_test {

std::shared_ptr<const Blueprint> shipped_blueprint(const std::string& name) {
  Problems problems;
  const Draft draft(netsplit::tests::source_dir() + "/scenarios/" + name + ".json", {}, problems);
  auto blueprint = draft.blueprint(problems);
  REQUIRE(blueprint);
  return blueprint;
}

NodeSet first_of(std::uint32_t count) { return nodes_of({NodeRange{NodeId{0}, count}}); }

}  // namespace group_look_test

using namespace group_look_test;

TEST_CASE("both sides of any cut, and all together, look different") {
  const NodeSet all = first_of(12);
  for (std::uint32_t first = 1; first < 12; ++first) {
    const std::set<std::uint32_t> looks = {look_of_group(all, all), look_of_group(first_of(first), all),
                                           look_of_group(set_difference(all, first_of(first)), all)};
    CHECK(looks.size() == 3);
  }
  std::set<std::uint32_t> looks;
  for (const NodeId gone : all) looks.insert(look_of_group(set_difference(all, {gone}), all));
  CHECK(looks.size() == all.size());
}

TEST_CASE("a group looks the same when few know of a fall and when all do") {
  Player player(shipped_blueprint("gossip/who-fell"));
  player.record();
  const auto look_of_s5 = [&](std::int64_t ms) {
    return player.at(SimTime{std::chrono::milliseconds{ms}}).nodes[4].view;
  };
  CHECK(look_of_s5(10'000) == 0);
  CHECK(look_of_s5(22'600) != 0);
  CHECK(look_of_s5(22'600) == look_of_s5(24'000));
  CHECK(look_of_s5(22'600) == look_of_s5(40'000));
}

TEST_CASE("a sketch has the colours of the lesson") {
  const auto blueprint = shipped_blueprint("netsplits/two-halves");
  const Sketch sketch = sketch_of(*blueprint);
  Player player(blueprint);
  player.record();
  const gui::Moment late = player.at(SimTime{std::chrono::seconds{45}});
  const scenes::Cast cast = scenes::cast_of(player.recording(), true);
  const scenes::Division sides = scenes::division_at(late, cast);
  REQUIRE(cast.card_of.size() == sketch.nodes.size());
  for (std::size_t n = 0; n < sketch.nodes.size(); ++n)
    CHECK(sketch.nodes[n].side == sides.at(cast.card_of[n]));
}
