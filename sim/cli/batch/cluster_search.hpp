#pragma once
// Runs the search for a cluster's advice from a terminal.

#include <optional>

#include "sim/cli/batch/batch_flags.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::cli {

/// Whether a flag asks for all runs of the plan, or for tables that need them.
bool wants_whole_grid(const Arguments& arguments);

/// If the store is empty, searches the plan, and with --out stores the plan's runs that it made. If the store
/// is complete, makes only the further runs for limits and remedies. Nothing if a run did not finish, or
/// after a signal.
std::optional<advice::Advice> search_with_progress(const batch::Prepared& prepared, const Registry& registry,
                                                   batch::Store& store, const Arguments& arguments,
                                                   const Terminal& terminal);

/// Whether all runs are in the store, and this program can make more of the same kind.
bool can_add_runs(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal);

}  // namespace netsplit::cli
