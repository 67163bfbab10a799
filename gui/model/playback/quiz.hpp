#pragma once
// The answers to the questions of a scenario, and when a playing run has shown them.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/playback/bookmarks.hpp"
#include "sim/report/quiz_answers.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/question.hpp"

namespace netsplit::gui {

/// An answer from a finished run.
struct KnownAnswer : Answer {
  /// Only for a number: the time when it reached its final value. If it did not change after the question,
  /// this is the end of the run, because only the end rules out a change.
  SimTime settled{};
};

/// Extends a blueprint from with_answers() to sample the numbers that the questions ask for. The events of
/// the run stay the same.
std::shared_ptr<const Blueprint> with_numbers(std::shared_ptr<const Blueprint> blueprint);

/// The answers to all questions of `blueprint`. Requires that `run` is a run of
/// with_numbers(with_answers(blueprint)) and is over.
std::vector<KnownAnswer> known_answers(const Simulation& run, const Blueprint& blueprint);

/// When the run has shown the answer of a question asked at `asked`.
SimTime shown_at(const Question& question, const KnownAnswer& answer, SimTime asked);

/// Returns a key made of the question's text, time and options. The key identifies the question in its
/// scenario, even when notes and other bookmarks are added or removed. Requires a bookmark with a question.
std::string wording(const Bookmark& bookmark);

/// The answer to the question of a bookmark; null if the run has none.
const KnownAnswer* answer_to(const Bookmark& bookmark, const Blueprint& blueprint,
                             const std::vector<KnownAnswer>& answers);

}  // namespace netsplit::gui
