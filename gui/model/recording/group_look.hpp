#pragma once
// Chooses the colour and shape of nodes that consider themselves one group. The choice depends neither on the
// time nor on other groups.

#include <cstdint>

#include "sim/base/node_set.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

/// The nodes that are present from the start and report which nodes they consider group members or failed.
NodeSet believers_of(const Blueprint& blueprint);

/// Returns a look below kGroupLooks. The look is 0 only for the group of all believers. The two sides of a
/// cut get different looks. So do groups that each lack one node, if there are fewer than 48 of them.
/// Requires a non-empty group.
std::uint32_t look_of_group(const NodeSet& group, const NodeSet& believers);
/// The number of combinations of colour and shape.
inline constexpr std::uint32_t kGroupLooks = 64;

}  // namespace netsplit::gui
