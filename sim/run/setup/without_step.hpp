#pragma once
// Builds the same run with one timeline step disabled.

#include <memory>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// Returns a blueprint in which the step begins and ends as usual but has no effect. Expectations that refer
/// to its times can therefore still be judged. `ended` is when the step ended in the original run, or
/// kForever if it never did. Requires a step of the blueprint.
std::shared_ptr<const Blueprint> without(const Blueprint& blueprint, FaultId step, SimTime ended = kForever);

}  // namespace netsplit
