#pragma once
// Places nodes and their badges in a grid, with letters as large as the picture allows. Pages have the same
// grid in gui/page/assets/badge_grid.js.

#include <optional>
#include <vector>

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/node_set.hpp"
#include "sim/net/layout.hpp"

namespace netsplit::gui {

/// Sizes in units of BadgeLayout::letters.
namespace badge_size {
inline constexpr double line = 1.5, margin = 0.4, radius = 1.3, tie = 0.6, thin_bar = 0.7;
}

enum class BadgeSide : std::uint8_t { right, left, below };

/// How much of each badge is drawn. Main values (main_lines()) have their labels, and a thin bar.
enum class BadgeForm : std::uint8_t { whole, two_values, one_value, bar };

/// From the longest to the shortest.
inline constexpr BadgeForm kBadgeForms[] = {BadgeForm::whole, BadgeForm::two_values, BadgeForm::one_value,
                                            BadgeForm::bar};

/// The number of main values. 0 for the other forms.
constexpr std::size_t main_values(BadgeForm form) {
  return form == BadgeForm::two_values ? 2 : form == BadgeForm::one_value ? 1 : 0;
}

struct BadgeLayout {
  /// The height of a value's letters, in pixels.
  double letters = 0;
  /// In pixels.
  double radius = 0;
  BadgeForm form = BadgeForm::whole;
  struct Place {
    /// The middle of the node, in pixels.
    Point at{0, 0};
    BadgeSide side = BadgeSide::right;
    /// From the middle of the node to its badge, in pixels.
    double apart = 0;
  };
  /// By NodeId.
  std::vector<Place> places{};
};

/// The width and the height of a badge, in units of BadgeLayout::letters. 0 if it is not drawn.
Point badge_extent(const BadgeShape& shape, BadgeForm form);

/// The nodes of groups that neither send nor receive a message in the whole run. Empty until the run is
/// recorded, and if all groups are idle. O(messages).
NodeSet idle_nodes(const Recording& recording);

/// Divides the nodes into bands that are drawn together: the sides of the first cut, or else the groups.
/// Within a side, nodes with badges are nearest to the cut. An empty band leaves space for the cut. Without a
/// cut, idle nodes come last.
std::vector<NodeSet> badge_bands(const Blueprint& blueprint, const std::vector<BadgeShape>& shapes,
                                 const NodeSet& idle);

/// All sizes are in pixels.
struct BadgeLimits {
  Point picture;
  double least_letters = 0, most_letters = 0;
  double least_radius = 0;
  /// The height of a node's name, and its width by NodeId. Empty if names are drawn inside their nodes.
  double name_height = 0;
  std::vector<double> name_widths{};
  /// Puts the nodes on an ellipse instead of a grid, so that no line between two of them meets a third.
  bool is_ring = false;
};

/// Returns nothing if the form does not fit. If more than 12 nodes have a badge, only BadgeForm::bar can fit.
/// `shapes` is indexed by NodeId. O(n²).
std::optional<BadgeLayout> lay_out_badges(BadgeForm form, const std::vector<NodeSet>& bands,
                                          const std::vector<BadgeShape>& shapes, const BadgeLimits& limits);

}  // namespace netsplit::gui
