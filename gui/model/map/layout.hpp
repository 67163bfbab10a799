#pragma once
// The places of nodes in thumbnails and topologies, in a square of side 1: around a circle, together
// with those of their zone or group, or near those to which they are linked.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/node_set.hpp"
#include "sim/net/layout.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

enum class MapLayout : std::uint8_t { circle, clusters, links };

/// Nodes that stand together, and what they are called.
struct MapCluster {
  std::string name;
  NodeSet nodes;
};

/// By zone when groups stand in several; else by group.
std::vector<MapCluster> clusters_of(const Scenario& scenario);

/// The links that there are; null if every two nodes are linked.
const Topology* topology_of(const Blueprint& blueprint);

/// Links with a topology, and clusters above 12 nodes or with several zones.
MapLayout usual_layout(const Blueprint& blueprint);

/// The sides of the first cut of the timeline that parts the network; none if none does. Lines that fail
/// between a few nodes part nothing.
std::vector<NodeSet> parting_sides(const Blueprint& blueprint);
/// Who stands beside whom around a circle: those sides, then all others.
std::vector<NodeSet> circle_parts(const Blueprint& blueprint);

/// By NodeId; all in [0, 1] x [0, 1].
std::vector<Point> lay_out(MapLayout layout, const Blueprint& blueprint);

/// Parts of these sizes around a circle from the top, clockwise, with room between them; more than 60 nodes
/// in rows. Points part by part.
std::vector<Point> circle_layout(const std::vector<std::size_t>& parts);
/// Clusters of these sizes in rows, larger ones with more room: members in a circle, more than 12 in rows.
/// Points cluster by cluster.
std::vector<Point> cluster_layout(const std::vector<std::size_t>& sizes);
/// Pushes points apart until they are `least` from each other, with the square stretched to width x height,
/// or it has tried long enough; they stay in the square.
void keep_apart(std::vector<Point>& points, double least, double width = 1, double height = 1);
/// The distance of the two nearest points when the square is stretched to width x height; its larger side for
/// fewer than two. O(n log n) for points that are spread out.
double least_distance(const std::vector<Point>& points, double width = 1, double height = 1);

}  // namespace netsplit::gui
