// A shop of many services under a high load.

#include <fmt/format.h>

#include <string>

#include "sim/node/registry.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/bench/bench.hpp"

namespace netsplit::bench {
namespace {

/// Each request passes the front, one of `chains` chains of seven services, and that chain's database.
std::string shop_of_chains(int chains, int seconds) {
  constexpr int kChain = 7;
  std::string groups, heads;
  for (int c = 0; c < chains; ++c) {
    heads += fmt::format("{}s{}-0", c == 0 ? "" : ", ", c);
    for (int s = 0; s < kChain; ++s) {
      const std::string step = s + 1 < kChain ? fmt::format(R"({{"call": {{"to": "s{}-{}"}}}})", c, s + 1)
                                              : R"({"update": {"table": "t"}})";
      groups += fmt::format(R"("s{0}-{1}": {{"stack": [{{"service": {{"database": "db{0}",
        "operations": {{"go": {{"work": {{"exponential": {{"mean": "200us"}}}}, "steps": [{2}]}}}}}}}}]}},)",
                            c, s, step);
    }
    groups += fmt::format(
        R"("db{}": {{"stack": [{{"database": {{"query": "100us", "flush": "1ms", "tables": {{"t": {{"rows": 10000}}}}}}}}]}},)",
        c);
  }
  return fmt::format(R"({{"length": "{}s", "nodes": {{{}
    "front": {{"stack": [{{"service": {{"workers": 100000, "operations": {{"go": {{"steps": [{{"call": {{"to": "{}"}}}}]}}}}}}}}]}},
    "users": {{"stack": [{{"load": {{"rate": "10000/s", "targets": "front", "keys": 10000}}}}]}}}}}})",
                     seconds, groups, heads);
}

/// Operations are requests. Real time is 10 000 of them a second.
BenchRow run_shop(int chains) {
  constexpr int kSeconds = 10;
  Problems problems;
  const auto json = read_json(shop_of_chains(chains, kSeconds), "shop.json", problems);
  const auto scenario =
      json ? read_scenario(*json, "shop.json", make_registry(), {}, problems) : std::nullopt;
  if (!scenario) throw BadInput(std::move(problems));
  const auto blueprint = make_blueprint(*scenario, 1, {}, problems);
  if (!blueprint) throw BadInput(std::move(problems));
  const double t0 = cpu_seconds();
  Simulation simulation(blueprint);
  simulation.run();
  return {"services", "", 10'000.0 * kSeconds, cpu_seconds() - t0, simulation.fingerprint(), 0};
}

}  // namespace

std::vector<BenchCase> service_cases() {
  return {{"services", "50 services, 10 000 requests/s", [] { return run_shop(7); }},
          {"services", "491 services, 10 000 requests/s", [] { return run_shop(70); }}};
}

}  // namespace netsplit::bench
