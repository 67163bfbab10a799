#pragma once
// Measures and draws one line of a badge, in the body of a card.

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

Point size_of(const BadgeLine& line, bool is_large = false);
/// `ink` is the colour of ordinary values.
void draw_badge_line(const BadgeLine& line, Box room, Paint ink, Shapes& shapes, bool is_large = false);

}  // namespace netsplit::gui::scenes
