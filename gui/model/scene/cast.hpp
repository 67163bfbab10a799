#pragma once
// The nodes of a scene and the calls between them, taken from the whole run.

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "gui/model/recording/moment.hpp"
#include "gui/model/recording/recording.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui {

/// The nodes of the groups that never send or receive. Empty unless the whole run is on record.
NodeSet idle_nodes(const Recording& recording);

namespace scenes {

NodeRole role_of(const Group& group);

/// One node, or many equal clients.
struct Card {
  NodeSet nodes;
  GroupId group;
  NodeRole role = NodeRole::member;
  UserText name{};
  std::string zone{}, host{};
  /// The length of its longest chain of callers.
  std::size_t tier = 0;
  /// It has a view of a group at some time.
  bool has_view = false;
  /// It has a row in the table of logs at some time.
  bool has_log = false;
  /// The names of all its processes or actors, each with the time when it was first seen.
  std::vector<std::pair<std::string, SimTime>> parts{};
  /// The response time of a client or the bar of another node, and the share of a client's operations that
  /// fail. x is a share of the run, and y is in [0, 1]. Each may be empty.
  Path curve{}, failures{};

  NodeId node() const { return nodes.front(); }
  bool is_peer() const { return role == NodeRole::member || role == NodeRole::runtime; }
};

/// Two cards that exchange messages. The lower role calls. Among equals, the first sender calls.
struct Call {
  std::size_t caller = 0, callee = 0;
  /// When the caller sent a message, and when one of them was lost. Ascending.
  std::vector<SimTime> sent{}, lost{};
};

struct Cast {
  std::shared_ptr<const Blueprint> blueprint;
  /// As the recording has them.
  std::vector<std::shared_ptr<const Moment>> samples;
  std::vector<Band> bands;
  bool has_display_names = true;
  std::vector<Card> cards{};
  /// By node: its card, or kNone.
  std::vector<std::uint32_t> card_of{};
  /// A run that is too large for badges has no calls between cards of one role.
  std::vector<Call> calls{};
  /// The nodes that are in some node's view.
  NodeSet seen{};
  /// For those nodes, or for all if no node has a view. Empty if the run is too large for names.
  std::map<NodeId, UserText> short_names{};
  bool has_losses = false;

  /// Whether there are at least two.
  bool has_peers() const;
  /// Applies the scenario's display names.
  UserText shown(const UserText& text) const;
};

/// Requires a recording with samples. O(entries).
Cast cast_of(const Recording& recording, bool has_display_names);

/// By card: its side of a split, or kNone if it reaches several sides. Empty if nothing is split.
using Division = std::vector<std::uint32_t>;
/// All cuts of the moment count together.
Division division_at(const Moment& moment, const Cast& cast);

}  // namespace scenes
}  // namespace netsplit::gui
