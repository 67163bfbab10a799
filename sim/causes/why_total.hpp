#pragma once
// Explains a failed expectation that no single event decided, such as a total or a statistic.

#include <vector>

#include "sim/causes/why.hpp"

namespace netsplit {

/// If the claim counted requests that failed or got no answer, returns when the last of them ended, rounded
/// down to a column of the report's picture. Otherwise returns kForever.
SimTime last_failure(const Simulation& simulation, const Story& story, const Witness& witness);

/// If the claim read the latency of one request, as `max` and percentiles do, explains that request by the
/// message that took most of its time. Empty if no fault delayed that message.
WhyChain why_slow(const Simulation& simulation, const Story& story, const Witness& witness,
                  const std::vector<FaultId>* to_blame);

/// Explains the last mark of `nodes` up to `until` that a fault caused. Without nodes, the marks of all nodes
/// count. Prefers the layer nearest below one in `read`. If no fault is to blame, only marks after `since`
/// count. `to_blame`: as for why_expectation.
WhyChain what_happened(const Simulation& simulation, const Story& story, const NodeSet& nodes, SimTime since,
                       SimTime until, const std::vector<LayerId>& read, const std::vector<FaultId>* to_blame);

}  // namespace netsplit
