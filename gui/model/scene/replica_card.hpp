#pragma once
// Draws the cards of the layout of replicas. They show only the role and the log; an opened card has the
// rest.

#include "gui/model/scene/card.hpp"

namespace netsplit::gui::scenes {

/// The height of the box selects the form: see replica_layout.hpp. Requires a run with badges.
Shapes replica_card_shapes(const Cast& cast, const Card& card, const Box& box, const CardState& state);

}  // namespace netsplit::gui::scenes
