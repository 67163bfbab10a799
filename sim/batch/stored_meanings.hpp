#pragma once
// Keeps the meanings of measures in a results file, and restores them for the files of earlier releases.

#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/batch/store_parts.hpp"

namespace netsplit::batch::storing {

void write_meanings(SQLite::Database& db, const std::vector<MeasureEntry>& measures);
/// `is_study`: netsplit wrote the scenarios of the plan, for a cluster.
void read_meanings(SQLite::Database& db, bool is_study, std::vector<MeasureEntry>& measures);

/// Before 0.6.0, a percentile of a client's latency left out the failed requests. It gets the name with "ok".
/// Requires the version and the meanings.
void rename_former_percentiles(Prepared& prepared);

}  // namespace netsplit::batch::storing
