// Steps that repeat and whose nodes the seed draws.

#include <fmt/format.h>

#include <set>
#include <string>

#include "sim/run/setup/blueprint.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {
namespace {

Simulation run_of(const std::string& timeline) {
  return run_text(fmt::format(R"({{"length": "2min", "seed": 3, "timeline": [{}],
    "nodes": {{"n": {{"names": "a..e", "stack": ["heartbeat"]}}}}}})",
                              timeline));
}

/// How many nodes a fault has touched in all.
std::size_t touched(const Simulation& s, std::size_t fault = 0) { return s.receipts()[fault].nodes.size(); }

/// Nodes that reach no other.
NodeSet cut_off(const Simulation& s) {
  NodeSet alone;
  for (std::uint32_t n = 0; n < 5; ++n) {
    bool reaches = false;
    for (std::uint32_t other = 0; other < 5; ++other)
      reaches = reaches || (n != other && s.reaches(NodeId{n}, NodeId{other}));
    if (!reaches) alone.push_back(NodeId{n});
  }
  return alone;
}

}  // namespace

TEST_CASE("a step that repeats draws other nodes each time, unless it is to draw once") {
  const std::string five = R"("any 2 of n", "for": "5s", "every": "20s", "times": 5)";
  for (const char* verb : {"crash", "pause", "leave"}) {
    INFO(verb);
    CHECK(touched(run_of(fmt::format(R"({{"at": "10s", "{}": {}}})", verb, five))) > 2);
    CHECK(touched(run_of(fmt::format(R"({{"at": "10s", "{}": {}, "draw": "once"}})", verb, five))) == 2);
    CHECK(touched(run_of(fmt::format(R"({{"at": "10s", "{}": {}, "draw": "each-time"}})", verb, five))) > 2);
  }
}

TEST_CASE("the first draw is that of the same text elsewhere, and later ones go together as well") {
  const Simulation s = run_of(R"({"at": "10s", "pause": "any 2 of n", "every": "20s", "times": 5},
    {"at": "15s", "resume": "any 2 of n", "every": "20s", "times": 5}, {"at": "5s", "crash": "any 2 of n", "for": "1s"})");
  std::set<NodeSet> sets;
  for (std::uint32_t time = 0; time < 5; ++time) {
    const NodeSet nodes = resolved_at(FaultId{0}, time, s.blueprint()).nodes;
    CHECK(nodes.size() == 2);
    CHECK(nodes == resolved_at(FaultId{1}, time, s.blueprint()).nodes);
    sets.insert(nodes);
  }
  CHECK(sets.size() > 2);
  CHECK(resolved_at(FaultId{0}, 0, s.blueprint()).nodes == s.receipts()[2].nodes);
  CHECK(s.receipts()[0].nodes == s.receipts()[1].nodes);
  for (std::uint32_t n = 0; n < 5; ++n) CHECK_FALSE(s.nodes().is_paused(NodeId{n}));
}

TEST_CASE("a cut without an end moves on: only the last draw is cut off") {
  const Simulation s = run_of(R"({"at": "10s", "split": "any 1 of n | rest", "every": "20s", "times": 5})");
  CHECK(s.receipts()[0].begun == 5);
  CHECK(cut_off(s) == resolved_at(FaultId{0}, 4, s.blueprint()).sides[0]);
  CHECK(cut_off(s) != resolved_at(FaultId{0}, 0, s.blueprint()).sides[0]);
}

}  // namespace netsplit::test
