#pragma once
// What would have been: the same run but for one step of its timeline.

#include <memory>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// The blueprint of a run in which that step begins and ends at its times and does nothing, so that all that
/// is said of those times can still be judged. `ended`: when it ended in the run itself, kForever if it never
/// did. Requires a step of the blueprint.
std::shared_ptr<const Blueprint> without(const Blueprint& blueprint, FaultId step, SimTime ended = kForever);

}  // namespace netsplit
