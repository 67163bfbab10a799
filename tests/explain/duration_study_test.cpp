// Durations, the settings behind their parts, and the remedies among them.

#include <fmt/format.h>

#include <string>

#include "sim/explain/explainer.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {
namespace {

using namespace std::chrono_literals;

Explanation first_answer(const std::string& scenario) {
  Explainer explainer(simulation_from(scenario).shared_blueprint());
  REQUIRE(explainer.work(ExpectationIndex{0}));
  return explainer.explain(ExpectationIndex{0});
}

struct FailoverTimes {
  int pause = 3, stable_after = 20, margin = 10, limit = 100;
};

Explanation failover_answer(const FailoverTimes& times) {
  return first_answer(fmt::format(
      R"({{"length": "90s", "nodes": {{"m": {{"names": "a..c", "stack": [
        {{"phi-accrual": {{"acceptable-heartbeat-pause": "{}s", "phase": "lock-step"}}}}, "membership",
        {{"split-brain": {{"stable-after": "{}s"}}}}, {{"singleton": {{"removal-margin": "{}s"}}}}]}}}},
      "timeline": [{{"at": "20s", "crash": "a"}}], "expect": [{{"finally": "no-instance.seconds < {}s"}}]}})",
      times.pause, times.stable_after, times.margin, times.limit));
}

/// Also checks that the parts add up.
Duration part_naming(const std::string& setting, const Explanation& answer) {
  REQUIRE_FALSE(answer.analysis.groups.empty());
  Duration sum{0}, named{0};
  for (const auto& part : answer.analysis.groups.back().parts) {
    sum += part.time;
    if (part.where.en.find(setting) != std::string::npos) named += part.time;
  }
  CHECK(sum == answer.analysis.groups.back().took);
  return std::chrono::round<std::chrono::seconds>(named);
}

}  // namespace

TEST_CASE("each part of a failover follows the setting that it names") {
  const Explanation usual = failover_answer({});
  CHECK(part_naming("acceptable-heartbeat-pause", usual) == 4s);
  CHECK(part_naming("stable-after", usual) == 20s);
  CHECK(part_naming("removal-margin", usual) == 10s);
  CHECK(part_naming("acceptable-heartbeat-pause", failover_answer({.pause = 7})) == 8s);
  CHECK(part_naming("stable-after", failover_answer({.stable_after = 13})) == 13s);
  CHECK(part_naming("removal-margin", failover_answer({.margin = 17})) == 17s);
}

TEST_CASE("a remedy never shortens a safety margin") {
  // Half of either margin would meet the limit.
  CHECK(failover_answer({.stable_after = 10}).analysis.groups.back().took < 27s);
  for (const Remedy& remedy : failover_answer({.limit = 27}).remedies) {
    CHECK(remedy.setting != "split-brain.stable-after");
    CHECK(remedy.setting != "singleton.removal-margin");
  }
  const Explanation slow_detector = failover_answer({.pause = 24, .limit = 45});
  REQUIRE_FALSE(slow_detector.remedies.empty());
  CHECK(slow_detector.remedies.front().setting == "phi-accrual.acceptable-heartbeat-pause");
  CHECK(slow_detector.remedies.front().holds);
}

}  // namespace netsplit::test
