#pragma once
// A small picture of a scenario, made without running it: its nodes as the map lays them out, and what its
// first split or else its first fault does to them. So one tells scenarios apart at a glance.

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
    told,    ///< it is set otherwise, or told to do something
    absent,  ///< not there yet, or on its way out
    intrudes,
  };
  struct Node {
    std::string name;
    /// In [0, 1] x [0, 1].
    Point at;
    /// Of the split, from 0; kNoFrontier: it stands on none.
    std::uint32_t side = kNoFrontier;
    /// The colour that its side has in the run, once it believes to be a group; kNoFrontier without a side.
    std::uint32_t view = kNoFrontier;
    /// The same for nodes that run the same protocols, in the order of the file.
    std::uint32_t kind = 0;
    Mark mark = Mark::none;
  };
  struct Way {
    enum class Kind : std::uint8_t { link, cut, troubled, overheard };
    Kind kind = Kind::link;
    Point from, to;
    /// Nothing gets back either.
    bool both_ways = true;
  };

  /// By NodeId. Empty: there is nothing to draw.
  std::vector<Node> nodes;
  std::vector<Way> ways;
  std::uint32_t sides = 0;
};

/// O(nodes) beside the layout.
Sketch sketch_of(const Blueprint& blueprint);

}  // namespace netsplit::gui
