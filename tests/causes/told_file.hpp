#pragma once
// A shipped scenario that has been run, for tests of what is told of it.

#include <memory>
#include <string>

#include "sim/node/registry.hpp"
#include "sim/run/library.hpp"
#include "sim/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::test {

/// The run of a shipped scenario and its story.
struct ToldFile {
  explicit ToldFile(const std::string& name, const std::string& variant = "")
      : simulation(blueprint(name, variant)), story(simulation) {
    simulation.observe(&story);
    simulation.run();
    simulation.observe(nullptr);
    story.settle();
  }
  static std::shared_ptr<const Blueprint> blueprint(const std::string& name, const std::string& variant) {
    static const Registry registry = make_registry();
    Problems problems;
    const ScenarioFile file(netsplit::tests::source_dir() + "/scenarios/" + name + ".json");
    auto found = file.blueprint(registry, {{}, {}, variant}, {}, problems);
    REQUIRE(found);
    return found;
  }

  Simulation simulation;
  Story story;
};

}  // namespace netsplit::test
