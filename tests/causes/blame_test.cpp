// The faults that reports blame are the causes, in the shipped scenarios.

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/causes/why.hpp"
#include "sim/node/registry.hpp"
#include "sim/report/report.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "tests/causes/counterfactuals.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sweep.hpp"

namespace blame_test {
namespace {

using namespace netsplit;

/// Longer runs would take more time than they tell.
constexpr std::uint64_t kMostEvents = 400'000;

/// A command is no fault: where several do the same, each is a reason, and none alone.
bool is_command(const Step& step) { return std::holds_alternative<verbs::Do>(step.verb); }

/// Without a fault that is named, the expectation must hold, or fail at another time or with another value.
bool fails_alike(const Judgement& a, const Judgement& b) {
  if (a.verdict != b.verdict || !a.witness || !b.witness) return a.verdict == b.verdict;
  const auto having = [](const Finding& finding) { return finding.nodes ? finding.nodes->having : 0; };
  for (std::size_t i = 0; i < std::min(a.witness->readings.size(), b.witness->readings.size()); ++i)
    if (a.witness->readings[i].value != b.witness->readings[i].value ||
        having(a.witness->readings[i]) != having(b.witness->readings[i]))
      return false;
  return std::chrono::abs(a.witness->time - b.witness->time) <= std::chrono::seconds{2};
}

/// Judges the reason of each expectation that failed because of one event.
void judge_failures(const std::shared_ptr<const Blueprint>& blueprint, const std::string& file,
                    test::BlameScore& score) {
  Simulation first(blueprint);
  if (first.run() != Simulation::State::finished) return;
  const auto& judgements = first.judge().judgements();
  const auto failed = [](const Judgement& j) { return j.verdict == Verdict::failed; };
  if (std::none_of(judgements.begin(), judgements.end(), failed)) return;
  const test::Counterfactuals runs{Simulation(blueprint)};
  const auto is_fault = [&](FaultId fault) { return !is_command(blueprint->step(fault)); };
  for (std::size_t e = 0; e < judgements.size(); ++e) {
    if (!failed(judgements[e])) continue;
    const WhyChain chain = why_expectation(runs.simulation(), runs.story(), e);
    if (chain.is_only_meanwhile) continue;
    const std::string where = fmt::format("{} {}", file, e + 1);
    if (chain.mark != SentMessage::kNoMark)
      runs.judge(runs.story().marks()[chain.mark], where, score, is_fault);
    for (const WhyStep& step : chain.steps)
      if (step.fault != kNoFault && is_fault(step.fault) &&
          fails_alike(judgements[e], runs.simulation_without(step.fault).judge().judgements()[e]))
        score.wrong.push_back(where + " fails alike without " + fault_name(step.fault, *blueprint));
  }
}

TEST_CASE("reasons of failed expectations name exactly the faults that they need, but for the known gaps",
          "[slow][sweep]") {
  const Registry registry = make_registry();
  test::BlameScore score;
  std::set<std::string> swept;
  for (const auto& file : netsplit::tests::swept_scenarios()) {
    Problems problems;
    const auto blueprint =
        ScenarioFile(file.string()).blueprint(registry, {}, {.max_events = kMostEvents}, problems);
    REQUIRE(blueprint);
    judge_failures(blueprint, file.stem().string(), score);
    swept.insert(file.stem().string());
  }
  std::set<std::string> incomplete;
  for (const std::string& wrong : score.wrong) {
    UNSCOPED_INFO(wrong);
    incomplete.insert(wrong.substr(0, wrong.find(" at ")));
  }
  // The events of these reasons do not reach a fault that they need; docs/reference/report.md lists
  // the kinds. The runs without each fault, which `why` prints first, do name it.
  std::set<std::string> known = {"busy-processor 2", "last-orders 1", "marketplace 2",
                                 "one-mistake-before-a-cut 1"};
  // A changed setting enters the answer only after the run without it.
  known.insert("cookie 5");
  // The refusal names the dead EPMD, and not the step that started the node that is refused.
  known.insert("name-twice 5");
  // The path shows the cut that made two writes concurrent. The later write would win without it too.
  known.insert("shopping-list 4 fails alike without cut");
  // The refusal names the crash that blocks the leader. Without the crash, the singleton has no reason to
  // move.
  known.insert("nobody-downs 1 fails alike without oldest");
  std::set<std::string> expected;
  for (const std::string& gap : known)
    if (netsplit::tests::sweeps_all() || swept.contains(gap.substr(0, gap.find(' ')))) expected.insert(gap);
  CHECK(incomplete == expected);
  CHECK(score.right > (netsplit::tests::sweeps_all() ? 15U : 0U));
}

TEST_CASE("the report gives the reason that why begins with, in every shipped scenario and variant",
          "[slow][sweep]") {
  const Registry registry = make_registry();
  std::size_t compared = 0;
  for (const auto& file : netsplit::tests::swept_scenarios()) {
    const ScenarioFile scenario(file.string());
    std::vector<std::string> variants{""};
    for (std::size_t v = 0; v < variants.size(); ++v) {
      Problems problems;
      const auto blueprint =
          scenario.blueprint(registry, {{}, {}, variants[v]}, {.max_events = kMostEvents}, problems);
      REQUIRE(blueprint);
      if (v == 0)
        for (const VariantSpec& variant : blueprint->scenario.variants) variants.push_back(variant.name);
      Simulation simulation(blueprint);
      Story story(simulation);
      simulation.observe(&story);
      if (simulation.run() != Simulation::State::finished) continue;
      const auto reported = make_expected(simulation, story, "");
      for (std::size_t e = 0; e < reported.size(); ++e) {
        const UserText& why = reported[e].why;
        if (why.empty()) continue;
        INFO(file.string() << " " << variants[v] << " " << e + 1);
        const WhyChain chain = why_expectation(simulation, story, e);
        CHECK(why.en == brief_of(chain).en);
        // Names of timers are for who writes protocols.
        for (const WhyStep& step : chain.steps)
          CHECK(step.sentence.en.find("its timer") == std::string::npos);
        ++compared;
      }
    }
  }
  CHECK(compared > (netsplit::tests::sweeps_all() ? 100U : 0U));
}

}  // namespace
}  // namespace blame_test
