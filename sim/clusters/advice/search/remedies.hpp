#pragma once
// Finds the changes that remove the risks of a setting, confirms them with new seeds, and measures their
// price.

#include "sim/clusters/advice/search/run_cache.hpp"

namespace netsplit::advice {

/// A fault whose endings vary gets this many runs.
inline constexpr std::size_t kVaryingRuns = 20;

// These return false while runs are missing.

/// Adds to Advice::remedies. Requires that the row has run the catalogue.
bool find_remedies(RunCache& cache, RowIndex row);
/// Makes the runs that compare() needs to find each fault that gets worse.
bool find_price(RunCache& cache, RowIndex from, RowIndex to);

}  // namespace netsplit::advice
