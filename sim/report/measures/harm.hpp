#pragma once
// Identifies the measures that show harm in a run.

#include <cstdint>
#include <vector>

#include "sim/report/measures/measures.hpp"
#include "sim/report/report.hpp"

namespace netsplit::batch {

/// Whether the measure is the amount or the duration of a violation. A violation's flag only gives its state
/// at the end.
bool is_harm(const MeasureEntry& entry);

/// Lists the violations, data losses and anomalies of this run in time order: "two clusters for 58 s", "249
/// confirmed writes lost (over 52 s)".
std::vector<RunReport::Harm> harm_in(const Simulation& simulation, const Story& story);
std::vector<RunReport::Harm> harm_in(const RunEnding& ending, const Simulation& simulation,
                                     const Story& story);

/// The kind of failure that a non-zero measure means, regardless of other measures. The gravest comes first.
enum class Failing : std::uint8_t { harm, bad_end, lost_writes, none };
/// `is_timed` means that the measure NAME.seconds also exists, which gives the duration of this state.
Failing failing_of(const MeasureEntry& entry, bool is_timed);
inline Failing failing_of(const MeasureEntry& entry) {
  return failing_of(entry, entry.meaning.kind == MeasureKind::state);
}

}  // namespace netsplit::batch
