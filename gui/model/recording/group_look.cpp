#include "gui/model/recording/group_look.hpp"

#include <algorithm>

namespace netsplit::gui {

NodeSet believers_of(const Blueprint& blueprint) {
  const auto tells = [&](const GroupWiring& group) {
    for (std::uint16_t h = 0; h < group.height; ++h)
      for (const ObservationInfo& seen : blueprint.protocols[group.bottom.index() + h]->observations)
        if (seen.belief == Belief::together || seen.belief == Belief::failed) return true;
    return false;
  };
  NodeSet all;
  for (std::size_t g = 0; g < blueprint.scenario.groups.size(); ++g) {
    const Group& group = blueprint.scenario.groups[g];
    if (!group.absent && tells(blueprint.wiring->groups[g])) all = set_union(all, nodes_of({group.nodes()}));
  }
  return all;
}

std::uint32_t look_of_group(const NodeSet& group, const NodeSet& believers) {
  const NodeSet missing = set_difference(believers, group);
  if (missing.empty()) return 0;
  const auto place = [&](NodeId node) {
    return static_cast<std::uint32_t>(std::lower_bound(believers.begin(), believers.end(), node) -
                                      believers.begin());
  };
  // A side of a cut has the first node, or begins where the other one ends.
  std::uint32_t number = 0;
  if (missing.front() == believers.front()) number = place(group.front());
  else if (place(missing.front()) + missing.size() != believers.size()) number = place(missing.back()) + 1;
  // Blue is everybody's, and grey looks like nobody's.
  constexpr std::uint32_t kColours = 8, kOwnColours = 6;
  return (1 + number % kOwnColours + kColours * (number / kOwnColours)) % kGroupLooks;
}

}  // namespace netsplit::gui
