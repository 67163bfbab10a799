#pragma once
// Makes a small picture that identifies a scenario, without running it. The picture shows the nodes in the
// map's layout, and the effect of the first split, or else of the first fault.

#include <cstdint>
#include <string>
#include <vector>

#include "gui/model/map/contour.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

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
    /// The node's side of the split, from 0. kNoFrontier if it is on no side.
    std::uint32_t side = kNoFrontier;
    /// The colour that its side gets in the run as a separate group. kNoFrontier without a side.
    std::uint32_t view = kNoFrontier;
    /// Nodes that run the same protocols share a kind. Kinds are numbered in file order.
    std::uint32_t kind = 0;
    Mark mark = Mark::none;
  };
  struct Way {
    enum class Kind : std::uint8_t { link, cut, troubled, overheard };
    Kind kind = Kind::link;
    Point from, to;
    /// The opposite direction is affected too.
    bool both_ways = true;
  };

  /// By NodeId. Empty: there is nothing to draw.
  std::vector<Node> nodes;
  std::vector<Way> ways;
  std::uint32_t sides = 0;
};

/// O(nodes), plus the cost of the layout.
Sketch sketch_of(const Blueprint& blueprint);

}  // namespace netsplit::gui
