#pragma once
// Finds the separate systems of a scenario, such as a database and a cache.

#include <cstddef>
#include <vector>

#include "sim/check/history_kind.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {

/// Sets StackEntry::instance, and Group::system where the parameters imply it. Requires stacks that are read.
/// O(layers log layers), and O(groups²) with several systems.
void find_systems(Scenario& scenario);

/// For each group, the first group that it is connected with: through targets, peers or a host.
std::vector<std::size_t> connected_groups(const Scenario& scenario);

/// The same for the groups whose operations affect each other in a history of that kind.
std::vector<std::size_t> groups_sharing_history(const Scenario& scenario, const HistoryKind& kind);

}  // namespace netsplit
