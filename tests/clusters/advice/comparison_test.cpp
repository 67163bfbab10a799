// The comparison of two settings, applied to outcomes that the test makes up.

#include "sim/clusters/advice/comparison.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::advice::comparison_test {

/// One fault that the cluster must survive. It hits the primary or the oldest member, and then another one.
Study one_fault(const std::string& system) {
  Study study;
  study.system = system;
  study.faults = {{"crash", {}, FaultKind::crash, 12, true}};
  study.trials = {{FaultIndex{0}, "", 0.5, 2, 1, true}, {FaultIndex{0}, "", 0.5, 2, 1, false}};
  return study;
}

Outcome outage(double seconds) {
  return {.ending = Ending::recovered, .outage = seconds, .failover = seconds};
}
Outcome loss(double seconds) { return {.ending = Ending::unsafe_for_a_while, .outage = 10, .lost = seconds}; }
constexpr Outcome kStalled{.ending = Ending::stalled, .outage = 600, .awaits_repair = true};

Assessment row(const Study& study, const std::vector<Outcome>& first, const std::vector<Outcome>& other) {
  return assess({}, {first, other}, study);
}

TEST_CASE("a fault of a database gets better at one place and worse at another") {
  const Study study = one_fault("postgres");
  const auto cases = compare(row(study, {loss(20)}, {{}}), row(study, {outage(10)}, {outage(40)}), study);
  REQUIRE(cases.size() == 2);
  CHECK(cases[0].trend() == Trend::better);
  CHECK(cases[1].of.place == Place::replica);
  CHECK(cases[1].trend() == Trend::worse);
}

TEST_CASE("the long outage of one member does not hide that another member's outage grows") {
  const Study study = one_fault("pekko");
  const Assessment now = row(study, {outage(360)}, {outage(15)});
  CHECK(compare(now, now, study).size() == 1);
  const auto worse = worse_cases(now, row(study, {outage(360)}, {outage(360)}), study);
  REQUIRE(worse.size() == 1);
  CHECK(worse.front().of.place == Place::replica);
}

TEST_CASE("one slow run in forty does not make a slower setting look faster") {
  const Study study = one_fault("postgres");
  std::vector<Outcome> fast(39, outage(25));
  fast.push_back(outage(72));
  const Comparison one =
      compare(row(study, fast, {{}}), row(study, std::vector(40, outage(35)), {{}}), study).front();
  CHECK(one.now.usual.outage == 25);
  CHECK(one.now.rare_runs == 1);
  CHECK(one.now.rare.value().outage == 72);
  CHECK(one.trend() == Trend::mixed);
}

TEST_CASE("an outcome in more than a tenth of the runs is usual") {
  const Study study = one_fault("postgres");
  std::vector<Outcome> runs(17, outage(25));
  runs.insert(runs.end(), {outage(88), outage(89), outage(90)});
  const Result result = result_of(row(study, runs, {{}}), {FaultIndex{0}, Place::primary}, study).value();
  CHECK_FALSE(result.rare);
  CHECK(result.usual.outage == 90);
}

TEST_CASE("only a new stop until the repair is an added single point of failure") {
  const Study study = one_fault("redis");
  const Assessment loses = row(study, {loss(130)}, {{}}), stops = row(study, {kStalled}, {{}});
  CHECK(added_single_point(loses, stops, study).value().trend() == Trend::mixed);
  CHECK_FALSE(added_single_point(stops, stops, study));
  CHECK_FALSE(added_single_point(loses, row(study, {outage(90)}, {{}}), study));
  CHECK(added_single_point(stops, row(study, {kStalled}, {kStalled}), study).value().of.place ==
        Place::replica);
}

TEST_CASE("a promised outage has a margin, but stays within a goal that the runs met") {
  Study study = one_fault("pekko");
  CHECK(promised_seconds(0, study) == 0);
  CHECK(promised_seconds(45.3, study) == 49);
  study.goal[Demand::failover] = std::chrono::seconds{47};
  CHECK(promised_seconds(45.3, study) == 47);
  CHECK(promised_seconds(47.5, study) == 51);
}

}  // namespace netsplit::advice::comparison_test
