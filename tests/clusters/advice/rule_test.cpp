// The rule, applied to outcomes that the test makes up.

#include "sim/clusters/advice/rule.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/random.hpp"
#include "sim/clusters/advice/checks.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::advice::rule_test {

/// Twelve crashes a year, a quarter of them of the oldest member, and two pauses.
Study small_study() {
  Study study;
  study.longest_pause = std::chrono::seconds{20};
  study.faults = {{"crash", {}, FaultKind::crash, 12, true}, {"pause", {}, FaultKind::pause, 2}};
  constexpr FaultIndex kCrash{0}, kPause{1};
  study.trials = {
      {kCrash, "", 0.25, 4, 1, true}, {kCrash, "", 0.75, 4, 1, false}, {kPause, "", 1, 4, 1, true}};
  return study;
}

Outcome crash(double outage) { return {.ending = Ending::recovered, .outage = outage, .failover = outage}; }
Outcome paused(double seconds, Ending ending) { return {.ending = ending, .lasted = seconds}; }

/// Each crash has a seed of its own. The other trials have the same runs with each seed.
Assessment row(const char* name, std::size_t changes, const std::vector<Outcome>& crashes,
               const std::vector<Outcome>& pauses = {paused(10, Ending::unharmed)}) {
  Study study = small_study();
  study.seeds = std::max<std::size_t>(crashes.size(), 1);
  RunsByTrial runs(study.trials.size());
  for (std::size_t seed = 0; seed < study.seeds; ++seed) {
    const auto add = [&](std::size_t trial, const Outcome& run) {
      runs[TrialIndex{trial}].emplace_back(run).seed = seed;
    };
    if (!crashes.empty()) add(0, crashes[seed]);
    add(1, crash(0));
    for (const Outcome& pause : pauses) add(2, pause);
  }
  Candidate candidate;
  candidate.label = candidate.strategy = name;
  candidate.changes = changes;
  return assess(candidate, runs, study);
}

Advice judged(const IdVector<RowIndex, Assessment>& rows, bool has_partition = true) {
  Advice advice{.study = small_study(), .rows = rows, .has_crash = true, .has_partition = has_partition};
  apply_rule(advice);
  return advice;
}

std::string winner(const IdVector<RowIndex, Assessment>& rows) {
  const Advice advice = judged(rows);
  return advice.is_recommended() ? advice.rows[advice.focus].candidate.label : "";
}

TEST_CASE("the cost is the rate times the mean outage, weighted by placement") {
  const Assessment one = row("a", 0, {crash(30), crash(50)});
  CHECK(one.minutes_a_year == 2);  // three crashes of 40 s
  CHECK(one.failover == 50);
}

TEST_CASE("the intervals of an outage and of a difference cover the known mean in about 95 of 100 trials") {
  constexpr int kTrials = 2000;
  // A crash costs 30 to 50 s, and 5 to 15 s more with the slower setting. There are three a year.
  constexpr double kMinutes = 2, kMoreMinutes = 0.5;
  for (const int seeds : {3, 10}) {
    Stream random(11);
    int covered = 0, covered_difference = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
      std::vector<Outcome> fast, slow;
      for (int seed = 0; seed < seeds; ++seed) {
        fast.push_back(crash(30 + 10 * (random.unit() + random.unit())));
        slow.push_back(crash(fast.back().outage + 5 + 5 * (random.unit() + random.unit())));
      }
      const Assessment first = row("fast", 0, fast), second = row("slow", 0, slow);
      const auto covers = [](const std::optional<batch::Estimate>& found, double mean) {
        return found && std::fabs(found->mean - mean) <= found->half_width ? 1 : 0;
      };
      covered += covers(yearly_outage(first), kMinutes);
      covered_difference += covers(further_outage(second, first), kMoreMinutes);
    }
    for (const int count : {covered, covered_difference}) {
      CHECK(count > 0.93 * kTrials);
      CHECK(count < 0.97 * kTrials);
    }
  }
}

TEST_CASE("a run beyond the plan's seeds can reject a row, but changes none of its figures") {
  const Assessment equal = row("a", 0, {crash(30), crash(50)});
  Study study = small_study();
  study.seeds = 2;
  RunsByTrial runs = equal.runs;
  runs[TrialIndex{0}].push_back({.ending = Ending::stopped, .has_stopped = true, .outage = 300, .seed = 2});
  const Assessment deeper = assess(equal.candidate, runs, study);
  CHECK(deeper.single_point);
  CHECK(deeper.minutes == equal.minutes);
  CHECK(deeper.stops_a_year == 0);
}

TEST_CASE("a split brain rejects a setting, unless a pause beyond the limit caused it") {
  const auto fast = [](double pause) {
    return row("fast", 1, {crash(20)}, {paused(pause, Ending::unsafe_for_a_while)});
  };
  CHECK(winner({fast(30), row("usual", 0, {crash(45)})}) == "usual");
  CHECK(winner({fast(31), row("usual", 0, {crash(45)})}) == "fast");
  CHECK(judged({fast(30)}).finding == Finding::unsafe);
}

TEST_CASE("a full stop after one crash rejects a setting, however cheap it is") {
  const Assessment stops = row("stops", 0, {{.ending = Ending::stopped, .has_stopped = true, .outage = 1}});
  CHECK(winner({stops, row("slow", 2, {crash(500)})}) == "slow");
  CHECK(judged({stops}).finding == Finding::single_point);
  CHECK(stops.stops_a_year == 3);
}

TEST_CASE("a default gives way only to a gain of more than 10 % that is beyond chance") {
  const Assessment usual = row("usual", 0, {crash(100), crash(100)});
  CHECK(winner({usual, row("other", 1, {crash(91), crash(91)})}) == "usual");
  CHECK(winner({usual, row("other", 1, {crash(89), crash(89)})}) == "other");
  CHECK(winner({usual, row("other", 1, {crash(20), crash(120)})}) == "usual");
}

TEST_CASE("nothing is recommended that the system lacks, or that has not been run") {
  Assessment old = row("old", 0, {crash(1)});
  old.candidate.availability = Availability::historical;
  const Assessment usual = row("usual", 0, {crash(45)});
  CHECK(winner({old, usual}) == "usual");
  CHECK(judged({old}).finding == Finding::unavailable);
  CHECK(judged({old, usual}, false).finding == Finding::untested);
  CHECK(judged({usual, row("waiting", 1, {})}).finding == Finding::incomplete);
}

TEST_CASE("a member survives the pauses below the shortest one that cost a member") {
  const Assessment one =
      row("a", 0, {crash(1)},
          {paused(24, Ending::unharmed), paused(21, Ending::unharmed), paused(23, Ending::recovered)});
  CHECK(one.pause_survived == 21);
}

TEST_CASE("two settings that are equally costly in different faults each win half of the varied rates") {
  const Advice advice =
      judged({row("a", 0, {crash(40)}), row("b", 0, {crash(0)}, {{.outage = 60, .lasted = 1}})});
  CHECK(advice.wins[RowIndex{0}] > 0.45);
  CHECK(advice.wins[RowIndex{1}] > 0.45);
}

TEST_CASE("the order of the candidates never changes the advice") {
  Stream random(7);
  for (int round = 0; round < 20; ++round) {
    IdVector<RowIndex, Assessment> rows;
    for (const char* name : {"a", "b", "c", "d"}) {
      const double outage = 40 + 3 * static_cast<double>(random.below(4));
      rows.push_back(row(name, random.below(2), {crash(outage)}));
    }
    const std::string first = winner(rows);
    std::ranges::reverse(rows);
    CHECK(winner(rows) == first);
  }
}

}  // namespace netsplit::advice::rule_test
