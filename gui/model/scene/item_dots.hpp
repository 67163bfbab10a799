#pragma once
// Measures and draws the items of a node, such as its keys, as dots below their numbers.

#include <cstdint>

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

/// The colour of the items that a node had first.
Paint owner_colour(NodeId node);

Point items_size(const ItemsLook& items, bool is_large);
/// The dots grow with the room. Without `has_owners`, all items that stay have one colour.
void draw_items(const ItemsLook& items, Box room, bool has_owners, Shapes& shapes);

}  // namespace netsplit::gui::scenes
