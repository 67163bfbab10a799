#pragma once
// The state of a run at the playhead, as panes need it: every node's condition and beliefs, what the network
// does, and one node or two in every detail. Plain values: they stay when the simulation goes on.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/recording/log_table.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/time.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/inspect.hpp"

namespace netsplit::gui {

inline constexpr std::uint32_t kNoView = 0xffffffffU;

/// A duty that a node has now.
struct NodeTitle {
  UserText word;
  /// Two nodes with it are an error.
  bool is_unique = false;
  LayerId layer = kNoLayer;
};

/// A node from outside.
struct NodeLook {
  NodeStatus status = NodeStatus::up;
  bool is_paused = false;
  std::uint32_t incarnation = 0;
  std::size_t parked = 0;
  /// Its own group, as it sees it, itself among them; empty while it is not up, or if nothing of it tells.
  NodeSet together;
  /// Whom it holds for failed.
  NodeSet failed;
  /// The members of its group that it suspects.
  NodeSet doubted;
  /// The nodes that it watches for failures; nothing if it watches everybody.
  std::optional<NodeSet> watched;
  /// Whom it follows: kNobody if nobody, or if nothing of it tells.
  NodeId leader = kNobody;
  /// Equal for nodes whose groups are the same set: its colour and shape, in the window and on pages
  /// (group_look.hpp), or one near it where two would look the same. kNoView if the node is not up, or if
  /// nothing of it tells.
  std::uint32_t view = kNoView;
  /// Flags that are on, top of its stack first: "primary", "serves".
  std::vector<UserText> flags;
  /// The flag that tells most about it, of those: the first of the topmost protocol that has one. May be
  /// empty.
  UserText badge;
  /// These come from the layers that the scene shows. `state` is the word that Appearance names.
  std::vector<NodeTitle> titles;
  UserText state;
  bool shows_view = true, shows_flag = true;
  /// A supervisor has stopped its process.
  bool is_stopped = false;

  bool runs() const { return status == NodeStatus::up && !is_stopped; }
};

/// One node's view of a connection. Each end draws its own half of the line, so a difference is visible.
struct ConnectionLook {
  NodeId node, peer;
  /// False: the node has lost this connection.
  bool is_open = true;
  friend bool operator==(const ConnectionLook&, const ConnectionLook&) = default;
};

/// Larger runs show no connections.
inline constexpr std::size_t kMostConnectedNodes = 40;

/// Two nodes between which something is wrong.
struct LinkLook {
  NodeId from, to;
  enum class Kind : std::uint8_t { cut, held, degraded } kind = Kind::cut;
  FaultId fault = kNoFault;
};

/// The rows of a node's declared placement: what it says is where.
struct PlacementLook {
  LayerId layer;
  /// In the blueprint.
  const ViewInfo* view = nullptr;
  NodeId node;
  ViewRows rows;
};

struct Moment {
  /// Whose run it is a moment of.
  std::shared_ptr<const Blueprint> blueprint;
  SimTime time{};
  std::uint64_t event = 0, fingerprint = 0;
  Counters counters;
  bool is_over = false;
  /// By NodeId.
  std::vector<NodeLook> nodes;
  /// By NodeId; empty if the run has no badges.
  std::vector<StateBadge> state_badges;
  bool is_vacant(NodeId node) const { return !state_badges.empty() && state_badges[node.index()].is_vacant; }
  /// A node that is down still exists.
  bool exists(NodeId node) const {
    return nodes[node.index()].status != NodeStatus::absent && !is_vacant(node);
  }
  /// Their marks show the changes since a stop or a fault. Otherwise they show those since the start, which
  /// matter only while the run plays.
  bool has_lasting_marks = false;
  LogTable logs;
  /// Whether some field of some protocol says whom its node holds for its group, or for failed.
  bool has_beliefs = false;
  /// Whether some protocol has a flag of which two at once are wrong.
  bool has_authorities = false;
  /// Where nobody has a group: what is true of those that have a view, "it has heard some news". Else empty.
  UserText filled_by;
  /// Whether some protocol declares its connections, and the run is small enough to draw them.
  bool has_connections = false;
  std::vector<ConnectionLook> connections;
  /// By FaultId, hand-made ones included: it acts now.
  std::vector<bool> acting;
  /// For each pair (from * nodes + to): false while a cut keeps packets from setting out that way. Empty
  /// while there is none.
  std::vector<bool> reaches;
  bool can_reach(NodeId from, NodeId to) const {
    return reaches.empty() || reaches[from.index() * nodes.size() + to.index()];
  }
  /// The same by the routes that packets take now, over other nodes; empty where each goes by itself.
  std::vector<bool> arrives;
  bool gets_to(NodeId from, NodeId to) const {
    return arrives.empty() ? can_reach(from, to) : arrives[from.index() * nodes.size() + to.index()];
  }
  /// Pairs whose link is degraded or held by a fault; at most kMostLinks of them.
  std::vector<LinkLook> links;
  static constexpr std::size_t kMostLinks = 4000;
  /// Transmitters of links with a bandwidth that had anything to send; the first kMostLinks of them.
  std::vector<Network::Queue> queues;
  /// The number of messages that wait because of a fault, also after it has ended.
  std::size_t held = 0;
  /// In more nodes than these nobody's beliefs are read, unless selected.
  static constexpr std::size_t kMostBelievers = 600;
  /// The counters of the run, by MessageCounter.
  std::vector<std::int64_t> totals;
  /// The longest that a message waited so far in a link's queue, and on its lane before it began to leave;
  /// nothing without bandwidths, without lanes.
  std::optional<Duration> longest_wait, head_of_line;

  /// By layer, view and node; at most kMostPlacements of them.
  std::vector<PlacementLook> placements;
  static constexpr std::size_t kMostPlacements = 128, kMostPlaced = 100;

  /// The node that the inspector shows, before and after the last event; its fields point into the blueprint.
  std::optional<NodeState> before, selected;
};

/// "26 messages held". Empty if there is none.
UserText held_counter(const Moment& moment);

/// Looks at a simulation; `selected` may be kNobody.
Moment look(const Simulation& simulation, NodeId selected = kNobody);

}  // namespace netsplit::gui
