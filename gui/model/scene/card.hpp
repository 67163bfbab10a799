#pragma once
// Measures and draws the card of a node: its icon, name and titles, its view, its badge and its parts.

#include <cstdint>
#include <vector>

#include "gui/model/scene/cast.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

/// The largest first. Up to `compact`, a card has its whole badge. A `token` has only a name and a bar.
/// tiles.hpp measures and draws a `tile`.
enum class Form : std::uint8_t { with_curve, card, compact, two_values, one_value, token, tile };

/// By card: a size that fits all samples. The cards of a group have the same size.
std::vector<Point> card_sizes(const Cast& cast, Form form);

/// The state that the cards show.
struct CardState {
  const Moment& moment;
  /// By node: the colour of its side.
  std::vector<Paint> colours;
  /// Only changes since this moment are marked. If it is null, the moment's lasting marks show.
  const Moment* earlier = nullptr;
};

/// A fault of one node.
struct Condition {
  UserText words;
  Icon icon;
  Paint ink, ground;
};

std::optional<Condition> condition_of(NodeId node, const Moment& moment, const Cast& cast);
Pill title_pill(const NodeTitle& title, bool has_word);

/// The size that one moment needs.
Point card_size(const Cast& cast, const Card& card, Form form, const CardState& state);
Shapes card_shapes(const Cast& cast, const Card& card, const Box& box, Form form, const CardState& state);

/// The row of a process or an actor, as wide as its card. The whole card if it has no such row.
Box part_row(const Card& card, const Box& box, Form form, const std::string& part);

/// Whether the cards show a dot for each node in their view.
bool has_view_dots(const Cast& cast, Form form);
/// Three digits, or whole seconds from 100 s on.
UserText short_time(SimTime t);
Icon role_icon(NodeRole role);

}  // namespace netsplit::gui::scenes
