#pragma once
// Notes on expectations whose verdict means less than a reader would think.

#include <cstddef>
#include <functional>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// Names a narrow metric that stayed within its limit while the inclusive one is larger, and a value that
/// includes the time before the window. `expectation` counts from 0. Requires a judged run.
std::vector<UserText> claim_notes(const Simulation& simulation, std::size_t expectation);

/// Runs a step that only explains a finished run. Returns a note for the user if a check fails in it, so
/// that the rest of the report is not lost. Otherwise returns an empty text.
UserText note_if_broken(const std::function<void()>& explain);

}  // namespace netsplit
