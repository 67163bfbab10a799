#pragma once
// Ends the run of a trial as soon as its result is certain.

#include <optional>

#include "sim/clusters/advice/subject.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::advice {

/// Returns the time after which the scenario's steps have no further effect. Nothing if the run must be
/// whole. Requires a scenario as it was read, because its blueprint has another length.
std::optional<SimTime> last_step_of(const Scenario& scenario, const Fault& fault, const Rules& rules);

/// Runs beyond `last_step`, until the cluster is at rest and has made no mark for the time `quiet`.
void run_until_rest(Simulation& simulation, SimTime last_step, Duration quiet);

}  // namespace netsplit::advice
