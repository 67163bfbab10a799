#pragma once
// Runs of scenarios that a test writes down as JSON.

#include <string>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit::test {

/// The run of a scenario that stands in a text, before its first event. Fails the test where it has errors.
Simulation simulation_from(const std::string& text);

/// The whole run of a scenario that stands in a text. Fails the test where it has errors.
Simulation run_text(const std::string& text);

/// Runs the scenario with these members, and checks that each claim is true at its end.
void check_finally(const std::string& members, const std::vector<std::string>& claims);

/// The errors of the scenario with these members, in English. Empty if it can run.
std::string errors_in(const std::string& members);

}  // namespace netsplit::test
