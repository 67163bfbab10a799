#pragma once
// Finds the messages that a scene shows, the calls between its cards, and the tiers that follow from them.

#include "gui/model/scene/cast.hpp"

namespace netsplit::gui::scenes {

/// Requires the cards of the cast. O(flights).
void add_calls_and_tiers(const Recording& recording, Cast& cast);

}  // namespace netsplit::gui::scenes
