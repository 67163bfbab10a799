// Erlang nodes, beyond the measured experiments of tests/data/erlang: any cut, EPMD, processes and names.

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/base/random.hpp"
#include "sim/protocols/beam/marks.hpp"
#include "sim/run/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {
namespace beam_test {

using Pair = std::pair<std::uint32_t, std::uint32_t>;

/// Follows the connections, and notes each tick timeout.
struct MeshWatcher final : Observer {
  void on(const Record& record) override {
    // nodeup and nodedown are the first two marks of the protocol.
    if (record.kind != RecordKind::mark || record.index > 1) return;
    if (record.index == 0) {
      listed.insert({record.node.value, static_cast<const erlang::NodeUp*>(record.body)->peer.value});
      return;
    }
    const auto& down = *static_cast<const erlang::NodeDown*>(record.body);
    listed.erase({record.node.value, down.peer.value});
    if (down.reason != erlang::DownReason::net_tick_timeout) return;
    is_race = is_race || (!timeouts.empty() && timeouts.back().first != record.node.value &&
                          record.time - last < std::chrono::milliseconds{5});
    timeouts.emplace_back(record.node.value, down.peer.value);
    last = record.time;
  }
  std::set<Pair> listed;
  std::vector<Pair> timeouts;
  SimTime last;
  /// Two nodes have noticed within a few round trips, so their reports may have crossed.
  bool is_race = false;
};

/// The connections that remain if each report spreads at once, before the next timeout.
std::set<Pair> replayed(std::uint32_t count, const std::set<Pair>& cut, const std::vector<Pair>& timeouts) {
  std::set<Pair> known;
  for (std::uint32_t a = 0; a < count; ++a)
    for (std::uint32_t b = 0; b < count; ++b)
      if (a != b) known.insert({a, b});
  for (const auto& [reporter, lost] : timeouts) {
    if (known.erase({reporter, lost}) == 0) continue;
    std::vector<std::uint32_t> told{reporter};
    for (std::size_t i = 0; i < told.size(); ++i)
      for (std::uint32_t next = 0; next < count; ++next)
        if (known.contains({told[i], next}) && !cut.contains({told[i], next}) &&
            std::count(told.begin(), told.end(), next) == 0)
          told.push_back(next);
    for (const std::uint32_t node : told) {
      const std::uint32_t removed = node == lost ? reporter : lost;
      if (known.erase({node, removed}) != 0 && !cut.contains({node, removed})) known.erase({removed, node});
    }
  }
  return known;
}

/// The members of a scenario of 60 s with the nodes a, b and c.
std::string three_nodes(const std::string& parameters, const std::string& timeline) {
  return R"("length": "60s", "network": {"delay": "1ms"},
    "nodes": {"vm": {"names": "a..c", "stack": [{"beam": {"net-ticktime": "4s")" +
         parameters + R"(}}]}},
    "timeline": [)" +
         timeline + "]";
}

std::string two_hosts(const std::string& timeline) {
  return R"("length": "60s", "network": {"delay": "1ms"}, "nodes": {
    "mapper": {"names": "e1, e2", "host": "h1, h2", "stack": ["epmd"]},
    "vm": {"names": "a..d", "host": "h1, h2", "stack": [{"beam": {"connect-all": false}}]},
    "late": {"host": "h2", "absent": true, "stack": ["beam"]}}, "timeline": [)" +
         timeline + "]";
}

const std::string kMesh = R"(, "sync-nodes-optional": "a..c")";

TEST_CASE("after any cut, the connections are those that replaying the timeouts by global's rules leaves") {
  int compared = 0, expelled = 0;
  for (std::uint64_t seed = 1; seed <= 120; ++seed) {
    Stream random(seed);
    const auto count = static_cast<std::uint32_t>(3 + random.below(5));
    const std::uint64_t tenths = 1 + random.below(6);
    std::set<Pair> cut;
    std::string steps;
    for (std::uint32_t a = 0; a < count; ++a)
      for (std::uint32_t b = 0; b < a; ++b) {
        if (random.below(10) >= tenths) continue;
        cut.insert({{a, b}, {b, a}});
        steps += fmt::format(R"({{"at": "40s", "cut": "n{} - n{}"}},)", a + 1, b + 1);
      }
    INFO("seed " << seed << ": " << steps);
    Simulation simulation = simulation_from(fmt::format(
        R"({{"seed": {0}, "length": "60s", "network": {{"delay": "0.2ms"}}, "timeline": [{2} {{"at": "1s", "do": "beam.ping", "on": "all", "to": "n1"}}],
        "nodes": {{"vm": {{"names": "n1..n{1}", "stack": [{{"beam": {{"net-ticktime": "4s"}}}}]}}}}}})",
        seed, count, steps));
    MeshWatcher watcher;
    simulation.observe(&watcher);
    simulation.run();
    // No partitions overlap.
    for (const auto& [a, b] : watcher.listed)
      for (const auto& [other, c] : watcher.listed)
        if (other == b && c != a) REQUIRE(watcher.listed.contains({a, c}));
    if (watcher.is_race) continue;
    ++compared;
    expelled += watcher.listed.size() + cut.size() < std::size_t{count} * (count - 1) ? 1 : 0;
    CHECK(watcher.listed == replayed(count, cut, watcher.timeouts));
  }
  CHECK(compared > 90);
  CHECK(expelled > 50);
}

TEST_CASE("the death of EPMD leaves connections alone, and keeps new ones and new nodes away") {
  check_finally(two_hosts(R"({"at": "1s", "do": "beam.ping", "on": "a", "to": "b"},
      {"at": "5s", "crash": "e2", "how": "process"}, {"at": "6s", "join": "late"},
      {"at": "7s", "do": "beam.ping", "on": "a", "to": "d"}, {"at": "8s", "do": "beam.ping", "on": "d", "to": "c"})"),
                {"a.nodes == {b}", "erlang.ping.failed == 1", "d.nodes == {c}", "not late.up"});
}

TEST_CASE("nodes register again within 2 s after EPMD returns, and a dead node's name is free") {
  check_finally(two_hosts(R"({"at": "5s", "crash": "e2", "how": "process", "for": "5s"},
      {"at": "12.1s", "do": "beam.ping", "on": "a", "to": "d"}, {"at": "20s", "crash": "b", "how": "process"})"),
                {"a.nodes == {d}", "e2.registered == {d}"});
}

TEST_CASE("one name twice on a host stops the second node, also without epmd") {
  check_finally(
      R"("length": "5s", "nodes": {"vm": {"names": "a..c", "host": "h1, h2", "stack": [{"beam": {"name": "n"}}]}})",
      {"a.up and b.up and not c.up"});
}

TEST_CASE("settings that Erlang refuses are errors") {
  for (const char* intensity : {"3", "1001"})
    CHECK(errors_in(three_nodes(std::string(R"(, "net-tickintensity": )") + intensity, ""))
              .find("net-tickintensity") != std::string::npos);
  CHECK(errors_in(R"("length": "1s", "nodes": {"e": {"host": "h", "stack": ["epmd", "beam"]}})")
            .find("a process of its own") != std::string::npos);
  CHECK(
      errors_in(
          R"("length": "1s", "nodes": {"e": {"host": "h", "stack": ["epmd"]}, "f": {"host": "h", "stack": ["epmd"]}})")
          .find("only one") != std::string::npos);
  CHECK(errors_in(R"("length": "1s", "nodes": {"e": {"stack": ["epmd"]}})").find("it has no host") !=
        std::string::npos);
}

TEST_CASE("nodes that connect to each other at once get one connection") {
  check_finally(three_nodes(kMesh, ""), {"count(nodeup) == 6", "count(nodedown) == 0"});
}

TEST_CASE("a pair that cannot authenticate tears a healthy mesh") {
  const std::string steps = R"({"at": "0s", "do": "beam.set-cookie", "on": "a", "to": "c", "cookie": "other"},
      {"at": "1s", "do": "beam.ping", "on": "a", "to": "b"}, {"at": "5s", "do": "beam.ping", "on": "c", "to": "b"})";
  check_finally(three_nodes("", steps), {"count(nodedown by b) >= 1"});
  check_finally(three_nodes(R"(, "prevent-overlapping-partitions": false)", steps),
                {"b.nodes == {a, c}", "a.nodes == {b}"});
}

TEST_CASE("dist-auto-connect decides whether a message opens a connection") {
  const std::string steps = R"({"at": "1s", "do": "beam.send", "on": "a", "to": "b"},
      {"at": "2s", "do": "beam.connect", "on": "a", "to": "b"}, {"at": "3s", "do": "beam.disconnect", "on": "a", "to": "b"},
      {"at": "4s", "do": "beam.send", "on": "a", "to": "b"})";
  check_finally(three_nodes("", steps), {"b.received == 2"});
  check_finally(three_nodes(R"(, "dist-auto-connect": "once")", steps), {"b.received == 1", "a.nodes == {}"});
  check_finally(three_nodes(R"(, "dist-auto-connect": "never")", steps),
                {"b.received == 0", "erlang.connect.ok == 1"});
}

TEST_CASE("a pid that travels in a message works on a third node") {
  check_finally(three_nodes("", R"({"at": "1s", "do": "beam.spawn", "on": "a", "to": "b", "process": "p"},
      {"at": "2s", "do": "beam.send", "on": "c", "to": "b", "process": "p", "by": "pid"},
      {"at": "3s", "do": "beam.send", "on": "a", "to": "c", "carries": "p"},
      {"at": "4s", "do": "beam.send", "on": "c", "to": "b", "process": "p", "by": "pid"})"),
                {"c.discarded == 1", "b.received == 1"});
}

TEST_CASE("a link ends the processes at both of its ends") {
  const std::string linked = R"({"at": "1s", "do": "beam.spawn", "on": "a", "to": "b", "process": "p"},
      {"at": "2s", "do": "beam.link", "on": "a", "to": "b", "process": "p", "from": "q"},)";
  for (const char* fault :
       {R"({"at": "5s", "do": "beam.kill", "on": "a", "process": "q"})",
        R"({"at": "5s", "do": "beam.kill", "on": "b", "process": "p"})", R"({"at": "5s", "cut": "a - b"})"})
    check_finally(three_nodes("", linked + fault), {"count(process-ends) == 2", "all of vm: processes == 1"});
}

TEST_CASE("each resolve function of global treats a conflict in its own way") {
  const auto resolved_by = [](const std::string& function) {
    return three_nodes(kMesh, R"({"at": "10s", "split": "a | b, c", "for": "20s"},
        {"at": "20s", "do": "beam.register", "on": "a, c", "process": "x", "scope": "global", "resolve": ")" +
                                  function + R"("},
        {"at": "35s", "do": "beam.ping", "on": "b", "to": "a"}, {"at": "50s", "do": "beam.send-global", "on": "b", "process": "x"})");
  };
  check_finally(resolved_by("random-exit-name"),
                {"all of vm: registered-names == 1", "a.received == 1", "c.processes == 1"});
  check_finally(resolved_by("random-notify-name"),
                {"a.own-names == 1", "c.own-names == 0", "c.processes == 2", "count(name-lost) == 1"});
  check_finally(resolved_by("notify-all-name"),
                {"all of vm: registered-names == 0", "count(name-lost) == 2", "b.discarded == 1"});
}

TEST_CASE("of several nodes that register one global name at once, one gets it") {
  check_finally(
      three_nodes(kMesh,
                  R"({"at": "10s", "do": "beam.register", "on": "all", "process": "x", "scope": "global"})"),
      {"erlang.register.ok == 1", "erlang.register.failed == 2", "exactly 1 of vm: own-names == 1"});
}

TEST_CASE(
    "register_name in an unnoticed cut waits for two attempts on the greatest node, and for three elsewhere") {
  const auto registered_on = [](const std::string& node) {
    // nodedown comes between 13 and 15 s.
    return R"("length": "31s", "nodes": {"vm": {"names": "a, b", "stack": [{"beam": {"net-ticktime": "4s", "sync-nodes-optional": "a"}}]}},
        "timeline": [{"at": "10s", "cut": "a - b"}, {"at": "11s", "do": "beam.register", "scope": "global", "on": ")" +
           node + R"("}])";
  };
  check_finally(registered_on("b"), {"erlang.register.ok == 1"});
  check_finally(registered_on("a"), {"erlang.register.ok == 0"});
}

// Four nodes of OTP 25.2.3 end in the same state.
TEST_CASE("a merge completes the mesh, but does not return a name that one node has lost") {
  check_finally(
      R"("length": "40s", "network": {"delay": "1ms"},
    "nodes": {"vm": {"names": "a..d", "stack": [{"beam": {"prevent-overlapping-partitions": false}}]}},
    "timeline": [{"at": "1s", "do": "beam.ping", "on": "b..d", "to": "a"},
      {"at": "10s", "do": "beam.register", "on": "a", "process": "leader", "scope": "global"},
      {"at": "12s", "do": "beam.disconnect", "on": "c", "to": "a"},
      {"at": "12s", "do": "beam.disconnect", "on": "d", "to": "b"},
      {"at": "12s", "do": "beam.disconnect", "on": "d", "to": "c"},
      {"at": "15s", "do": "beam.ping", "on": "d", "to": "b"}])",
      {"all of vm: connections == 3", "c.registered-names == 0", "exactly 3 of vm: registered-names == 1"});
}

TEST_CASE("a node that has moved gets an answer on the first connection that it opens") {
  check_finally(
      three_nodes("", R"({"at": "5s", "move": "c"}, {"at": "10s", "do": "beam.ping", "on": "c", "to": "a"})"),
      {"erlang.ping.ok == 1", "c in a.nodes"});
}

template <class... M>
constexpr bool have_portable_sizes(List<M...>) {
  return ((
              std::is_trivially_copyable_v<M> || requires(const M& m) { m.wire_bytes(); } ||
              requires(const M& m) { m.parcel.bytes(); }) &&
          ...);
}

// A vector has 24 bytes here and 12 in a browser.
TEST_CASE("each message with a list or a string states its size") {
  CHECK(have_portable_sizes(erlang::DistributionPort::Messages{}));
}

TEST_CASE("loss in one direction ends a connection at both ends") {
  check_finally(
      three_nodes("",
                  R"({"at": "1s", "do": "beam.ping", "on": "a", "to": "b"}, {"at": "10s", "cut": "a -> b"})"),
      {"a.nodes == {} and b.nodes == {}"});
}

}  // namespace beam_test
}  // namespace netsplit::test
