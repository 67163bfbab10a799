#pragma once
// The beginning of an explanation: one sentence, the result of the repeated runs, and at most five steps.

#include <optional>
#include <vector>

#include "sim/causes/durations.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit {

struct AnswerParts {
  /// Sentences about the repeated runs.
  std::vector<UserText> findings{};
  /// The parts of the time in question, each with its settings.
  std::optional<causes::DividedTime> time{};
};

/// Fills Explanation::sentence and Explanation::steps, and inserts their lines after the heading. Reads
/// Explanation::causes.
void put_answer_first(Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                      const Story& story);

/// Moves the minor lines to the end, below one title.
void put_details_last(Explanation& answer);

}  // namespace netsplit
