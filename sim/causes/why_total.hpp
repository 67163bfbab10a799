#pragma once
// Functions of version 0.1.0 for users of the library. New code calls causes::analyse().

#include <vector>

#include "sim/causes/why.hpp"

namespace netsplit {

/// The end of the last operation that failed or got no answer up to the witness. kForever if there is none.
SimTime last_failure(const Simulation& simulation, const Story& story, const Witness& witness);

/// Explains the expectation that has this witness.
WhyChain why_slow(const Simulation& simulation, const Story& story, const Witness& witness,
                  const std::vector<FaultId>* to_blame);

/// Explains the last mark of `nodes` up to `until`, if it is not before `since`. Without nodes, it explains
/// the last mark that a fault caused.
WhyChain what_happened(const Simulation& simulation, const Story& story, const NodeSet& nodes, SimTime since,
                       SimTime until, const std::vector<LayerId>& read, const std::vector<FaultId>* to_blame);

}  // namespace netsplit
