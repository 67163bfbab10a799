#pragma once
// Draws what lies between the cards: calls, connections, ties between processes, and faulty links.

#include "gui/model/scene/stage.hpp"

namespace netsplit::gui::scenes {

/// If `has_walls` is true, the stage's walls stand for the cuts between its sides.
Shapes link_shapes(const Cast& cast, const Stage& stage, const Moment& moment, bool has_walls);

}  // namespace netsplit::gui::scenes
