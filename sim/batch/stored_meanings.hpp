#pragma once
// Keeps the meanings of measures in a results file, and restores them for the files of earlier releases.

#include <vector>

#include "sim/batch/store_parts.hpp"

namespace netsplit::batch::storing {

void write_meanings(SQLite::Database& db, const std::vector<MeasureEntry>& measures);
/// `is_study`: netsplit wrote the scenarios of the plan, for a cluster.
void read_meanings(SQLite::Database& db, bool is_study, std::vector<MeasureEntry>& measures);

}  // namespace netsplit::batch::storing
