#pragma once
// Chooses the members that a fault hits: once with the oldest member, and at least once without it.

#include <array>
#include <string>
#include <vector>

#include "sim/clusters/advice/catalogue.hpp"
#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::advice {

/// Nodes are numbered: the members, the newcomers of a rollout, and the lease service.
struct Placement {
  /// "oldest", "other", "other2", "later-oldest". Empty if all members are alike.
  std::string name;
  /// The chance that the fault hits such members.
  double share = 0;
  /// The member that founds the cluster.
  NodeId oldest;
  /// By kNodePlaceholders.
  std::array<NodeSet, std::size(kNodePlaceholders)> sets{};
  /// By Subject::placeholders, as node sets of the scenario.
  std::vector<std::string> texts{};
  /// The arbiter that first leads their store. May be empty.
  std::string store_leader{};
};

/// Empty if the fault cannot happen in this cluster.
std::vector<Placement> placements_of(const CatalogueEntry& entry, const Cluster& cluster);

}  // namespace netsplit::advice
