#pragma once
// Expectations that missed their deadline. A run without deadlines has the same events, and shows whether
// they came true later.

#include <cstddef>
#include <memory>
#include <optional>

#include "sim/base/text.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// Whether an `eventually` with `within` or `by` failed. Requires a judged run.
bool missed_deadline(const Simulation& simulation, std::size_t expectation);

/// The blueprint in which no `eventually` has `within` or `by`.
std::shared_ptr<const Blueprint> without_deadlines(const Blueprint& blueprint);

/// The time from the deadline until the expectation came true in `patient`, the finished run without
/// deadlines. Nothing if it never did. Requires missed_deadline().
std::optional<Duration> lateness(const Simulation& simulation, const Simulation& patient,
                                 std::size_t expectation);

/// The same in words: "came true only at 35.03 s, which is 30 ms too late". Empty if it never did.
UserText overdue_text(const Simulation& simulation, const Simulation& patient, std::size_t expectation);

/// Makes a sentence of overdue_text().
inline constexpr Text kOverdueSentence{"The expectation {}.", "La expectativa {}."};

}  // namespace netsplit
