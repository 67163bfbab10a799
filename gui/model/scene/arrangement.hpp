#pragma once
// The one rule that places the cards of every scene. docs/developing/decisions/0016-scenes.md explains it.

#include <cstdint>
#include <vector>

#include "gui/model/scene/blocks.hpp"
#include "gui/model/scene/card.hpp"

namespace netsplit::gui::scenes {

/// By card: its side of a split, or kNone if it reaches several sides. Empty if nothing is split.
using Division = std::vector<std::uint32_t>;
/// All cuts of the moment count together.
Division division_at(const Moment& moment, const Cast& cast);

struct Room {
  /// In pixels.
  Point size;
  /// The scale at which letters have their usual size. A projector has a larger one.
  double zoom = 1;
  friend bool operator==(const Room&, const Room&) = default;
};

struct Arrangement {
  enum class Kind : std::uint8_t { flow, sides, ring, topology };
  Kind kind = Kind::flow;
  Form form = Form::card;
  /// Pixels for one unit of the scene.
  double scale = 1;
  /// The room, in units of the scene.
  Box whole{};
  Placed placed{};
  /// False if even the smallest form is too small to read.
  bool is_readable = true;
};

/// `head` units stay free at the top.
Arrangement arrange(const Cast& cast, const Division& division, const Room& room, double head);

}  // namespace netsplit::gui::scenes
