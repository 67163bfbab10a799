#include "tests/support/run_text.hpp"

#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::test {

Simulation simulation_from(const std::string& text) {
  Problems problems;
  const auto json = read_json(text, "test.json", problems);
  REQUIRE(json);
  auto scenario = read_scenario(*json, "test.json", make_registry(), {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  const auto blueprint = make_blueprint(*scenario, scenario->seed, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  return Simulation(blueprint);
}

Simulation run_text(const std::string& text) {
  Simulation simulation = simulation_from(text);
  simulation.run();
  return simulation;
}

void check_finally(const std::string& members, const std::vector<std::string>& claims) {
  std::string expectations;
  for (const std::string& claim : claims)
    expectations.append(expectations.empty() ? "" : ", ")
        .append(R"({"finally": ")")
        .append(claim)
        .append("\"}");
  const Simulation simulation = run_text("{" + members + R"(, "expect": [)" + expectations + "]}");
  for (std::size_t c = 0; c < claims.size(); ++c) {
    INFO(claims[c]);
    CHECK(simulation.judge().judgements()[c].verdict == Verdict::held);
  }
}

std::string errors_in(const std::string& members) {
  Problems problems;
  const auto json = read_json("{" + members + "}", "test.json", problems);
  const auto scenario =
      json ? read_scenario(*json, "test.json", make_registry(), {}, problems) : std::nullopt;
  if (scenario) make_blueprint(*scenario, scenario->seed, {}, problems);
  return problems.has_errors() ? problems.to_text(Language::english) : "";
}

}  // namespace netsplit::test
