#pragma once
// Nested rows, columns, rings and frames of cards. A block has a least size, and spreads out if it gets more
// room. Its cards never overlap.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

/// Positions among the cards of a cast.
using Cards = std::vector<std::size_t>;

struct Frame {
  /// `replicas` has no title. A `group` has the tiles outside of zones.
  enum class Kind : std::uint8_t { zone, machine, side, group, replicas };
  Kind kind = Kind::side;
  std::string name{};
  Cards cards{};
  /// The room that it takes.
  Box box{};

  bool has_title() const { return kind < Kind::replicas; }
  Box title_row() const { return {box.x + 10, box.y + 5, box.width - 20, 22}; }
  /// The part of that row that has the icon and the name.
  Box title() const;
};

struct Placed {
  /// By card.
  std::vector<Box> cards;
  /// Outer ones first.
  std::vector<Frame> frames{};
  std::vector<Path> walls{};
};

enum class Direction : std::uint8_t { across, down };
inline Direction turned(Direction d) { return d == Direction::across ? Direction::down : Direction::across; }

struct Gap {
  double least = 0, most = 0;
};

class Block {
 public:
  Block() = default;
  static Block card(std::size_t number, Point size);
  /// A line across the stack that it is in.
  static Block wall();
  /// Leaves out empty blocks.
  static Block stack(Direction direction, std::vector<Block> blocks, Gap gap);
  /// Keeps the proportions of `spots`, which are the middles of the blocks.
  static Block figure(std::vector<Block> blocks, Path spots, double gap);
  static Block framed(Block block, Frame frame);

  Point size() const { return least_; }
  bool is_empty() const { return least_.x == 0 && least_.y == 0; }
  /// Gives it a fixed extent in one direction, so that the cells of several rows align.
  void fix_extent(Direction direction, double extent);
  /// Centres it in `room`, which must have at least its size.
  void place(const Box& room, Placed& placed) const;

 private:
  enum class Kind : std::uint8_t { stack, card, wall, figure, frame };
  void place_stack(const Box& box, Placed& placed) const;
  void place_figure(const Box& box, Placed& placed) const;

  Kind kind_ = Kind::stack;
  Point least_, most_;
  std::vector<Block> blocks_;
  std::size_t card_ = 0;
  Direction direction_ = Direction::across;
  Gap gap_;
  /// In the unit square.
  Path spots_;
  /// The size of a figure's largest block.
  Point cell_;
  Frame frame_;
};

}  // namespace netsplit::gui::scenes
