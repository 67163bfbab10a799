#pragma once
// Finds models that cannot work, before the run. It uses only what protocols declare: services, ports, the
// use of the nodes in their parameters, needs and `mismatches`.

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

/// Advice comes from a protocol's `advise`, which checks its parameters. A scenario may ignore it on purpose.
enum class ModelCheckScope : std::uint8_t { mistakes, with_advice };

/// Returns a warning with a remedy for each mistake in the stacks, in commands, and in the values of `set`
/// steps.
Problems check_model(const Blueprint& blueprint, ModelCheckScope scope = ModelCheckScope::mistakes);

}  // namespace netsplit
