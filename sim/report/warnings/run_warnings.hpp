#pragma once
// Finds the parts of a model that a run did not exercise as its author probably meant.

#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// Sentences on link rules that carried nothing, messages that cannot be delivered, faults before the
/// cluster had formed, and limits of the protocols' models. It repeats the start of a run that has a cluster.
/// Empty unless the run is finished.
std::vector<UserText> run_warnings(const Simulation& simulation);

/// A sentence for an `always` or `never` that failed on a cluster's state before the cluster had formed.
/// Otherwise empty. Requires a judged run.
UserText early_failure_note(const Simulation& simulation, std::size_t expectation);

}  // namespace netsplit
