#pragma once
// Measures of marks and steps, which a batch stores on request: "count(promote)", "last(singleton.starts)",
// "began(cut)".

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/report/measures/measures.hpp"

namespace netsplit::batch {

/// Nothing if the name has another form, or if the blueprint lacks that mark, group or step.
std::optional<MeasureSource> event_source(std::string_view name, const Blueprint& blueprint);

/// Returns nothing for the time of an event that never happened. Requires a source from event_source().
std::optional<std::int64_t> measure_event(const MeasureSource& source, const Simulation& simulation);

/// Counts these marks as one.
MarkTally tally_of(const std::vector<MarkRef>& marks, const Simulation& simulation);

}  // namespace netsplit::batch
