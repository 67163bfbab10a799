#pragma once
// Measures a system from its clients' side: the time without an answer, and acknowledged writes that are
// gone.

#include <functional>
#include <map>
#include <vector>

#include "sim/check/history_kind.hpp"
#include "sim/check/vocabulary.hpp"
#include "sim/check/world.hpp"

namespace netsplit {

/// A shorter wait counts as latency.
inline constexpr Duration kShortestOutage = std::chrono::seconds{1};
/// One unlucky last request must not make a bad end.
inline constexpr Duration kShortestStall = std::chrono::seconds{5};

using OperationFilter = std::function<bool(const Operation&)>;

/// Sums the periods in which live clients waited or failed, and none succeeded. The value is in nanoseconds.
/// A normal pause of a client that is served is no such period.
/// The time before a client's first success counts only after the first fault.
/// `is_wanted` selects the operations. The offenders are the first operation of each period. O(n log n).
HistoryFinding find_outage(const HistoryView& view, const OperationFilter& is_wanted);
/// Whether the last such period lasted for kShortestStall, and no success followed it.
HistoryFinding find_stall(const HistoryView& view, const OperationFilter& is_wanted);

struct AbsentWrites {
  NodeId primary;
  std::vector<OperationId> writes;
};
/// Returns the acknowledged writes that the primary of their store lacks, without the discarded ones. Of
/// several primaries, the one that lacks the fewest counts. Without a primary, the best standby counts,
/// but only if all nodes of the store are up.
std::map<LayerId, AbsentWrites> absent_writes(const Operations& operations, const Vocabulary& vocabulary,
                                              const World& world);

}  // namespace netsplit
