#pragma once
// Draws the named lines on which messages travel.

#include <set>
#include <utility>
#include <vector>

#include "gui/model/scene/stage.hpp"

namespace netsplit::gui::scenes {

/// `faulty` has the pairs of cards that have another line, the lower one first. Labels keep clear of `taken`.
Shapes call_shapes(const Cast& cast, const Stage& stage, const Moment& moment, bool has_walls,
                   const std::set<std::pair<std::size_t, std::size_t>>& faulty, std::vector<Box> taken);

}  // namespace netsplit::gui::scenes
