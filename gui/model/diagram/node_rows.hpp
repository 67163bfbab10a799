#pragma once
// Positions the rows of a diagram: the order of the nodes and the y coordinate of each.

#include <cstdint>
#include <vector>

#include "gui/model/recording/moment.hpp"
#include "sim/base/ids.hpp"

namespace netsplit::gui {

/// Groups the nodes into sides whose members reach each other in both directions. Sides are ordered by their
/// first node. Nodes within a side are in file order.
std::vector<NodeId> order_by_side(const Moment& moment);
/// Returns the nodes in file order.
std::vector<NodeId> order_of_file(std::uint32_t nodes);

struct NodeRows {
  /// From the top.
  std::vector<NodeId> order;
  /// By node: its place in `order`.
  std::vector<std::uint32_t> place;
  /// The upper edge of the first row and the height of each row, in pixels. In a scrolled picture, `top` is
  /// above the visible area.
  double top = 0, height = 1;

  NodeRows() = default;
  NodeRows(std::vector<NodeId> order, double top, double height);
  /// The middle of the node's row.
  double y(NodeId node) const { return top + (place[node.index()] + 0.5) * height; }
  /// The node whose row contains `y`. kNobody above the first row and below the last.
  NodeId at(double y) const;
  double bottom() const { return top + height * static_cast<double>(order.size()); }
};

}  // namespace netsplit::gui
