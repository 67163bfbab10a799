#pragma once
// Measures what only the state of nodes and requests at the end of a run shows: the writes that a store no
// longer has, and the totals that protocols compute then.

#include <map>
#include <vector>

#include "sim/check/operations.hpp"
#include "sim/check/vocabulary.hpp"
#include "sim/check/world.hpp"

namespace netsplit {

/// Whether it is a store that does not report what it has, so that no run can tell whether writes are
/// missing.
bool hides_writes(const ProtocolInfo& protocol);

/// Returns each acknowledged write whose store has neither its value nor that of a write that may be later. A
/// node that is down counts with what is on its disk. O(n log n) in the writes and values.
std::vector<OperationId> unheld_writes(const Operations& operations, const Vocabulary& vocabulary,
                                       const World& world);

/// Returns a discard of each write that only lost disks had. Later writes would hide that loss at the end.
/// O(nodes of stores), and the cost of unheld_writes() if one of them is down without its disk.
std::vector<OperationRecord> erased_writes(const Operations& operations, const Vocabulary& vocabulary,
                                           const World& world, SimTime now);

/// A request that is still open at the end counts as failed if its client has waited so long. O(operations).
Duration longest_fair_wait(const Operations& operations);

/// The values of the totals with Total::at_end, by slot. The layers of one system share their slots.
std::map<std::size_t, std::int64_t> totals_at_end(const Vocabulary& vocabulary, const World& world,
                                                  SimTime end);

}  // namespace netsplit
