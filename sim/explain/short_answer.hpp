#pragma once
// The part of an explanation that follows its heading: the results of the repeated runs, and the numbered
// lines.

#include <optional>
#include <vector>

#include "sim/causes/durations.hpp"
#include "sim/explain/calm_run.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit {

struct AnswerParts {
  /// Sentences about the repeated runs.
  std::vector<UserText> findings{};
  /// The parts of the time in question, each with its settings.
  std::optional<causes::DividedTime> time{};
  /// The run without disturbing_steps(). Null if there is none.
  const CalmRun* calm = nullptr;
};

/// Fills Explanation::sentence and Explanation::steps, and inserts their lines after the heading. Removes the
/// gaps if a line has a mark. Reads Explanation::causes.
void put_answer_first(Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                      const Story& story);

/// Moves the minor lines to the end, below one title.
void put_details_last(Explanation& answer);

}  // namespace netsplit
