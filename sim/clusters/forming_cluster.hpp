#pragma once
// The parts of a scenario in which the members of a live cluster come up.

#include "sim/base/time.hpp"
#include "sim/clusters/modelled_cluster.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::clusters {

struct FormingCluster {
  /// The groups are called "member", or "members-1", "members-2" and so on.
  Json nodes, timeline;
  /// All members are up by then.
  Duration formed{0};
};

/// The nodes are in the order of their addresses. Nodes with a known age come up from the oldest
/// to the youngest.
FormingCluster forming_cluster(const ModelledCluster& cluster, const Json& stack);

}  // namespace netsplit::clusters
