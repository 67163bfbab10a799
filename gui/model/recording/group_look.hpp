#pragma once
// The colour and shape of those who believe to be one group: the same at any moment, whoever else there is.

#include <cstdint>

#include "sim/base/node_set.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

/// Nodes that tell whom they hold for their group, or for failed, and are there from the start.
NodeSet believers_of(const Blueprint& blueprint);

/// Requires a group that is not empty. 0 for a group of all believers, never for any other. The two sides of
/// a cut never have the same one, nor do groups that lack one node each while there are fewer than 48 of
/// them; below kGroupLooks.
std::uint32_t look_of_group(const NodeSet& group, const NodeSet& believers);
/// Colours and shapes together.
inline constexpr std::uint32_t kGroupLooks = 64;

}  // namespace netsplit::gui
