// The walker's answers agree with the run: sums, times, events, remedies and gaps.

#include <algorithm>
#include <string>

#include "sim/explain/remedies.hpp"
#include "sim/story/cause_graph.hpp"
#include "tests/causes/analysed.hpp"
#include "tests/support/catch.hpp"

namespace walk_test {
namespace {

using namespace netsplit;
using namespace std::chrono_literals;
using causes::Analysis;
using test::Analysed;

/// Each of `workers` serves 25 requests a second, and 40 arrive.
std::string shop(const std::string& claim, const std::string& workers = "1",
                 const std::string& timeline = "") {
  return R"({"length": "10s", "nodes": {
    "users": {"stack": [{"load": {"targets": "app", "rate": "40/s", "arrivals": "steady", "patience": "2s"}}]},
    "app": {"stack": [{"server": {"service": "1ms", "workers": 10, "depends-on": "db"}}]},
    "db": {"stack": [{"server": {"service": "40ms", "workers": )" +
         workers + R"(}}]}},
    "timeline": [)" +
         timeline + R"(], "expect": [{"finally": ")" + claim + R"("}]})";
}

std::int64_t sum_of(const Analysis& analysis) {
  std::int64_t sum = 0;
  for (const Analysis::Group& group : analysis.groups) sum += group.amount;
  return sum;
}

TEST_CASE("the groups of a sum add up to its value") {
  for (const std::string metric : {"request.not-ok", "messages.dropped"}) {
    CAPTURE(metric);
    const Analysed run(
        shop(metric + " == 0", "4",
             R"({"at": "1s", "crash": "db", "for": "1s"}, {"at": "4s", "cut": "users - app", "for": "3s"})"));
    CHECK(run.analysis.groups.size() > 1);
    CHECK(sum_of(run.analysis) == run.value());
  }
}

TEST_CASE("the path of a latency adds up to the nanosecond, and its events are in the trace") {
  const Analysed run(shop("p99(request.ok.latency) < 100ms"));
  const Analysis::Group& group = run.analysis.groups.at(0);
  Duration of_parts{0}, of_steps{0};
  for (const Analysis::Part& part : group.parts) of_parts += part.time;
  int messages = 0;
  for (const Analysis::Step& step : run.analysis.steps) {
    if (step.row != group.path.front() && std::ranges::count(group.path, step.row) != 0)
      of_steps += step.duration;
    if (step.kind != "sent" && step.kind != "delivered") continue;
    ++messages;
    CHECK(run.traced.at({step.kind == "sent" ? RecordKind::sent : RecordKind::delivered, step.event}) ==
          step.time);
  }
  CHECK(group.took > 100ms);
  CHECK(of_parts == group.took);
  CHECK(of_steps == group.took);
  CHECK(messages >= 8);
}

TEST_CASE("the bottleneck is behind the longest queue, and its remedy can be repeated by hand") {
  const std::string claim = "p99(request.latency) < 100ms";
  const Analysed run(shop(claim));
  CHECK(run.analysis.bottleneck.value().node == "db");
  CHECK(run.analysis.bottleneck.value().setting == "server.workers");
  RemedySearch search(run.simulation, ExpectationIndex{0},
                      remedy_ladders(run.simulation.blueprint(), run.analysis.levers, {}, false), 1'000'000,
                      1);
  REQUIRE(search.play({}));
  const Remedy& remedy = search.remedies().at(0);
  CHECK(remedy.on == "db");
  CHECK(remedy.value == "2");
  CHECK(remedy.holds);
  CHECK(remedy.measured == Analysed(shop(claim, remedy.value)).value());
  for (const Remedy& other : search.remedies()) CHECK(other.holds == (other.on == "db"));
}

TEST_CASE("a protocol that does not record its queue gets a gap, not a guess") {
  const Analysed run(shop("p99(request.latency) < 100ms"), {}, [](const causes::Note& note) {
    return note.layer != kNoLayer && note.kind <= causes::Note::Kind::give_up;
  });
  CHECK(run.analysis.groups.at(0).end == "gap");
  CHECK_FALSE(run.analysis.bottleneck);
  CHECK(run.analysis.gaps.at(0).protocol == "server");
  CHECK(run.analysis.gaps.at(0).handler == "on_message(request)");
}

TEST_CASE("a full graph admits what it lacks, and a later period supplies it") {
  const std::string scenario =
      shop("request.not-ok == 0", "4", R"({"name": "late", "at": "9s", "crash": "db"})");
  const Analysed early(scenario, {.rows = 3000}), late(scenario, {.rows = 3000, .rows_from = kStart + 8s});
  CHECK(early.story.graph()->rows.size() < 3100);
  CHECK(early.analysis.gaps.at(0).kind == "unrecorded");
  CHECK(sum_of(early.analysis) == early.value());
  CHECK(late.analysis.groups.at(0).step == "late");
}

TEST_CASE("a statistic can select the nodes that measured it") {
  CHECK(Analysed(shop("max(server.wait of db) < 1ms")).value() <= Duration{9 * 40ms}.count());
  CHECK(Analysed(shop("max(server.wait of app) < 1ms")).value() > Duration{1s}.count());
}

TEST_CASE("a wait for a confirmation leads to the link that it depends on") {
  const Analysed run(R"({"length": "10s", "network": {"links": {"a - b": {"delay": "140ms"}}},
    "nodes": {"db": {"names": "a, b", "stack": [{"primary-replica": {"replication": "sync"}}]},
              "app": {"stack": [{"register-client": {"servers": "a"}}]}},
    "expect": [{"finally": "p50(register.put.latency) < 50ms"}]})");
  CHECK(run.analysis.groups.at(0).resource == "confirmation");
  CHECK(run.analysis.groups.at(0).end == "transit");
}

TEST_CASE("think time limits the throughput of a closed load") {
  const Analysed run(R"({"length": "10s", "nodes": {
    "users": {"stack": [{"load": {"targets": "app", "arrivals": {"closed": {"users": 5, "think": "500ms"}}}}]},
    "app": {"stack": [{"server": {"service": "20ms", "workers": 10}}]}},
    "expect": [{"finally": "request.ok > 500"}]})");
  CHECK(run.analysis.groups.at(0).end == "timer");
  CHECK(run.analysis.groups.at(0).nodes.at(0) == "users");
  CHECK(run.analysis.levers.empty());
}

}  // namespace
}  // namespace walk_test
