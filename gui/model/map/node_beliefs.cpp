#include "gui/model/map/node_beliefs.hpp"

#include <algorithm>

namespace netsplit::gui {

std::vector<bool> held_for_failed(const Moment& moment, NodeId selected) {
  const std::size_t n = moment.nodes.size();
  std::vector<bool> failed(n);
  const auto believes = [&](const NodeLook& look) {
    return look.status == NodeStatus::up && (!look.together.empty() || !look.failed.empty());
  };
  if (selected.index() < n && believes(moment.nodes[selected.index()])) {
    for (const NodeId node : moment.nodes[selected.index()].failed) failed[node.index()] = true;
    return failed;
  }
  std::vector<std::uint32_t> votes(n);
  std::uint32_t voters = 0;
  for (const NodeLook& look : moment.nodes) {
    if (!believes(look)) continue;
    ++voters;
    for (const NodeId node : look.failed) ++votes[node.index()];
  }
  for (std::size_t i = 0; i < n; ++i) {
    // A node does not vote on itself.
    const std::uint32_t others = voters - (believes(moment.nodes[i]) ? 1 : 0);
    failed[i] = 2 * votes[i] > others;
  }
  return failed;
}

bool are_equals(const Moment& moment) {
  return !moment.has_authorities && std::ranges::any_of(moment.state_badges, [](const StateBadge& badge) {
    return badge.digest.has_value();
  });
}

}  // namespace netsplit::gui
