// Networks whose links have values of their own, as GraphML files give them: what a run pays for them when it
// begins, with each cut, with each packet while a fault changes them, and to find its ways.

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/random.hpp"
#include "sim/net/network.hpp"
#include "sim/net/routes.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/bench/bench.hpp"
#include "tests/support/scenario_builder.hpp"

namespace netsplit::bench {
namespace {

using std::chrono::microseconds;

constexpr std::uint32_t kNodes = 1000;
constexpr std::uint32_t kOwn = 2000;
constexpr const char* kWhat = "1 k nodes, 2 k links with delays";

/// Each node is linked to the two behind it, and each link has a delay of its own.
std::vector<LinkRule> own_delays() {
  std::vector<LinkRule> rules;
  for (std::uint32_t i = 0; i < kOwn; ++i) {
    LinkRule rule;
    const std::uint32_t node = i / 2, next = (node + 1 + i % 2) % kNodes;
    rule.pairs = test::sides({node}, {next}, Pairs::Kind::between);
    rule.change.delay = Constant{microseconds{100 + i}};
    rules.push_back(std::move(rule));
  }
  return rules;
}

test::ScenarioBuilder scenario() {
  test::ScenarioBuilder builder(std::chrono::seconds{1});
  builder.group("m", kNodes, {});
  builder.scenario().network.links = own_delays();
  return builder;
}

/// Operations are runs that were made ready.
BenchRow run_starts() {
  constexpr int kStarts = 20;
  const test::ScenarioBuilder builder = scenario();
  BenchRow row{.operations = kStarts};
  const double t0 = cpu_seconds();
  for (int i = 0; i < kStarts; ++i) row.check = combine(row.check, builder.simulation().fingerprint());
  row.cpu_seconds = cpu_seconds() - t0;
  return row;
}

/// Operations are cuts of one node, each healed before the next.
BenchRow run_cuts() {
  constexpr std::uint32_t kCuts = 1000;
  Network network = make_network(*scenario().blueprint());
  BenchRow row{.operations = kCuts};
  const double t0 = cpu_seconds();
  for (std::uint32_t i = 0; i < kCuts; ++i) {
    const NodeId node{i % kNodes}, next{(i + 1) % kNodes};
    network.begin({.fault = FaultId{i}, .pairs = {{{node}, {next}, true}}});
    row.check += network.reaches(node, next) ? 1 : 0;
    network.end(FaultId{i});
  }
  row.cpu_seconds = cpu_seconds() - t0;
  return row;
}

/// Operations are cuts that begin while `active` others last; the oldest of them ends with each.
BenchRow run_overlapping_cuts(std::uint32_t active) {
  constexpr std::uint32_t kCuts = 10'000, kMembers = 50;
  Network network(kMembers, 1, Link{});
  BenchRow row{.operations = kCuts};
  const double t0 = cpu_seconds();
  for (std::uint32_t i = 0; i < kCuts; ++i) {
    const NodeId node{i % kMembers}, other{(i + 1 + i / kMembers % (kMembers - 1)) % kMembers};
    network.begin({.fault = FaultId{i}, .pairs = {{{node}, {other}, true}}});
    if (i >= active) network.end(FaultId{i - active});
    row.check += network.reaches(other, NodeId{(i + 7) % kMembers}) ? 1 : 0;
  }
  row.cpu_seconds = cpu_seconds() - t0;
  return row;
}

/// Operations are packets over links that a fault makes slower.
BenchRow run_packets() {
  constexpr std::uint32_t kPackets = 2'000'000;
  Network network = make_network(*scenario().blueprint());
  LinkChange slower;
  slower.extra_delay = Constant{microseconds{50}};
  network.begin({.fault = FaultId{0},
                 .kind = Condition::Kind::degrade,
                 .pairs = {{{NodeId{0}}, {NodeId{1}}, true}},
                 .change = slower});
  BenchRow row{.operations = kPackets};
  const double t0 = cpu_seconds();
  for (std::uint32_t i = 0; i < kPackets; ++i) {
    const NodeId node{i % kNodes}, next{(i + 1) % kNodes};
    row.check += static_cast<std::uint64_t>(network.send({node, next, 99, kStart, i}, 100).delay.count());
  }
  row.cpu_seconds = cpu_seconds() - t0;
  return row;
}

/// A line of nodes with as many random links across, each with a delay of its own.
Routes random_ways(std::uint32_t nodes) {
  Stream stream(1);
  std::set<Edge> edges;
  for (std::uint32_t i = 0; i + 1 < nodes; ++i) edges.insert({NodeId{i}, NodeId{i + 1}});
  while (edges.size() < 2 * std::size_t{nodes}) {
    const NodeId a{static_cast<std::uint32_t>(stream.below(nodes))};
    const NodeId b{static_cast<std::uint32_t>(stream.below(nodes))};
    if (a != b) edges.insert({std::min(a, b), std::max(a, b)});
  }
  auto topology = std::make_shared<const Topology>(nodes, std::vector<Edge>(edges.begin(), edges.end()));
  std::vector<std::int64_t> delays(topology->link_count());
  for (std::int64_t& delay : delays) delay = 1'000'000 * (1 + static_cast<std::int64_t>(stream.below(20)));
  return Routes(std::move(topology), std::move(delays));
}

/// Operations are targets to which `askers` random nodes ask for the way.
BenchRow run_ways(std::uint32_t nodes, int askers) {
  constexpr std::uint32_t kTargets = 500;
  const Routes routes = random_ways(nodes);
  Stream stream(2);
  BenchRow row{.operations = kTargets};
  const double t0 = cpu_seconds();
  for (std::uint32_t to = 0; to < kTargets; ++to)
    for (int i = 0; i < askers; ++i)
      row.check += routes.path(NodeId{static_cast<std::uint32_t>(stream.below(nodes))}, NodeId{to}).size();
  row.cpu_seconds = cpu_seconds() - t0;
  return row;
}

/// Operations are megabytes, so equal rates mean that the time is linear in the size.
BenchRow run_transfer(std::string_view loss, std::uint32_t megabytes) {
  const std::string text = fmt::format(
      R"({{"length": "3h", "nodes": {{"n": {{"names": "a, b", "stack": [{{"bulk": {{"lane": "data"}}}}]}}}},
      "network": {{"delay": "25ms", "bandwidth": "100Mbit/s", "links": {{"a -> b": {{"loss": "{}"}}}},
                   "streams": {{"congestion": "reno"}}}},
      "timeline": [{{"at": "1s", "do": "bulk.send", "on": "a", "to": "b", "size": "{}MB"}}]}})",
      loss, megabytes);
  Problems problems;
  const auto read = read_scenario(json_or_text(text), "transfer.json", make_registry(), {}, problems);
  if (!read) throw BadInput(std::move(problems));
  Simulation simulation(make_blueprint(*read, 1, {}, problems));
  BenchRow row{.operations = static_cast<double>(megabytes)};
  const double t0 = cpu_seconds();
  simulation.run();
  row.cpu_seconds = cpu_seconds() - t0;
  row.check = simulation.counters().events;
  return row;
}

}  // namespace

std::vector<BenchCase> link_cases() {
  return {{"links, starts", kWhat, run_starts},
          {"links, cuts", kWhat, run_cuts},
          {"links, packets", kWhat, run_packets},
          {"links, reno", "5 MB, no loss", [] { return run_transfer("0%", 5); }},
          {"links, reno", "50 MB, no loss", [] { return run_transfer("0%", 50); }},
          {"links, reno", "500 MB, no loss", [] { return run_transfer("0%", 500); }},
          {"links, reno", "5 MB, 1 % loss", [] { return run_transfer("1%", 5); }},
          {"links, reno", "50 MB, 1 % loss", [] { return run_transfer("1%", 50); }},
          {"links, reno", "500 MB, 1 % loss", [] { return run_transfer("1%", 500); }},
          {"links, overlapping cuts", "50 nodes, 50 at a time", [] { return run_overlapping_cuts(50); }},
          {"links, overlapping cuts", "50 nodes, 500 at a time", [] { return run_overlapping_cuts(500); }},
          {"links, ways", "500 nodes, 1 asks", [] { return run_ways(500, 1); }},
          {"links, ways", "5 k nodes, 1 asks", [] { return run_ways(5000, 1); }},
          {"links, ways", "500 nodes, 16 ask", [] { return run_ways(500, 16); }},
          {"links, ways", "5 k nodes, 16 ask", [] { return run_ways(5000, 16); }}};
}

}  // namespace netsplit::bench
