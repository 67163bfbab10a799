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

/// An answer of a run that is over.
struct KnownAnswer : Answer {
  /// Of a number: since when it is what it is at the end. The end itself if nothing changed it after the
  /// question: until then nobody knows that nothing will.
  SimTime settled{};
};

/// The same run as that of with_answers(), which also notes how the numbers come about that are asked for.
std::shared_ptr<const Blueprint> with_numbers(std::shared_ptr<const Blueprint> blueprint);

/// The answers to all questions of `blueprint`. Requires that `run` is a run of
/// with_numbers(with_answers(blueprint)) and is over.
std::vector<KnownAnswer> known_answers(const Simulation& run, const Blueprint& blueprint);

/// When the run has shown the answer of a question asked at `asked`.
SimTime shown_at(const Question& question, const KnownAnswer& answer, SimTime asked);

/// What is asked, when, and with which options: it tells a question from all others of its scenario, also
/// while notes and other bookmarks come and go. Requires a question.
std::string wording(const Bookmark& bookmark);

/// The answer to the question of a bookmark; null if the run has none.
const KnownAnswer* answer_to(const Bookmark& bookmark, const Blueprint& blueprint,
                             const std::vector<KnownAnswer>& answers);

}  // namespace netsplit::gui
