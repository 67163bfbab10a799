#pragma once
// Turns the items, tallies and vectors that protocols declare into the lines of badges.

#include <vector>

#include "gui/model/badges/badge_parts.hpp"

namespace netsplit::gui {

inline constexpr Text kOfNeeded{"{0} of {1} needed", "{0}; hacen falta {1}"};

/// `read` has the layers of each node, from the bottom up. O(nodes²) for vectors.
void add_counted_parts(const std::vector<std::vector<LayerBadge>>& read, const Simulation& simulation,
                       std::vector<StateBadge>& badges);

}  // namespace netsplit::gui
