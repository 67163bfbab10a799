// The clocks of a trace against the trace's own lines: what leads to what is searched in them as in a graph.

#include "sim/trace/logical_clocks.hpp"

#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/base/random.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/scenario/json.hpp"
#include "sim/trace/json_lines.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::test::clocks {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Watchers that lose, double and overtake, with faults that a seed draws.
ScenarioBuilder troubled(std::uint64_t seed) {
  Stream draws(seed);
  const auto node = [&] { return static_cast<std::uint32_t>(draws.below(4)); };
  const auto moment = [&] { return milliseconds{500 + static_cast<int>(draws.below(3000))}; };
  ScenarioBuilder builder = watchers(4);
  builder.scenario().length = seconds{5};
  builder.scenario().seed = seed;
  builder.delay(Uniform{milliseconds{1}, milliseconds{900}}).loss(0.1).duplicate(0.1);
  Step& cut = builder.step(moment(), verbs::Split{sides({0, 1}, {2, 3})}, "cut");
  cut.lasts = seconds{1};
  cut.in_flight = draws.below(2) == 0 ? InFlight::hold : InFlight::drop;
  builder.step(moment(), verbs::Crash{nodes({node()})}, "oom").lasts = seconds{1};
  builder.step(moment(), verbs::Pause{nodes({node()})}, "gc").lasts = seconds{1};
  return builder;
}

std::vector<Json> trace_of(const ScenarioBuilder& builder, ClockKind kind) {
  const std::string path = (std::filesystem::temp_directory_path() / "netsplit-clocks-test.jsonl").string();
  Simulation simulation = builder.simulation();
  const BlueprintNames names(simulation.shared_blueprint());
  OutputFile file(path);
  JsonLines sink(names, file, kind);
  simulation.observe(&sink);
  simulation.run();
  file.close();
  std::vector<Json> lines;
  std::ifstream in(path);
  for (std::string line; std::getline(in, line);) {
    Problems problems;
    const auto json = read_json(line, "line", problems);
    REQUIRE(json);
    lines.push_back(*json);
  }
  std::filesystem::remove(path);
  return lines;
}

std::string text(const Json& line, std::string_view name) {
  const Json* const found = line.find(name);
  return found == nullptr ? "" : found->text();
}

/// Of each line that has a clock, the lines from which a way leads to it: by the order of a node's lines, and
/// from a message's sending to its delivery.
std::map<std::size_t, std::set<std::size_t>> pasts(const std::vector<Json>& lines) {
  std::map<std::size_t, std::set<std::size_t>> past;
  std::map<std::string, std::size_t> latest;
  std::map<std::int64_t, std::size_t> sending;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::string kind = text(lines[i], "kind");
    const std::int64_t event = lines[i].find("event")->integer();
    if (kind == "duplicated") sending[event] = latest.at(text(lines[i], "from"));
    if (kind == "released") sending[event] = sending.at(lines[i].find("was")->integer());
    if (lines[i].find("clock") == nullptr) continue;
    const std::string node = text(lines[i], kind == "sent" ? "from" : kind == "delivered" ? "to" : "node");
    const auto leads_here = [&](std::size_t before) {
      past[i].insert(before);
      past[i].insert(past[before].begin(), past[before].end());
    };
    past[i];
    if (latest.count(node) != 0) leads_here(latest[node]);
    if (kind == "delivered") leads_here(sending.at(event));
    if (kind == "sent") sending[event] = i;
    latest[node] = i;
  }
  return past;
}

/// As a student compares two lines: no count is more, and one is less.
bool is_less(const Json& a, const Json& b) {
  const auto within = [](const Json& x, const Json& y) {
    for (const JsonMember& count : x.members()) {
      const Json* const other = y.find(count.key);
      if (other == nullptr || count.value.integer() > other->integer()) return false;
    }
    return true;
  };
  return within(a, b) && !within(b, a);
}

TEST_CASE("one line's vector clock is less than another's exactly when a way leads from it to the other") {
  std::size_t ways = 0, concurrent = 0;
  std::set<std::string> kinds;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const std::vector<Json> lines = trace_of(troubled(seed), ClockKind::vector);
    const auto past = pasts(lines);
    for (const Json& line : lines) kinds.insert(text(line, "kind"));
    for (const auto& [b, before] : past) {
      for (const auto& [a, ignored] : past) {
        const bool leads = before.count(a) != 0;
        ++(leads ? ways : concurrent);
        if (is_less(*lines[a].find("clock"), *lines[b].find("clock")) == leads) continue;
        FAIL("seed " << seed << ", lines " << a + 1 << " and " << b + 1);
      }
    }
  }
  CHECK(ways > 10'000);
  CHECK(concurrent > 10'000);
  for (const char* const kind :
       {"duplicated", "dropped", "held", "released", "parked", "crashed", "restarted"}) {
    INFO(kind);
    CHECK(kinds.count(kind) == 1);
  }
}

TEST_CASE("Lamport's clock grows along every way, by as much as the longest one has lines") {
  const std::vector<Json> lines = trace_of(troubled(5), ClockKind::lamport);
  std::size_t checked = 0;
  for (const auto& [line, before] : pasts(lines)) {
    std::int64_t longest = 0;
    for (const std::size_t earlier : before)
      longest = std::max(longest, lines[earlier].find("clock")->integer());
    CHECK(lines[line].find("clock")->integer() == longest + 1);
    ++checked;
  }
  CHECK(checked > 100);
}

TEST_CASE("a line has a clock if it is an event of a node, and none if the network or the timeline did it") {
  const std::set<std::string> nobodys = {"duplicated", "dropped", "held",         "released",
                                         "parked",     "queued",  "fault-begins", "fault-ends"};
  for (const Json& line : trace_of(troubled(5), ClockKind::vector)) {
    INFO(text(line, "kind"));
    CHECK((line.find("clock") == nullptr) == (nobodys.count(text(line, "kind")) == 1));
  }
}

TEST_CASE("a Lamport clock is past all that a message knew") {
  LamportClock clock;
  CHECK(clock.tick() == 1);
  CHECK(clock.receive(7) == 8);
  CHECK(clock.receive(3) == 9);
  CHECK(clock.time() == 9);
  CHECK(LamportStamp{3, NodeId{1}} < LamportStamp{3, NodeId{2}});
  CHECK(LamportStamp{3, NodeId{2}} < LamportStamp{4, NodeId{0}});
}

}  // namespace
}  // namespace netsplit::test::clocks
