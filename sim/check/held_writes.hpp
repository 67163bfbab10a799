#pragma once
// Finds the acknowledged writes that a store without a primary no longer has.
// A store declares what its nodes have with held_values.

#include <vector>

#include "sim/check/operations.hpp"
#include "sim/check/vocabulary.hpp"
#include "sim/check/world.hpp"

namespace netsplit {

/// Returns each acknowledged write whose store has neither its value nor that of a write that may be later. A
/// node that is down counts with what it had, unless its disk is lost. O(n log n) in the writes and values.
std::vector<OperationId> unheld_writes(const Operations& operations, const Vocabulary& vocabulary,
                                       const World& world);

}  // namespace netsplit
