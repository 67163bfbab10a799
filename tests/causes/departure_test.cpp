// What a member of a cluster does long after the decision about it: the chain leads back to that decision.

#include <algorithm>

#include "sim/causes/why.hpp"
#include "sim/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cluster_run.hpp"

namespace netsplit::test {

TEST_CASE("a member that shuts down or is removed: the chain leads to the decision that downed it") {
  Simulation simulation =
      simulation_of({.timeline = R"({"name": "cut", "at": "40s", "split": "a, b | c..e"})"});
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const auto chains_of = [&](std::string_view mark) {
    std::vector<std::string> found;
    for (std::uint32_t i = 0; i < story.marks().size(); ++i) {
      const ToldMark& told = story.marks()[i];
      if (simulation.blueprint().protocols[told.layer.index()]->marks[told.index].name != mark) continue;
      std::string text;
      for (const WhyStep& step : why_mark(simulation, story, i).steps) text += step.sentence.en + "\n";
      found.push_back(text);
    }
    return found;
  };
  const std::vector<std::string> stopped = chains_of("shut-down"), removed = chains_of("removed");
  REQUIRE(stopped.size() == 2);
  REQUIRE(removed.size() == 2);
  for (const std::string& chain : stopped) {
    INFO(chain);
    CHECK(chain.find("decides to down its own side") != std::string::npos);
  }
  for (const std::string& chain : removed) {
    INFO(chain);
    CHECK(chain.find("decides to down the unreachable nodes") != std::string::npos);
  }
}

}  // namespace netsplit::test
