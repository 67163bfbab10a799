#pragma once
// What speaks against a run, by one of its measures.

#include <cstdint>
#include <vector>

#include "sim/report/measures/measures.hpp"
#include "sim/report/report.hpp"

namespace netsplit::batch {

/// Whether the measure is the amount or the duration of a violation. A violation's flag only gives its state
/// at the end.
bool is_harm(const MeasureEntry& entry);

/// What should never happen and did in this run, in the order of time: "two clusters for 58 s", "249
/// acknowledged writes lost".
std::vector<RunReport::Harm> harm_in(const Simulation& simulation, const Story& story);

/// What speaks against a run in which a measure is not 0, however good the others are; the gravest first.
enum class Failing : std::uint8_t { harm, bad_end, lost_writes, none };
/// `is_timed`: it is also measured how long it was so, by the measure that has ".seconds" behind this name.
Failing failing_of(const MeasureEntry& entry, bool is_timed);

}  // namespace netsplit::batch
