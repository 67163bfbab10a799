#pragma once
// Makes a small picture that identifies a scenario, without running it. The picture shows the nodes in
// tiers by their roles, and the effect of the first split, or else of the first fault.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/net/layout.hpp"
#include "sim/node/appearance.hpp"
#include "sim/pictures/colours.hpp"
#include "sim/pictures/icons.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

inline constexpr std::uint32_t kOnNoSide = 0xffffffffU;

struct Sketch {
  enum class Mark : std::uint8_t {
    none,
    down,
    paused,
    slow,
    clock,   ///< its clock is wrong
    moves,   ///< to another address
    told,    ///< it gets a new setting or a command
    absent,  ///< it has not joined yet, or it leaves
    intrudes,
  };
  struct Node {
    std::string name;
    /// In [0, 1] x [0, 1].
    Point at;
    /// The node's side of the split, from 0. kOnNoSide if it is on no side.
    std::uint32_t side = kOnNoSide;
    NodeRole role = NodeRole::member;
    Mark mark = Mark::none;
  };
  struct Way {
    enum class Kind : std::uint8_t { link, cut, troubled, overheard, call };
    Kind kind = Kind::link;
    Point from, to;
    /// The opposite direction is affected too.
    bool both_ways = true;
  };

  /// By NodeId. Empty: there is nothing to draw.
  std::vector<Node> nodes;
  std::vector<Way> ways;
  std::uint32_t sides = 0;
  /// The x of each line between two sides.
  std::vector<double> walls{};
};

/// O(nodes), plus the cost of the layout.
Sketch sketch_of(const Blueprint& blueprint);

/// The look of a node, for the window and for pages. A tile in Paint::surface is round and has an outline.
struct SketchTile {
  Icon icon = Icon::member;
  Paint paint = Paint::accent;
};
SketchTile sketch_tile(const Sketch::Node& node);

}  // namespace netsplit::gui
