#pragma once
// Finds the longest pause and the longest cut that a setting survives.

#include "sim/clusters/advice/search/run_cache.hpp"

namespace netsplit::advice {

/// These give the row its limits, or only that of a split brain. They return false while runs are missing.
/// They require that the row has run the catalogue.
bool find_limits(RunCache& cache, RowIndex row);
bool find_doubling(RunCache& cache, RowIndex row);

/// Returns the last draw of each placement of a fault.
std::vector<TrialIndex> last_draws(const RunCache& cache, FaultIndex fault);

}  // namespace netsplit::advice
