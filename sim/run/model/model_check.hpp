#pragma once
// Checks a model before the run. It uses only what protocols declare: services, ports, the use of the nodes
// in their parameters, needs, `mismatches` and `advise`.

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

/// Returns a problem with Severity::mistake and a remedy for each reason why the model cannot mean what it
/// says: in the stacks, in the steps, and after `set` steps. Leaves out those that are on purpose.
Problems model_mistakes(const Blueprint& blueprint);

/// Returns a warning for each setting that a real system accepts, and that is unwise.
Problems risky_settings(const Blueprint& blueprint);

/// The same, unless the scenario has them on purpose.
Problems advice_for(const Blueprint& blueprint);

}  // namespace netsplit
