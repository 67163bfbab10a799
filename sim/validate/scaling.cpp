// Laws of scaling: speedup with cores, queues with a limit, and requests that wait for several calls.

#include <fmt/format.h>

#include <algorithm>

#include "sim/validate/experiment.hpp"
#include "sim/validate/sentences.hpp"

namespace netsplit::validation {
namespace {

/// One user sends a request as soon as the last one is answered. Returns the requests served in a second.
double served_by_cores(const Paper& paper, std::int64_t cores, std::uint64_t seed, Laboratory& laboratory) {
  const auto trial = laboratory.trial(
      fmt::format(R"({{"length": "10d", "cost": {{"sizes": {{"own": {{"cores": {}}}}}}},
        "nodes": {{
          "user": {{"stack": [{{"load": {{"arrivals": {{"closed": {{"users": 1, "think": "0s"}}}}, "patience": "0s",
                                          "history": false, "transport": "datagrams", "targets": "server"}}}}]}},
          "server": {{"size": "own", "serial": {:.12f}, "crosstalk": {:.12f},
                      "stack": [{{"service": {{"operations": {{"job": {{"work": "{}"}}}}}}}}]}}}},
        "network": {{"delay": "0ns"}}}})",
                  cores, paper.number("sigma"), paper.find("kappa") == nullptr ? 0.0 : paper.number("kappa"),
                  duration_of_seconds(1)),
      seed);
  // A few requests are enough: nothing is random.
  while (trial->count("load.response") < 3 && trial->simulation().now() < trial->blueprint().end())
    trial->run_until(trial->simulation().now() + std::chrono::seconds{1});
  return 1e9 / trial->mean("load.response");
}

Samples speedup_with_cores(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return {served_by_cores(paper, paper.integer("N"), seed, laboratory) /
          served_by_cores(paper, 1, seed, laboratory)};
}

/// M/M/c/K: [share that is refused, mean time in the server].
Samples limited_queue(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  constexpr double kArrivals = 100'000;
  const double per_second = paper.number("rho") * paper.number("c"), measured = kArrivals / per_second;
  const auto trial = laboratory.trial(
      fmt::format(R"({{"length": "{}", "measure-from": "{}",
        "nodes": {{
          "users": {{"stack": [{{"load": {{"rate": "{}", "patience": "0s", "history": false, "transport": "datagrams", "targets": "server"}}}}]}},
          "server": {{"stack": [{{"server": {{"service": {{"exponential": {{"mean": "1s"}}}}, "workers": {},
                                              "queue": {{"bounded": {{"places": {}}}}}}}}}]}}}},
        "network": {{"delay": "0ns"}}}})",
                  duration_of_seconds(1.1 * measured), duration_of_seconds(0.1 * measured),
                  rate_of(per_second), paper.integer("c"), paper.integer("K") - paper.integer("c")),
      seed);
  trial->run();
  const double arrived = trial->count("server.found");
  return {Sample::share(std::max(0.0, 1 - trial->count("server.wait") / arrived), arrived),
          trial->mean("server.sojourn") / 1e9};
}

std::optional<Text> fewer_places_than_servers(const Paper& paper, Laboratory&) {
  if (paper.integer("K") < paper.integer("c")) return sentence::skip_metric;
  return {};
}

/// A service that calls each of `servers` nodes and waits for all of them.
struct FanOut {
  std::int64_t servers = 1;
  /// As parameters of `load` and of `server`.
  std::string arrivals, service;
  double seconds = 0;
};

std::unique_ptr<Trial> run_fan_out(const FanOut& fan, std::uint64_t seed, Laboratory& laboratory) {
  auto trial = laboratory.trial(
      fmt::format(R"({{"length": "{}", "measure-from": "{}",
        "nodes": {{
          "users": {{"stack": [{{"load": {{{}, "patience": "0s", "history": false, "transport": "datagrams", "targets": "front"}}}}]}},
          "front": {{"stack": [{{"service": {{"workers": 1000000, "timeout": "0s", "transport": "datagrams",
                     "operations": {{"all": {{"steps": [{{"call": {{"to": "leaf", "each": true}}}}]}}}}}}}}]}},
          "leaf": {{"count": {}, "stack": [{{"server": {{{}}}}}]}}}},
        "network": {{"delay": "0ns"}}}})",
                  duration_of_seconds(1.1 * fan.seconds), duration_of_seconds(0.1 * fan.seconds),
                  fan.arrivals, fan.servers, fan.service),
      seed);
  trial->run();
  return trial;
}

constexpr std::string_view kOneSecondOnAverage = R"("service": {"exponential": {"mean": "1s"}})";
constexpr std::string_view kOneAtATime = R"("arrivals": {"closed": {"users": 1, "think": "0s"}})";
/// Calls in one replica.
constexpr double kFannedCalls = 100'000;

Samples fork_join(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const double rho = paper.number("rho");
  const FanOut fan{paper.integer("k"), fmt::format(R"("rate": "{}")", rate_of(rho)),
                   std::string(kOneSecondOnAverage),
                   std::max(kFannedCalls / paper.number("k"), 200 / ((1 - rho) * (1 - rho))) / rho};
  return {run_fan_out(fan, seed, laboratory)->mean("load.response") / 1e9};
}

/// A slow call takes 1 s and ends in an error, so the requests that fail are those with a slow call.
Samples slow_tail(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const FanOut fan{
      paper.integer("n"), R"("arrivals": "steady", "rate": "1/2s")",
      fmt::format(R"("service": "0s", "errors": {:.12f}, "error-time": "1s")", paper.number("p")),
      2 * std::max(kFannedCalls / paper.number("n"), 100.0)};
  const auto trial = run_fan_out(fan, seed, laboratory);
  const double requests = trial->count("service.wait");
  return {Sample::share(std::max(0.0, 1 - trial->count("service.response") / requests), requests)};
}

Samples slowest_call(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const FanOut fan{paper.integer("n"), std::string(kOneAtATime), std::string(kOneSecondOnAverage),
                   4 * std::max(kFannedCalls / paper.number("n"), 2000.0)};
  return {run_fan_out(fan, seed, laboratory)->quantile("load.response", paper.number("quantile")) / 1e9};
}

}  // namespace

std::vector<Experiment> scaling_experiments() {
  using Kind = ParameterRule::Kind;
  const ParameterRule sigma{"sigma", Kind::number, 0, 1}, cores{"N", Kind::integer, 1, 100'000};
  const ParameterRule calls{"n", Kind::integer, 1, 10'000};
  return {
      {.family = "amdahl",
       .parameters = {sigma, cores},
       .effort = kExact,
       .is_quick = true,
       .replica = speedup_with_cores},
      {.family = "usl",
       .parameters = {sigma, {"kappa", Kind::number, 0, 1}, cores},
       .effort = kExact,
       .is_quick = true,
       .replica = speedup_with_cores},
      {.family = "mmck",
       .parameters = {{"c", Kind::integer, 1, 100'000},
                      {"K", Kind::integer, 1, 1'000'000},
                      {"rho", Kind::number, 1e-4, 100}},
       .figures = 2,
       .effort = kLongRuns,
       .replica = limited_queue,
       .gap = fewer_places_than_servers},
      {.family = "forkjoin",
       .parameters = {{"k", Kind::integer, 1, 1000}, {"rho", Kind::number, 1e-4, 0.99}},
       .effort = kLongRuns,
       .replica = fork_join},
      {.family = "tail",
       .parameters = {calls, {"p", Kind::number, 0, 1}},
       .effort = kLongRuns,
       .replica = slow_tail},
      {.family = "slowest",
       .parameters = {calls, {"quantile", Kind::number, 0, 1, true}},
       .effort = kLongRuns,
       .replica = slowest_call},
  };
}

}  // namespace netsplit::validation
