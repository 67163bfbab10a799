#pragma once
// What the logs have shown so far about each process of an Akka or Pekko cluster. Times are in seconds.

#include <cstdint>
#include <map>
#include <optional>

#include "sim/clusters/logs/event.hpp"

namespace netsplit::incident::lives {

/// Earlier than every line.
inline constexpr double kNever = -1e18;

enum class Phase : std::uint8_t { starting, member, stopped };

/// The latest process at an address.
struct Life {
  Phase phase = Phase::member;
  /// The time at which it entered the phase.
  double since = kNever;
  /// Only for a member: the position of its group, and the member that welcomed it.
  std::size_t group = 0;
  NodeId sponsor = kNobody;
  /// The members that it cannot reach, and those that it or its leader has downed.
  NodeSet suspects{}, expelled{};
  /// The time of its last line about each member that it has downed itself.
  std::map<NodeId, double> downings{};
  /// Its last known line, and the last one in which it downed or removed others and stayed itself.
  double last_event = kNever, last_expulsion = kNever;
  /// From then on, only its own lines show that it still runs: it was downed, or its leader has downed
  /// itself.
  double doubted_at = kNever;
  /// The last time at which a member of its own side lost it, unless one has reached it again.
  double suspected_at = kNever;
  bool was_downed = false;
  /// Its JVM shuts down. It may still act as the leader.
  bool is_ending = false;
  /// It has started or joined, and no line shows a downing of the former process.
  bool replaces_member = false;
};

/// Members of which none has downed another.
struct Group {
  std::optional<logs::Event> founding{};
  /// The position of the group from which it descends. That of a founded group is its own.
  std::size_t root = 0;
  bool was_downed = false;
};

}  // namespace netsplit::incident::lives
