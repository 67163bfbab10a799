#pragma once
// Expectations that missed their deadline. A run without deadlines has the same events, and shows whether
// they came true later.

#include <cstddef>
#include <memory>
#include <string>

#include "sim/base/text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

/// Whether an `eventually` with `within` or `by` failed. Requires a judged run.
bool missed_deadline(const Simulation& simulation, std::size_t expectation);

/// The blueprint in which no `eventually` has `within` or `by`.
std::shared_ptr<const Blueprint> without_deadlines(const Blueprint& blueprint);

/// "came true only at 35.03 s, which is 30 ms too late"; empty if it did not come true in `patient`, the
/// finished run without deadlines. Requires missed_deadline().
UserText overdue_text(const Simulation& simulation, const Simulation& patient, std::size_t expectation);

/// Makes a sentence of overdue_text().
inline constexpr Text kOverdueSentence{"The expectation {}.", "La expectativa {}."};

/// The page of `why` for such an expectation: how late it was, and the events with which it came true.
/// `story` belongs to `patient`. Requires that overdue_text() is not empty.
std::string why_overdue_text(const Simulation& simulation, const Simulation& patient, const Story& story,
                             std::size_t expectation, Language language, bool colour);

}  // namespace netsplit
