// Plants one cause in a healthy system, adds a harmless fault, and asks for the cause.
//
// Each line of tests/data/planted-causes.txt is a system. It is healthy with the first value of its `knob`,
// and fails with the last. The cause is its `resource` at its `node`, or else the step "planted".

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "sim/base/random.hpp"
#include "sim/node/registry.hpp"
#include "tests/causes/analysed.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace planted_test {
namespace {

using namespace netsplit;
using System = nlohmann::ordered_json;

std::vector<System> systems() {
  std::ifstream file(tests::source_dir() + "/tests/data/planted-causes.txt");
  std::vector<System> all;
  for (std::string line; std::getline(file, line);) all.push_back(System::parse(line));
  return all;
}

std::string scenario_of(const System& system, const System& knob, std::uint64_t seed) {
  System scenario = system["scenario"];
  scenario["seed"] = seed;
  scenario["params"] = {{"knob", knob}, {"rate", fmt::format("{}/s", 45 + combine(seed, 1) % 16)}};
  scenario["nodes"]["bystander"] = {{"count", 2}, {"stack", {"heartbeat"}}};
  const System faults = System::parse(R"([{"crash": "bystander1"}, {"cut": "bystander1 - bystander2"},
    {"slow": "bystander", "factor": 10}, {"degrade": "users - app", "delay": "1100us"}])");
  // The last one lies on the path of every request.
  System harmless = faults[combine(seed, 2) % (scenario["nodes"].contains("users") ? 4 : 3)];
  harmless.update(
      {{"name", "harmless"}, {"at", fmt::format("{}ms", 1000 + combine(seed, 3) % 4000)}, {"for", "2s"}});
  System& timeline = scenario["timeline"];
  if (timeline.is_null()) timeline = System::array();
  timeline.insert(timeline.begin(), harmless);
  return scenario.dump();
}

bool names_cause(const causes::Analysis::Group& group, const System& system) {
  if (!system.contains("node")) return group.step == "planted";
  const auto resource = system["resource"].get<std::string>();
  return group.resource == resource.substr(resource.find('.') + 1) &&
         std::ranges::count(group.nodes, system["node"].get<std::string>()) != 0;
}

TEST_CASE("every declared resource has a system with a planted cause") {
  const std::vector<System> all = systems();
  const Registry registry = make_registry();
  for (const auto& protocol : registry.all())
    for (const causes::Resource& resource : protocol->resources) {
      const std::string name = fmt::format("{}.{}", protocol->name, resource.name);
      CAPTURE(name);
      CHECK(std::ranges::any_of(all, [&](const System& system) { return system["resource"] == name; }));
    }
}

TEST_CASE("a planted cause is found, and a harmless fault is never blamed", "[slow]") {
  const std::vector<System> all = systems();
  int planted = 0, found = 0;
  std::string missed;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const System& system = all[seed % all.size()];
    for (const System& knob : system["knob"]) {
      const std::string scenario = scenario_of(system, knob, seed);
      CAPTURE(scenario);
      const test::Analysed run(scenario);
      if (!run.has_failed()) continue;
      if (knob == system["knob"].front()) break;
      ++planted;
      for (const causes::Analysis::Group& group : run.analysis.groups) CHECK(group.step != "harmless");
      if (!run.analysis.groups.empty() && names_cause(run.analysis.groups.front(), system)) ++found;
      else missed += fmt::format(" {} (line {})", seed, seed % all.size() + 1);
      break;
    }
  }
  CAPTURE(missed);
  CHECK(planted >= 270);
  CHECK(100 * found >= 95 * planted);
}

}  // namespace
}  // namespace planted_test
