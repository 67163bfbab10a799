#pragma once
// Packs many nodes into rows in a picture of known size, and keeps related nodes together.

#include <cstddef>
#include <vector>

#include "sim/net/layout.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

/// Places clusters of these sizes in one or more rows, with nodes as far apart as width x height allows.
/// Returns the points cluster by cluster, in the unit square. The caller scales them to that size.
std::vector<Point> packed_layout(const std::vector<std::size_t>& sizes, double width, double height);

/// Applies packed_layout() to the nodes of a run and returns points by NodeId. The clusters are the sides of
/// the first cut that partitions the network, subdivided by zone or group.
std::vector<Point> packed_places(const Blueprint& blueprint, double width, double height);

}  // namespace netsplit::gui
