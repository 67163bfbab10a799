#pragma once
// Places for many nodes in a picture whose size is known: in rows, those that belong together beside each
// other.

#include <cstddef>
#include <vector>

#include "sim/net/layout.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

/// Clusters of these sizes beside each other, in one row of them or in several: as far apart as width x
/// height allows. Points cluster by cluster, in the unit square that is stretched to that size.
std::vector<Point> packed_layout(const std::vector<std::size_t>& sizes, double width, double height);

/// The same for the nodes of a run, by NodeId: clusters are the sides of its first cut that parts the
/// network, and in them its zones or groups.
std::vector<Point> packed_places(const Blueprint& blueprint, double width, double height);

}  // namespace netsplit::gui
