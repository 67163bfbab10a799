// Experiments on TCP's congestion control: single transfers, and transfers that share a router.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "sim/validate/experiment.hpp"

namespace netsplit::validation {
namespace {

/// Runs the scenario. Returns the seconds of its transfers in the order of their arrival.
std::vector<double> transfer_seconds(Trial& trial, std::size_t transfers) {
  MarkWatch delivered(trial, "bulk", "delivered", {"took"});
  trial.run();
  std::vector<double> seconds(transfers, std::numeric_limits<double>::infinity());
  for (std::size_t i = 0; i < delivered.seen.size(); ++i)
    seconds.at(i) = static_cast<double>(delivered.seen[i].fields[0]) / 1e9;
  return seconds;
}

/// One link that loses only data: the median time from the connect to the last byte (s).
Samples one_transfer(const Paper& paper, std::uint64_t /*seed*/, Laboratory& laboratory) {
  const std::string scenario = fmt::format(
      R"({{"length": "24h", "nodes": {{"n": {{"names": "a, b", "stack": [{{"bulk": {{"lane": "data"}}}}]}}}},
      "network": {{"delay": "{}", "bandwidth": "{}bit/s", "buffer-packets": {},
                   "links": {{"a -> b": {{"loss": "{:.6f}%"}}}}}},
      "timeline": [{{"at": "1s", "do": "bulk.send", "on": "a", "to": "b", "size": "{}B"}}]}})",
      duration_of_seconds(paper.number("rtt_ms") / 2000), std::llround(paper.number("mbit") * 1e6),
      paper.integer("queue_packets"), 100 * paper.number("loss"), paper.integer("bytes"));
  std::vector<double> seconds(paper.number("loss") > 0 ? 21 : 1);
  for (std::size_t i = 0; i < seconds.size(); ++i)
    seconds[i] = transfer_seconds(*laboratory.trial(scenario, i + 1), 1).front();
  std::sort(seconds.begin(), seconds.end());
  return {seconds[seconds.size() / 2]};
}

/// Nodes a and c reach b through a router with 10 Mbit/s and a queue of 100 packets. Node a sends 10 MB.
std::string router_scenario(std::string_view further_steps) {
  return fmt::format(
      R"({{"length": "2min", "nodes": {{"n": {{"names": "a, b, c", "stack": [{{"bulk": {{"lane": "data"}}}}]}}, "r": {{"stack": []}}}},
      "network": {{"topology": {{"links": ["a - r", "c - r", "r - b"]}}, "delay": "1ms", "bandwidth": "1Gbit/s",
                   "links": {{"r - b": {{"delay": "24ms", "bandwidth": "10Mbit/s", "buffer-packets": 100}}}}}},
      "timeline": [{{"at": "1s", "do": "bulk.send", "on": "a", "to": "b", "size": "10MB"}}{}]}})",
      further_steps);
}

/// The time of the transfer (s).
Samples transfer_through_router(const Paper& /*paper*/, std::uint64_t seed, Laboratory& laboratory) {
  return {transfer_seconds(*laboratory.trial(router_scenario(""), seed), 1).front()};
}

/// Node c sends as much, one second later: the times of both transfers (s).
Samples two_transfers(const Paper& /*paper*/, std::uint64_t seed, Laboratory& laboratory) {
  const std::string scenario =
      router_scenario(R"(, {"at": "2s", "do": "bulk.send", "on": "c", "to": "b", "size": "10MB"})");
  const std::vector<double> seconds = transfer_seconds(*laboratory.trial(scenario, seed), 2);
  return {seconds[0], seconds[1]};
}

}  // namespace

std::vector<Experiment> transfer_experiments() {
  using Kind = ParameterRule::Kind;
  return {{.family = "tcp",
           .parameters = {{"mbit", Kind::number, 0.1, 1e5},
                          {"rtt_ms", Kind::number, 0, 1e4},
                          {"loss", Kind::number, 0, 0.2},
                          {"bytes", Kind::integer, 1, 1e9},
                          {"queue_packets", Kind::integer, 1, 1e6}},
           .effort = kExact,
           .is_quick = true,
           .replica = one_transfer},
          {.family = "tcp-router", .effort = kExact, .is_quick = true, .replica = transfer_through_router},
          {.family = "tcp-two-flows",
           .figures = 2,
           .effort = kExact,
           .is_quick = true,
           .replica = two_transfers}};
}

}  // namespace netsplit::validation
