#pragma once
// Why an expectation came out as it did, as a text.

#include <string>

#include "sim/base/name_marks.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/explanation_lines.hpp"
#include "sim/story/story.hpp"
#include "tests/causes/analysed.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {

/// The chain behind the first expectation, a step a line; then the line that a report has of it.
inline std::string told(const std::string& scenario) {
  Simulation simulation = simulation_from(scenario);
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  simulation.observe(nullptr);
  story.settle();
  const WhyChain chain = why_expectation(simulation, story, 0);
  std::string text;
  for (const WhyStep& step : chain.steps) text += step.sentence.en + "\n";
  return text + chain.meanwhile.en + "\nin short: " + brief_of(chain).en + "\n";
}

/// The sentences of `why --details` for the first expectation, without repeated runs.
inline std::string answered(const std::string& scenario) {
  const Analysed run(scenario);
  std::string text;
  const Explanation answer = describe_expectation(run.simulation, run.story, 0, run.analysis, {});
  for (const ExplanationLine& line : answer.lines) text += plain_names(line.text.en) + "\n";
  return text;
}

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace netsplit::test
