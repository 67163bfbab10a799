// The small picture of a scenario.

#include <algorithm>
#include <string>

#include "gui/model/catalogue/thumbnail.hpp"
#include "gui/model/edit/draft.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace sketch_test {

Sketch sketch_of_file(const std::string& name) {
  Problems problems;
  const Draft draft(netsplit::tests::source_dir() + "/scenarios/" + name + ".json", {}, problems);
  const auto blueprint = draft.blueprint(problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  return sketch_of(*blueprint);
}

const Sketch::Node& node(const Sketch& sketch, const std::string& name) {
  const auto found = std::find_if(sketch.nodes.begin(), sketch.nodes.end(),
                                  [&](const Sketch::Node& n) { return n.name == name; });
  REQUIRE(found != sketch.nodes.end());
  return *found;
}

std::size_t ways(const Sketch& sketch, Sketch::Way::Kind kind) {
  return static_cast<std::size_t>(std::count_if(sketch.ways.begin(), sketch.ways.end(),
                                                [&](const Sketch::Way& way) { return way.kind == kind; }));
}

}  // namespace sketch_test

using namespace sketch_test;

TEST_CASE("a sketch has the sides of the first split, with the clients that stand on them") {
  const Sketch sketch = sketch_of_file("arena/3-2");
  CHECK(sketch.sides == 2);
  CHECK(node(sketch, "a").side == node(sketch, "b").side);
  CHECK(node(sketch, "a").side == node(sketch, "w1").side);
  CHECK(node(sketch, "a").side != node(sketch, "c").side);
  CHECK(node(sketch, "lease1").side == kOnNoSide);
  REQUIRE(sketch.walls.size() == 1);
  CHECK(std::ranges::is_sorted(std::vector{node(sketch, "w1").at.x, node(sketch, "a").at.x, sketch.walls[0],
                                           node(sketch, "c").at.x, node(sketch, "e1").at.x}));
}

TEST_CASE("in a sketch, callers stand left of the nodes that their parameters name") {
  const Sketch sketch = sketch_of_file("scaling/services");
  CHECK(node(sketch, "buyers").at.x < node(sketch, "orders").at.x);
  CHECK(node(sketch, "orders").at.x < node(sketch, "login").at.x);
  CHECK(ways(sketch, Sketch::Way::Kind::call) == 6);
  CHECK(sketch_tile(node(sketch, "buyers")).icon == Icon::client);
  CHECK(sketch_tile(node(sketch, "users")).icon == Icon::crash);
}

TEST_CASE("without a split a sketch shows what the first fault does") {
  using Mark = Sketch::Mark;
  CHECK(node(sketch_of_file("actors/at-least-once"), "bank").mark == Mark::down);
  CHECK(node(sketch_of_file("netsplits/pause"), "a").mark == Mark::paused);
  CHECK(node(sketch_of_file("field/retry-storm"), "pay").mark == Mark::slow);
  CHECK(node(sketch_of_file("fallacies/5-topology"), "shop").mark == Mark::moves);
  CHECK(node(sketch_of_file("actors/back-off"), "shop").mark == Mark::told);
  CHECK(node(sketch_of_file("bank/new-node"), "d").mark == Mark::absent);
  CHECK(ways(sketch_of_file("netsplits/bridge"), Sketch::Way::Kind::cut) == 1);
  CHECK(ways(sketch_of_file("lessons/mtu"), Sketch::Way::Kind::troubled) == 1);
  CHECK(ways(sketch_of_file("fallacies/4-secure"), Sketch::Way::Kind::overheard) == 1);
}

TEST_CASE("many pairs that are cut one way are one arrow") {
  const Sketch sketch = sketch_of_file("arena/one-way");
  REQUIRE(ways(sketch, Sketch::Way::Kind::cut) == 1);
  CHECK_FALSE(sketch.ways.back().both_ways);
  CHECK(sketch.sides == 0);
}

TEST_CASE("a sketch of a scenario in which nothing happens has its nodes") {
  const Sketch sketch = sketch_of_file("sharding/2-spread");
  CHECK(sketch.nodes.size() == 5);
  CHECK(sketch.sides == 0);
  CHECK(std::all_of(sketch.nodes.begin(), sketch.nodes.end(),
                    [](const Sketch::Node& n) { return n.mark == Sketch::Mark::none; }));
}
