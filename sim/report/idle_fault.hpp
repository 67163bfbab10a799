#pragma once
// The reasons why a run tested less than its file says: a fault had no effect, or nothing was measured.
// Each reason follows from recorded facts and declarations.

#include <cstddef>

#include "sim/base/ids.hpp"
#include "sim/base/text.hpp"

namespace netsplit {

class Simulation;

/// Returns a clause such as "no connection was open between those nodes". It is empty if the fault had an
/// effect, if its probability ruled it out, or if the records do not determine the reason. O(faults + nodes).
UserText idle_reason(FaultId fault, const Simulation& simulation);

/// Returns a clause such as "no request succeeded after 30 s", for the first statistic of the expectation
/// that has no value at the end of the run. Empty if there is none. O(operations).
UserText unmeasured_reason(std::size_t expectation, const Simulation& simulation);

/// Returns "SENTENCE, because REASON", or the sentence alone if the reason is empty.
UserText with_because(const UserText& sentence, const UserText& reason);

}  // namespace netsplit
