#pragma once
// Selects the lines of a badge that a card of some form shows.

#include <vector>

#include "gui/model/scene/card.hpp"

namespace netsplit::gui::scenes {

inline constexpr Text kCardSees{"sees", "ve"};

/// The lines have the scenario's display names.
std::vector<BadgeLine> card_lines(const Cast& cast, const Card& card, Form form, const CardState& state);
/// Removes and returns the logs, if they are too many for a row each.
std::vector<BadgeLine> take_columns(std::vector<BadgeLine>& lines);

}  // namespace netsplit::gui::scenes
