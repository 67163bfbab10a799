#pragma once
// Finds the measure behind the main result that a scenario's protocols declare.

#include <optional>
#include <vector>

#include "sim/report/measures/measures.hpp"

namespace netsplit::batch {

/// Sets MeasureMeaning::main of that measure. Adds the source of a spread.
void mark_main_result(const Vocabulary& vocabulary, std::vector<MeasureSource>& sources);

/// In nanoseconds. Nothing if the running nodes differ at the end. O(nodes).
std::optional<std::int64_t> measure_spread(const MeasureSource& source, const Simulation& simulation);

}  // namespace netsplit::batch
