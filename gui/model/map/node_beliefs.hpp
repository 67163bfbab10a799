#pragma once
// Summarises the beliefs of the nodes: which nodes they follow, and which they consider failed.

#include <cstdint>
#include <vector>

#include "gui/model/recording/moment.hpp"

namespace netsplit::gui {

/// By node: whether the selected node considers it failed. If no node with beliefs is selected, it takes more
/// than half of the other nodes that are up and have beliefs.
std::vector<bool> held_for_failed(const Moment& moment, NodeId selected);

enum class Lead : std::uint8_t {
  none,
  followed,  ///< another node considers it the leader, but it does not
  itself,    ///< it considers itself the leader
};
/// By node: whether it leads. Uses `acts_alone` if a protocol declares it, otherwise each node's leader.
std::vector<Lead> leads(const Moment& moment);

/// Whether the nodes are replicas that need no leader. A lesson then draws no crown for the leader of a lower
/// layer.
bool are_equals(const Moment& moment);

}  // namespace netsplit::gui
