#pragma once
// Puts the servers and the arbiters of a database on machines.

#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::advice {

/// Fills Cluster::machines and Cluster::arbiters. Requires the zones. Throws BadInput.
void place_on_machines(const ClusterRequest& request, Cluster& cluster);

/// The machines with servers, and their zones: the first machine of each zone, then the second, and so on.
std::vector<std::pair<std::string, NodeSet>> machines_by_turns(const Cluster& cluster);
/// Deals so many arbiters out to the zones in turn.
std::vector<std::string> arbiter_zones_for(const Cluster& cluster, std::size_t arbiters);
/// The number of arbiters, if neither a flag nor a file gives it.
std::size_t usual_arbiters(const std::string& system, std::size_t machines_with_servers);

/// Whether the request's zones can take its hosts in order, without dividing one.
bool zones_take_whole_hosts(const ClusterRequest& request);

}  // namespace netsplit::advice
