#pragma once
// The one rule that places the cards of every scene. docs/developing/decisions/README.md explains it.

#include <cstdint>
#include <vector>

#include "gui/model/scene/blocks.hpp"
#include "gui/model/scene/card.hpp"

namespace netsplit::gui::scenes {

/// More cards become tiles.
inline constexpr std::size_t kMostCards = 40;

struct Room {
  /// In pixels.
  Point size;
  /// The scale at which letters have their usual size. A projector has a larger one.
  double zoom = 1;
  friend bool operator==(const Room&, const Room&) = default;
};

struct Arrangement {
  enum class Kind : std::uint8_t { flow, sides, ring, topology, grids };
  Kind kind = Kind::flow;
  Form form = Form::card;
  /// Pixels for one unit of the scene.
  double scale = 1;
  /// The room, in units of the scene.
  Box whole{};
  Placed placed{};
  /// The cards with logs stand in one column.
  bool has_log_column = false;
};

/// `head` units stay free at the top.
Arrangement arrange(const Cast& cast, const Division& division, const Room& room, double head);

}  // namespace netsplit::gui::scenes
