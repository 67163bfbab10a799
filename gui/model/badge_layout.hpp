#pragma once
// Places nodes and their badges in a grid, with letters as large as the picture allows. Pages have a simpler
// version in replay/badges.js.

#include <optional>
#include <vector>

#include "gui/model/state_badge.hpp"
#include "sim/base/node_set.hpp"
#include "sim/net/layout.hpp"

namespace netsplit::gui {

/// Sizes in units of BadgeLayout::letters.
namespace badge_size {
inline constexpr double line = 1.5, margin = 0.4, radius = 1.3, tie = 0.6;
}

struct BadgeLayout {
  /// The height of a value's letters, in pixels.
  double letters = 0;
  /// Pixels: the radius of a node, and the distance from its middle to its badge.
  double radius = 0, apart = 0;
  /// Only bars are drawn, without their other lines.
  bool is_short = false;
  /// Badges hang below their nodes. Otherwise they are at the right.
  bool is_below = false;
  /// By NodeId: the middle of each node, in pixels.
  std::vector<Point> places{};
};

/// The width and the height of a badge, in units of BadgeLayout::letters. 0 if it is not drawn.
Point badge_extent(const BadgeShape& shape, bool is_short);

/// The nodes that stand together: the sides of the first cut, or else the groups.
std::vector<NodeSet> badge_bands(const Blueprint& blueprint);

/// All sizes are in pixels.
struct BadgeLimits {
  Point picture;
  double least_letters = 0, most_letters = 0;
  double least_radius = 0;
  /// The width and the height of the longest name of a node.
  Point name{0, 0};
};

/// Tries whole badges, and then bars alone. Returns nothing if neither fits. `shapes` are by NodeId. O(n²).
std::optional<BadgeLayout> lay_out_badges(const std::vector<NodeSet>& bands,
                                          const std::vector<BadgeShape>& shapes, const BadgeLimits& limits);

}  // namespace netsplit::gui
