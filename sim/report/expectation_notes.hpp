#pragma once
// Notes on expectations whose verdict means less than a reader would think.

#include <cstddef>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// Names a narrow metric that stayed within its limit while the inclusive one is larger, and a value that
/// includes the time before the window. `expectation` counts from 0. Requires a judged run.
std::vector<UserText> claim_notes(const Simulation& simulation, std::size_t expectation);

}  // namespace netsplit
