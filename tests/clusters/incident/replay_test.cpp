// Replays logs that were written from runs. These runs have other seeds and delays than those of the search.

#include "sim/clusters/incident/replay.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/random.hpp"
#include "sim/clusters/incident/proposals.hpp"
#include "sim/clusters/logs/read_logs.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::incident {
namespace {

constexpr NodeId kA{0}, kB{1}, kC{2};

struct Night {
  std::uint32_t nodes = 3;
  Faults faults;
  config::Parameters parameters{"keep-majority"};
  std::uint64_t seed = 1000;
};

char letter(NodeId node) { return static_cast<char>('a' + node.value); }

std::string listed(const NodeSet& nodes, std::string_view form = "{}") {
  std::string text;
  for (const NodeId node : nodes)
    text += (text.empty() ? "" : ", ") + fmt::format(fmt::runtime(form), letter(node));
  return text;
}
std::string addresses(const NodeSet& nodes) { return listed(nodes, "pekko://s@{}:7355"); }

NodeSet all_but(const NodeSet& some, std::uint32_t nodes) {
  return set_difference(nodes_of({{kA, nodes}}), some);
}

Json true_scenario(const Night& night) {
  // By FaultKind.
  constexpr const char* kSteps[] = {R"("crash": "{}")",      "",
                                    R"("split": "{} | {}")", R"("pause": "{}")",
                                    R"("cut": "{} - {}")",   R"("cut": "{} -> {}")",
                                    R"("pause": "{}")",      R"("degrade": "{}", "loss": "25%")",
                                    R"("leave": "{}")"};
  std::vector<std::string> steps;
  for (const Fault& fault : night.faults)
    for (const Span& span : fault.spans)
      steps.push_back(
          fmt::format(R"({{"at": "{:.2f}s", {}{}}})", span.start,
                      fmt::format(fmt::runtime(kSteps[static_cast<int>(fault.kind)]), listed(fault.these),
                                  listed(fault.those)),
                      span.end ? fmt::format(R"(, "for": "{:.2f}s")", *span.end - span.start) : ""));
  return json_or_text(fmt::format(R"({{"name": "night", "seed": {}, "length": "125s", "timeline": [{}],
    "network": {{"delay": {{"lognormal": {{"median": "5ms", "p99": "80ms"}}}}}},
    "nodes": {{"member": {{"names": "{}", "stack": [{{"phi-accrual": {{"phase": "random"}}}}, "membership",
                         {{"split-brain": {{"strategy": "{}", "stable-after": "{}s"}}}}]}}}}}})",
                                  night.seed, fmt::join(steps, ", "), listed(all_but({}, night.nodes)),
                                  night.parameters.strategy, night.parameters.seconds(config::kStableAfter)));
}

std::string message_of(const Observation& event, const Night& night) {
  constexpr const char* kNames[] = {"DownUnreachable",
                                    "DownReachable",
                                    "DownAll",
                                    "DownIndirectlyConnected",
                                    "",
                                    "",
                                    "",
                                    "DownSelfQuarantinedByRemote"};
  const std::string peer = addresses({event.peer});
  switch (event.kind) {
    case Kind::unreachable: return "Marking node as UNREACHABLE [Member(" + peer + ", Up)].";
    case Kind::reachable: return "Marking node as REACHABLE [Member(" + peer + ", Up)].";
    case Kind::decision:
      return fmt::format("SBR took decision {} and is downing [{}]",
                         kNames[static_cast<int>(*event.decision)], addresses(event.down));
    case Kind::removes: return "Leader is removing unreachable node [" + peer + "]";
    case Kind::removes_leaver: return "Leader is removing confirmed Exiting node [" + peer + "]";
    case Kind::shuts_down: return "Shutting down myself";
    case Kind::exits: return "Exiting completed";
    case Kind::starts: return "Starting up";
    default: break;
  }
  const Span pause = std::ranges::min(night.faults.front().spans, {},
                                      [&](const Span& span) { return std::abs(*span.end - event.time); });
  return fmt::format("heartbeat was delayed. Previous heartbeat was sent [{:.0f}] ms ago",
                     (event.time - pause.start + 0.3) * 1000);
}

/// The clock of b is ahead by `skew`.
std::vector<config::SourceFile> logs_of(const Night& night, double skew = 0) {
  const Registry registry = make_registry();
  const auto run = Runner(registry).run(true_scenario(night), 0);
  REQUIRE(run);
  std::vector<config::SourceFile> files;
  for (const NodeId node : all_but({}, night.nodes)) {
    std::multimap<double, std::string> lines{{6, "Welcome from [" + addresses({kA}) + "]"}};
    std::vector<Span> stops;
    for (const Fault& fault : night.faults)
      if (fault.those.empty() && contains(fault.these, node)) stops = fault.spans;
    for (const Observation& event : run->events) {
      if (event.node == node) lines.emplace(event.time, message_of(event, night));
      if (event.node == node && event.kind == Kind::shuts_down) stops.push_back({event.time});
    }
    for (int time = 10; time < 125; time += 7)
      if (std::ranges::none_of(
              stops, [&](const Span& stop) { return stop.start < time && time < stop.end.value_or(1e9); }))
        lines.emplace(time, "still here");
    files.push_back({listed({node}, "{}.log"), ""});
    for (const auto& [time, text] : lines)
      files.back().text += fmt::format("2026-03-14T{}.{:03.0f}Z Cluster Node [{}] - {}\n",
                                       logs::clock_text(time + (node == kB ? skew : 0)),
                                       std::floor(std::fmod(time, 1) * 1000), addresses({node}), text);
  }
  return files;
}

Replay replay_of(const Night& night, const std::vector<config::SourceFile>& files) {
  const Registry registry = make_registry();
  Runner runner(registry);
  return replay(logs::read_log_texts(files),
                {.settings = config::Settings{{}, night.parameters}, .nodes = night.nodes}, runner);
}

/// Whether a tie has the true kinds, nodes and directions, and starts within `margin` seconds.
bool lists_truth(const Replay& found, const Night& night, double margin = 3) {
  const auto is_true = [&](const Hypothesis& one) {
    return effects_of(one.faults, true) == effects_of(night.faults, true) &&
           std::ranges::all_of(night.faults, [&](const Fault& real) {
             return std::ranges::any_of(one.faults, [&](const Fault& fault) {
               return std::abs(std::fmod(fault.spans.front().start, logs::kDay) - real.spans.front().start) <
                      margin;
             });
           });
  };
  return std::ranges::any_of(found.explanations.all,
                             [&](const Explanation& one) { return std::ranges::any_of(one.ties, is_true); });
}

/// Draws a crash, a restart, a pause, a split, a one-way cut, a link, flapping, two crashes, or a link and
/// then a split.
Night drawn_night(std::uint64_t number, std::uint32_t most_nodes) {
  Stream random(number);
  const auto between = [&](double low, double high) { return low + (high - low) * random.unit(); };
  const auto nodes = static_cast<std::uint32_t>(3 + random.below(most_nodes - 2));
  const NodeSet x{all_but({}, nodes)[random.below(nodes)]}, y{all_but(x, nodes)[random.below(nodes - 1)]};
  const NodeSet side = nodes > 3 && random.below(2) == 0 ? set_union(x, y) : x, rest = all_but(side, nodes);
  const double at = between(35, 45);
  const std::vector<Span> once{{at, at + between(8, 60)}};
  std::vector<Span> flaps;
  for (const double start : {at, at + 13, at + 26, at + 39}) flaps.push_back({start, start + between(7, 10)});
  const Faults kinds[] = {
      {{FaultKind::crash, side, {}, {{at}}}},
      {{FaultKind::crash, x, {}, once}},
      {{FaultKind::pause, x, {}, once}},
      {{FaultKind::split, side, rest, once}},
      {{FaultKind::one_way, number % 2 == 0 ? side : rest, number % 2 == 0 ? rest : side, once}},
      {{FaultKind::link, x, y, once}},
      {{FaultKind::split, side, rest, flaps}},
      {{FaultKind::crash, x, {}, {{at}}}, {FaultKind::crash, y, {}, {{at + between(6, 14)}}}},
      {{FaultKind::link, x, y, {{at}}}, {FaultKind::split, x, all_but(x, nodes), {{at + between(4, 8)}}}}};
  return {nodes,
          kinds[number % std::size(kinds)],
          {random.below(4) == 0 ? "keep-oldest" : "keep-majority",
           {},
           {{config::kStableAfter, random.below(2) == 0 ? "10s" : "20s"}}},
          1000 + number};
}

TEST_CASE("each of the nine kinds of incident is found", "[slow]") {
  for (std::uint64_t number = 0; number < 9; ++number) {
    const Night night = drawn_night(number, 4);
    INFO(to_json_text(true_scenario(night)));
    CHECK(lists_truth(replay_of(night, logs_of(night)), night));
  }
}

TEST_CASE("the truth is listed in at least 85 of 100 drawn incidents", "[.][drawn-incidents]") {
  int found = 0;
  for (std::uint64_t number = 100; number < 200; ++number) {
    const Night night = drawn_night(number, 7);
    if (lists_truth(replay_of(night, logs_of(night)), night)) ++found;
    else WARN(to_json_text(true_scenario(night)));
  }
  WARN("listed: " << found);
  CHECK(found >= 85);
}

TEST_CASE("a planned leave is no crash") {
  const Night night{3, {{FaultKind::leave, {kB}, {}, {{40}}}}};
  const Replay found = replay_of(night, logs_of(night));
  CHECK(found.finding == Finding::fits);
  CHECK(lists_truth(found, night));
  CHECK(found.outcome.empty());
}

TEST_CASE("packet loss is found, without a claim on its times") {
  // Some seeds leave only the lines of one bad link.
  int listed = 0;
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    Night night{4, {{FaultKind::loss, {kC}, all_but({kC}, 4), {{40, 100}}}}};
    night.seed = seed;
    const Replay found = replay_of(night, logs_of(night));
    listed += lists_truth(found, night, 10) ? 1 : 0;
    for (const Explanation& one : found.explanations.all)
      for (const Hypothesis& tie : one.ties)
        CHECK(tie.fit.is_loose == (tie.faults.back().kind == FaultKind::loss));
  }
  CHECK(listed >= 1);
}

TEST_CASE("repeated stalls are overload, and no network fault") {
  const Night night{3, {{FaultKind::overload, {kC}, {}, {{40, 43}, {50, 57}, {66, 75}}}}};
  const Replay found = replay_of(night, logs_of(night));
  CHECK(found.finding == Finding::fits);
  CHECK(lists_truth(found, night));
}

TEST_CASE(
    "without the silent node's log, a crash ties with a pause and a cut, and the advice is conditional") {
  const Night night{3, {{FaultKind::crash, {kC}, {}, {{40}}}}};
  auto files = logs_of(night);
  files.pop_back();
  const Replay found = replay_of(night, files);
  CHECK(found.explanations.all.size() == 3);
  CHECK(found.explanations.deciding_log == kC);
  REQUIRE(found.what_if.size() == 2);
  // This row waits twice as long as the fault lasts, which outlasts the back-off.
  CHECK(found.what_if[0].rows[3].change.starts_with("stable-after"));
  CHECK(found.what_if[0].rows[3].endings.rbegin()->first.lost == 0);
  CHECK(found.what_if[1].rows[3].endings.begin()->first.lost == 1);
}

TEST_CASE("one stray line does not rule out the true fault") {
  const Night night{3, {{FaultKind::crash, {kC}, {}, {{40}}}}};
  auto files = logs_of(night);
  files.back().text += "2026-03-14T00:00:52.000Z the supervisor has written a core dump\n";
  const Replay found = replay_of(night, files);
  REQUIRE(lists_truth(found, night));
  CHECK(found.best()->ties.front().fit.against.size() == 1);
}

TEST_CASE("a split is proposed although no member watches a whole side") {
  const NodeSet side{kA, kB, kC};
  Incident incident{.members = std::vector<IncidentMember>(12)};
  for (const NodeId other : all_but(side, 12)) {
    incident.seen.push_back({Kind::unreachable, 50, other, NodeId{other.value % 3}});
    incident.seen.push_back({Kind::unreachable, 50, NodeId{(other.value + 1) % 3}, other});
  }
  CHECK(std::ranges::any_of(
      proposals_for(incident.seen, incident, {{"keep-majority"}}),
      [&](const Fault& fault) { return fault.kind == FaultKind::split && fault.these == side; }));
}

TEST_CASE("a clock that is 9 s ahead is corrected, and gives no second fault") {
  const Night night{3, {{FaultKind::split, {kB}, {kA, kC}, {{40}}}}};
  const Replay found = replay_of(night, logs_of(night, 9));
  CHECK(lists_truth(found, night));
  CHECK(found.assumed.front().en.starts_with("The clock of b is"));
}

TEST_CASE("nothing fits a decision that the settings cannot give, and the timeline has nothing inferred") {
  Night night{3, {{FaultKind::crash, {kC}, {}, {{40}}}}};
  const auto files = logs_of(night);
  night.parameters.strategy = "down-all";
  const Replay found = replay_of(night, files);
  CHECK(found.finding == Finding::nothing_fits);
  REQUIRE(found.closest);
  CHECK_FALSE(found.closest->ties.front().fit.missed.empty());
  CHECK(found.what_if.empty());
  CHECK(found.timeline.size() > 2);
  CHECK(std::ranges::count(found.timeline, "inferred", &TimelineRow::kind) == 0);
}

}  // namespace
}  // namespace netsplit::incident
