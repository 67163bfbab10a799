#pragma once
// Runs that differ only in their later steps begin with the same events. One simulation can run that start
// for all of them: see Simulation::continue_as().
//
// Both functions take `shared`, the number of steps that the timelines have in common at their beginning.

#include <cstddef>

#include "sim/base/time.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// Whether a simulation of the one can continue as the other. Requires one seed, and scenarios that differ
/// only in their texts, their length, and their steps after the shared ones. O(steps).
bool can_share_start(const Blueprint& a, const Blueprint& b, std::size_t shared);

/// Returns the earliest time at which a step after the shared ones can act, or the end of the run. It is
/// kStart if such a step waits for a mark or for a shared step. O(steps).
SimTime end_of_shared_start(const Blueprint& blueprint, std::size_t shared);

}  // namespace netsplit
