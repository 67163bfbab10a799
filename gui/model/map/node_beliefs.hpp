#pragma once
// Summarises the beliefs of the nodes: which nodes they follow, and which they consider failed.

#include <cstdint>
#include <vector>

#include "gui/model/recording/moment.hpp"

namespace netsplit::gui {

/// By node: whether the selected node considers it failed. If no node with beliefs is selected, it takes more
/// than half of the other nodes that are up and have beliefs.
std::vector<bool> held_for_failed(const Moment& moment, NodeId selected);

/// Whether the nodes are replicas that need no leader. A lesson then draws no crown for the leader of a lower
/// layer.
bool are_equals(const Moment& moment);

}  // namespace netsplit::gui
