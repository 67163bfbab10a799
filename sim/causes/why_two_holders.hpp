#pragma once
// Who held a thing that only one node may hold.

#include "sim/base/value.hpp"
#include "sim/causes/why.hpp"
#include "sim/check/evaluate.hpp"

namespace netsplit {

/// Where a claim read that two nodes hold one thing, as `token.held-twice`: those two. Else nobody.
NodeSet holders_of_one_thing(const Simulation& simulation, const Witness& witness);

/// The chain explains how one of the `holders` got a role that only one may have. Adds a chain for another
/// one.
void add_other_holder(const Simulation& simulation, const Story& story, const NodeSet& holders, SimTime until,
                      WhyChain& chain);

}  // namespace netsplit
