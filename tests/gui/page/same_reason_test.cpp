// Everybody who says why an expectation failed says the same: the report, the verb `why`, the window and a
// live page. Where no single event decided it, all have tried the run without each of its faults.

#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <vector>

#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/page/live_run.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/explain/reruns.hpp"
#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/outage.hpp"
#include "tests/support/sweep.hpp"

namespace same_reason_test {
namespace {

using namespace netsplit;
using namespace netsplit::gui;

/// Longer runs would take more time than they tell.
constexpr std::uint64_t kMostEvents = 400'000;

std::string file_text(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

Json tree_of(const std::string& text) {
  Problems problems;
  auto tree = read_json(text, "test.json", problems);
  REQUIRE(tree);
  return std::move(*tree);
}

std::string joined_lines(const std::vector<UserText>& sentences) {
  std::string text;
  for (const UserText& sentence : sentences) text += plain_names(sentence.en) + "\n";
  return text;
}

/// The answers of a live page, until there is no better one.
std::vector<std::string> answers_of_page(LiveRun& page, std::size_t expectation) {
  std::vector<std::string> answers;
  for (bool tries = false; answers.size() < 1000; tries = true) {
    const Json answer =
        tree_of(page.answer(to_json_text(Json{{"ask", "why"}, {"expected", expectation}, {"tries", tries}})));
    std::string text;
    for (const char* part : {"because", "otherwise"})
      for (const Json& sentence : answer.find(part)->items())
        text += plain_names(sentence.items()[0].text()) + "\n";
    answers.push_back(std::move(text));
    if (answer.find("tried") == nullptr) break;
  }
  return answers;
}

/// The faults that a chain names.
std::set<std::uint32_t> named_in(const WhyChain& chain) {
  std::set<std::uint32_t> faults;
  for (const WhyStep& step : chain.steps)
    if (step.fault != kNoFault) faults.insert(step.fault.value);
  return faults;
}

TEST_CASE("the report, why, the window and a page blame the same in every shipped scenario",
          "[slow][sweep]") {
  const Registry registry = make_registry();
  std::size_t compared = 0;
  for (const auto& file : netsplit::tests::swept_scenarios()) {
    Problems problems;
    const ScenarioFile scenario(file.string());
    const auto blueprint = scenario.blueprint(registry, {}, {.max_events = kMostEvents}, problems);
    REQUIRE(blueprint);
    Simulation simulation(blueprint);
    Story story(simulation);
    simulation.observe(&story);
    if (simulation.run() != Simulation::State::finished) continue;
    simulation.observe(nullptr);
    story.settle();
    const std::vector<std::size_t> open = open_expectations(simulation, story);
    if (open.empty()) continue;

    // As `run` has it, and as `why` has it.
    RunReport report = make_report(simulation, story);
    OtherRuns besides(simulation, open, kMostEventsBesides);
    besides.play();
    add_other_runs(simulation, story, besides, report);
    OtherRuns others(simulation, open, kMostEventsAsked);
    others.play();
    if (others.too_long() == 0 && !others.is_complete())
      continue;  // A run without a fault reached the limit.

    Player player(blueprint);
    player.record();
    Explainer explainer(for_lesson(blueprint));
    explainer.play();
    explainer.try_without_faults();
    LiveRun page;
    page.answer(to_json_text(Json{{"ask", "run"}, {"file", file.string()}, {"text", file_text(file)}}));

    for (const std::size_t e : open) {
      INFO(file.string() << " " << e + 1);
      const WhyChain chain = why_expectation(simulation, story, e, others);
      CHECK(report.expected[e].meanwhile.en == (besides.too_long() == 0 ? brief_of(chain).en : ""));
      const Explanation window = explainer.why_expectation(player.recording(), e);
      CHECK_FALSE(window.tried);
      const std::string told = joined_lines(window.sentences);
      for (const WhyStep& step : chain.steps) {
        INFO(told);
        CHECK(told.find(plain_names(step.sentence.en)) != std::string::npos);
      }
      const WhyChain its = why_expectation(explainer.simulation(), explainer.story(), e, others);
      CHECK(named_in(its) == named_in(chain));
      CHECK(answers_of_page(page, e).back() == told + joined_lines(window.otherwise));
      ++compared;
    }
  }
  CHECK(compared > (netsplit::tests::sweeps_all() ? 5U : 0U));
}

TEST_CASE("a report blames nobody where that was not tried") {
  Problems problems;
  const auto blueprint = ScenarioFile("outage.json", tree_of(netsplit::tests::kOutage))
                             .blueprint(make_registry(), {}, {}, problems);
  REQUIRE(blueprint);
  Simulation simulation(blueprint);
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  story.settle();
  RunReport report = make_report(simulation, story);
  CHECK_FALSE(report.expected[0].meanwhile.empty());
  OtherRuns others(simulation, open_expectations(simulation, story), 1000);
  others.play();
  CHECK(others.too_long() == 2);
  add_other_runs(simulation, story, others, report);
  CHECK(report.expected[0].meanwhile.empty());
  CHECK_FALSE(report.expected[0].see.empty());
}

TEST_CASE("the first answer is there at once, and the better one when the run was tried without each fault") {
  Problems problems;
  const auto blueprint = ScenarioFile("outage.json", tree_of(netsplit::tests::kOutage))
                             .blueprint(make_registry(), {}, {}, problems);
  REQUIRE(blueprint);
  Player player(blueprint);
  player.record();
  Explainer explainer(for_lesson(blueprint));
  explainer.play();
  const Explanation first = explainer.why_expectation(player.recording(), 0);
  CHECK(first.tried == 0.0);
  CHECK(first.otherwise.empty());
  CHECK(joined_lines(first.sentences).find("No single event decided it") != std::string::npos);

  // It can be stopped, says how far it is, and goes on from there.
  int looks = 0;
  explainer.try_without_faults([&] { return ++looks < 4; });
  CHECK_FALSE(explainer.is_tried());
  const Explanation halfway = explainer.why_expectation(player.recording(), 0);
  REQUIRE(halfway.tried);
  CHECK(*halfway.tried > 0);
  CHECK(*halfway.tried < 1);
  explainer.try_without_faults();
  const Explanation last = explainer.why_expectation(player.recording(), 0);
  CHECK_FALSE(last.tried);
  const std::string told = joined_lines(last.sentences);
  INFO(told);
  CHECK(told.find("dropped by «line»") != std::string::npos);
  CHECK(told.find("gc") == std::string::npos);
  CHECK(joined_lines(last.otherwise).find("The cause is «line»:") != std::string::npos);

  LiveRun page;
  page.answer(
      to_json_text(Json{{"ask", "run"}, {"file", "outage.json"}, {"text", netsplit::tests::kOutage}}));
  const std::vector<std::string> answers = answers_of_page(page, 0);
  REQUIRE(answers.size() > 1);
  CHECK(answers.front() != answers.back());
  CHECK(answers.back() == told + joined_lines(last.otherwise));
}

}  // namespace
}  // namespace same_reason_test
