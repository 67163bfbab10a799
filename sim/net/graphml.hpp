#pragma once
// Reads a graph that another program wrote, in GraphML (Brandes, Eiglsperger, Herman, Himsolt & Marshall,
// Graph Drawing 2001) or in GML (Himsolt, 1997). networkx, yEd, Gephi, igraph and the Internet Topology Zoo
// write both, Shadow reads GML.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/text.hpp"
#include "sim/net/topology_kind.hpp"

namespace netsplit {

/// Refused beyond these: a part is an element or an attribute, and in GML a key. 200 000 nodes with as many
/// edges and no values fit.
inline constexpr std::size_t kMostGraphmlBytes = std::size_t{64} << 20;
inline constexpr std::size_t kMostGraphmlParts = 1'000'000;
/// Elements within elements, lists within lists. Writers need about ten.
inline constexpr std::size_t kMostGraphmlDepth = 100;
/// An id, a label or a value, in bytes.
inline constexpr std::size_t kLongestGraphmlText = 200;

struct GraphmlNode {
  std::string id;
  /// The value of the key named "label", or else "name", or else what yEd draws; empty when it has none.
  std::string label;
  /// Where it stands in the file, from 1.
  std::uint32_t line = 0;
  /// What a machine there may send and receive, where the file says it of nodes, as Shadow's do.
  std::optional<std::string> sends;
  std::optional<std::string> receives;
};

struct GraphmlEdge {
  /// Nodes in the order of the file, from 0.
  NodeId from;
  NodeId to;
  /// Drawn from `from` to `to`. The other direction may be an edge of its own, with other values.
  bool directed = false;
  /// Values of the keys of these names, as written; else of keys that are sure to mean the same, with a unit
  /// of ours. Empty when it has none.
  std::optional<std::string> delay;
  std::optional<std::string> bandwidth;
  std::optional<std::string> loss;
  /// By how much the delay of a message is shorter or longer at most.
  std::optional<std::string> jitter;
  /// Where it stands in the file, from 1.
  std::uint32_t line = 0;
};

/// Values that look meant for a link, but not surely enough to be read: a `latency` without a unit.
struct GraphmlUnread {
  /// The key's name, and its first value that is not clear.
  std::string name;
  std::string value;
  /// What is unclear about it, and what to write instead. May be empty.
  UserText why;
  std::uint32_t line = 0;
};

struct GraphmlGraph {
  std::vector<GraphmlNode> nodes;
  /// As drawn: two nodes may have several. None leads from a node to itself.
  std::vector<GraphmlEdge> edges;
  std::vector<GraphmlUnread> unread;

  /// Who is linked to whom, whichever way: canonical, ascending, each pair once.
  std::vector<Edge> linked() const;
};

struct GraphmlError {
  UserText what;
  /// From 1; 0 when it concerns no line in particular.
  std::uint32_t line = 0;
};

using GraphmlOrError = std::expected<GraphmlGraph, GraphmlError>;

/// Reads one graph, in GraphML or in GML: nodes, edges and the values named above. Passes over other values
/// and what programs draw with. A node that holds a graph is a frame around that graph's nodes, and none
/// itself. Refuses what would have to be guessed (hyperedges, edges to unknown nodes or to frames, an id
/// given twice) and what is too large. O(text log nodes).
GraphmlOrError read_graphml(std::string_view text);

/// Looks at the size before it reads. The error does not repeat the path.
GraphmlOrError read_graphml_file(const std::filesystem::path& path);

}  // namespace netsplit
