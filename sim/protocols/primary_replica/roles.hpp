#pragma once
// The states of a database server. Each has the fields that exist only in it.

#include <list>
#include <map>
#include <variant>

#include "sim/protocols/primary_replica/messages.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::primary_replica {

/// A connected replica, as its primary knows it.
struct Standby {
  Index received, applied;
  /// Up to here it was behind when it connected. Until it has that it does not count as synchronous.
  Index missed;
  LocalTime heard;
};
using Standbys = std::map<NodeId, Standby>;

/// A client's write that is answered once replicas have the log up to `index`.
struct Waiting {
  Index index;
  OperationId operation;
  NodeId client;
  /// The replica that passed it on, or kNobody.
  NodeId by = kNobody;
  LocalTime since;
};

struct Replica {
  /// `streaming`: the connection stands, and the own log is a beginning of the primary's.
  enum class Link : std::uint8_t { none, connected, streaming };
  Link link = Link::none;
  /// It has followed somebody before, and lost the connection or changed sides.
  bool was_away = false;
  /// When the stream ended, and when the primary was last heard.
  LocalTime lost_primary{}, heard{};
};

/// It applies the rest of its log, and then becomes the primary.
struct Promoting {};

struct Primary {
  /// The event in which it began to lead.
  EventId since = kNoEvent;
  /// Somebody else may have been promoted, so it takes no writes.
  bool is_fenced = false;
  Standbys standbys{};
  /// In the order of the log. Unlike a deque, a list moves without an exception.
  std::list<Waiting> waiting{};
  /// The replica whose connection ended last, or kNobody, and when it was last heard.
  NodeId lost_standby = kNobody;
  LocalTime lost_heard{};
  /// When each replica was last heard whose connection has ended, and has not been replaced.
  std::map<NodeId, LocalTime> absent{};
  /// It has marked that too few replicas are connected, or that it refuses writes for lack of them.
  bool lacks_replicas = false, refuses_writes = false;
  /// Semi-synchronous: it waits for replicas. False after a timeout, until they have caught up.
  bool waits = true;
  /// The timer for the first waiting write runs.
  bool is_timed = false;
  /// The connected replicas that wait for a full copy, with the last write that they share. None is among
  /// `standbys`, and the timer `copy` runs while there is one.
  std::map<NodeId, Index> copying{};
};

/// A clean stop lasts until the standbys have the whole log.
struct Stopping {
  admin::Halt order;
  Standbys standbys;
};

struct Halted {};
struct Starting {};

/// In the order of admin::State.
using Role = std::variant<Replica, Promoting, Primary, Stopping, Halted, Starting>;
static_assert(std::variant_size_v<Role> == std::size(admin::kStates));

}  // namespace netsplit::primary_replica
