#pragma once
// Places and draws the nodes of a scene that has no room for cards.

#include "gui/model/scene/arrangement.hpp"

namespace netsplit::gui::scenes {

/// A narrower tile has no bar. It fills up instead.
inline constexpr double kLeastTileWithBar = 90;

/// The largest tiles that fit: a frame for each zone and role of a side, or the places of a topology.
Arrangement arrange_tiles(const Cast& cast, const Division& division, const Room& room, double head);

void draw_tile(const Cast& cast, const Card& card, const Box& box, const CardState& state, Shapes& shapes);

/// The most frequent state in a frame, with its count: "10 up".
UserText usual_state(const Frame& frame, const Cast& cast, const Moment& moment);

}  // namespace netsplit::gui::scenes
