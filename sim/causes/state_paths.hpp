#pragma once
// The paths behind a flag, a set or a word. They go on where its chain of marks ends.

#include <cstddef>
#include <functional>
#include <vector>

#include "sim/causes/walk/groups.hpp"
#include "sim/causes/why.hpp"

namespace netsplit::causes {

/// All nodes that the claim read, and those of which it is not true.
NodeSet concerned_in(const Witness& witness);
/// Calls `each` with the fields that the claim reads, and the nodes at which it reads them.
void for_each_field(const Claim& claim, const std::function<void(FieldRef, NodeRange)>& each);
/// The layers whose fields the claim reads.
std::vector<LayerId> layers_of(const Claim& claim);

/// If a silence began the state of `chain`, and a later fault keeps that silence until `until`, returns a
/// chain that leads to the later fault. Otherwise returns `chain`.
WhyChain why_kept(WhyChain chain, const Simulation& simulation, const Story& story, SimTime until);

/// Follows a message that was late, an event without a mark, or a wait that keeps the state. It may add to
/// `chain`, or clear it if a path says more. Requires a witness.
Groups paths_of_state(const Simulation& simulation, const Story& story, Walker& walker,
                      std::size_t expectation, WhyChain& chain);

}  // namespace netsplit::causes
