#pragma once
// Measures and draws one line of a badge, in the body of a card.

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/recording/log_table.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

Point size_of(const BadgeLine& line);
/// `ink` is the colour of ordinary values.
void draw_badge_line(const BadgeLine& line, Box room, Paint ink, Shapes& shapes);

double log_width(const LogTable& logs);
/// A cell for each column. Low cells have only their term.
void draw_log(const LogTable& logs, NodeId node, Box room, Shapes& shapes);

}  // namespace netsplit::gui::scenes
