#pragma once
// Compares a run with the same run without one fault.

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/explain/explanation.hpp"
#include "sim/explain/mark_index.hpp"
#include "sim/explain/watched_run.hpp"

namespace netsplit {

struct RunDifference {
  FaultId fault = kNoFault;
  /// The marks of the run without the fault. Nothing if that run did not reach its end.
  std::optional<Deeds> marks{};
  /// The verdicts and the main measures that differ.
  std::vector<ExplanationLine> rows{};
  bool is_same_run = false;
};

/// Compares two runs that are over. Only the first `expectations` count. `run` must outlive the result.
RunDifference difference_between(const WatchedRun& run, const WatchedRun& other, FaultId fault,
                                 std::size_t expectations);

/// Adds the table of differences, or a sentence that there are none.
void add_difference(Explanation& answer, const RunDifference& difference, const Simulation& simulation);

/// Adds whether the line also happens without each fault.
void add_mark_findings(Explanation& answer, const MarkLine& line,
                       const std::vector<const RunDifference*>& differences, const Simulation& simulation,
                       const Story& story);

}  // namespace netsplit
