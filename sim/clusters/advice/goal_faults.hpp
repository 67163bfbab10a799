#pragma once
// The faults that follow from the user's goal, and from the roles of the members.

#include "sim/clusters/advice/catalogue.hpp"
#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::advice {

/// The longest pause, the longest cut, and the loss of the expendable roles, as far as the user has named
/// them.
std::vector<CatalogueEntry> goal_faults(const Cluster& cluster);

/// Adds the loss of each role that has half of the members or more. Sets the rate of pauses beyond the user's
/// longest one to 0.
void fit_shipped_faults(const Cluster& cluster, Catalogue& catalogue);

/// Up to three roles that have no member in common with the expendable roles, or with a large one.
std::vector<std::string> lasting_roles(const Cluster& cluster);

/// The cuts of each role, host and /24 network from the other members: "role-core", "host-db1",
/// "subnet-10-0-1". Each side has clients.
std::vector<CatalogueEntry> group_cuts(const Cluster& cluster);

}  // namespace netsplit::advice
