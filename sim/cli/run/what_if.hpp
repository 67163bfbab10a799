#pragma once
// Holds a run against the same run without a fault: what comes out otherwise is what the fault is to blame
// for.

#include <cstddef>
#include <string>

#include "sim/cli/run/asked_about.hpp"
#include "sim/cli/shell/terminal.hpp"
#include "sim/explain/reruns.hpp"
#include "sim/report/report.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::cli {

/// Prints whether a line happens without each of the faults that had begun by then. Returns the signal that
/// interrupted these runs, or 0.
int tell_mark_without_each_fault(const Simulation& simulation, const Story& story, const AskedLine& line,
                                 const Terminal& terminal);

/// Puts into the report what each fault cost the clients, and whom that leaves to blame where no single event
/// decided an expectation: the same run without it tells. Leaves it out where these runs would take long, or
/// are interrupted. Returns the signal that interrupted them, or 0.
int add_what_faults_cost(const Simulation& simulation, const Story& story, RunReport& report,
                         const Terminal& terminal);

/// Puts into the report when expectations came true that missed their deadline. Leaves it out where the run
/// is long. Returns the signal that interrupted it, or 0.
int add_overdue(const Simulation& simulation, RunReport& report, const Terminal& terminal);

/// A table of the expectations and measures that differ in `other`, the same run without that fault.
std::string difference_text(const Simulation& simulation, const Simulation& other, FaultId fault,
                            const Terminal& terminal);

}  // namespace netsplit::cli
