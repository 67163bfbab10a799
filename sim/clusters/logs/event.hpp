#pragma once
// The events that clusters write into their logs. An event keeps no text of its line.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/config/product.hpp"
#include "sim/protocols/split_brain/decision.hpp"

namespace netsplit::logs {

/// event_text.cpp has the sentence for each kind.
enum class Kind : std::uint8_t {
  // Akka, Pekko and Akka.NET
  unreachable,
  exiting_unreachable,
  reachable,
  delayed,
  near_miss,
  ignores_gossip,
  resolver_starts,
  resolver_waits,
  resolver_restarts,
  resolver_rests,
  decision,
  instability,
  second_look,
  lease_won,
  lease_lost,
  auto_downs,
  downs,
  removes,
  removes_leaver,
  stuck,
  shuts_down,
  starts,
  founds,
  welcomed,
  joining,
  weakly_up,
  up,
  new_incarnation,
  leaving,
  exiting,
  exits,
  terminates,
  quarantines,
  quarantined,
  link_fails,
  refused,
  reset,
  singleton_starts,
  singleton_stops,
  shards_wait,
  shard_drops,
  shard_fails,
  // Erlang and RabbitMQ
  timeout,
  closed,
  node_down,
  node_up,
  expels,
  disconnects,
  name_conflict,
  partitioned,
  partial_partition,
  minority,
  autoheal,
  autoheal_ends,
  application_down,
  application_up,

  // libcluster
  drops,
  cannot_connect,
};

/// Such a line has Erlang's form of addresses. The readers need that before they know the system of the logs.
constexpr bool is_erlang(Kind kind) { return kind >= Kind::timeout; }
/// Such a line says that its writer has no connection to the peers any more.
constexpr bool is_lost_connection(Kind kind) {
  return kind == Kind::timeout || kind == Kind::closed || kind == Kind::node_down ||
         kind == Kind::disconnects || kind == Kind::drops;
}
/// Such a line shows what the application suffers. It says nothing about the members.
constexpr bool is_of_sharding(Kind kind) { return kind >= Kind::shards_wait && kind <= Kind::shard_fails; }
/// Lines of the transport can be about any address, such as a client's. Those of sharding name no member.
constexpr bool is_beside_cluster(Kind kind) {
  return is_of_sharding(kind) || kind == Kind::link_fails || kind == Kind::refused || kind == Kind::reset ||
         kind == Kind::quarantines || kind == Kind::near_miss || kind == Kind::cannot_connect ||
         kind == Kind::application_down || kind == Kind::application_up;
}
/// Only a resolver writes such a line.
constexpr bool is_of_resolver(Kind kind) { return kind >= Kind::resolver_starts && kind <= Kind::lease_lost; }
/// Such a line has the level INFO, so its log is not limited to warnings.
constexpr bool is_info(Kind kind) {
  for (const Kind info : {Kind::reachable, Kind::ignores_gossip, Kind::resolver_starts, Kind::resolver_waits,
                          Kind::downs, Kind::removes, Kind::shuts_down, Kind::starts, Kind::welcomed,
                          Kind::up, Kind::stuck, Kind::leaving, Kind::exits, Kind::closed, Kind::node_up})
    if (kind == info) return true;
  return false;
}
/// Such a line repeats for as long as its cause lasts.
constexpr bool is_repetitive(Kind kind) {
  return kind == Kind::ignores_gossip || kind == Kind::link_fails || kind == Kind::refused ||
         kind == Kind::reset || kind == Kind::stuck || kind == Kind::near_miss ||
         kind == Kind::cannot_connect || is_of_sharding(kind);
}

struct LoggedMember {
  NodeId node;
  MemberStatus status = MemberStatus::up;
  /// Akka.NET logs it. Smaller is older, and 0 is unknown.
  std::uint32_t up_number = 0;
};

struct Event {
  Kind kind = Kind::unreachable;
  /// Seconds since 1970, or since some midnight if no log has a date.
  double time = 0;
  /// The writer, or kNobody if the log does not show it.
  NodeId node = kNobody;
  /// The nodes that it is about.
  NodeSet peers{};
  /// delayed, near_miss: the gap. resolver_starts, resolver_waits: stable-after. Unit: seconds.
  double seconds = 0;
  std::optional<Decision> decision{};
  bool downs_itself = false, has_time = true;
  /// The writer's view: the members, their number, and each observer with a node that it cannot reach.
  std::vector<LoggedMember> members{};
  std::uint32_t member_count = 0;
  std::vector<std::pair<NodeId, NodeId>> records{};
  /// The settings that the line shows, by their parameters.
  std::map<std::string, std::string> settings{};
  /// Position in Logs::files, and the line from 1.
  std::uint32_t file = 0;
  std::uint64_t line = 0;
  /// A hash of the path of a singleton, because a cluster can have several. 0 if the line has no path.
  std::uint64_t singleton = 0;
  /// shards_wait: the messages in the buffer of the region.
  std::uint32_t buffered = 0;
  /// decision: the members that the resolver took for indirectly connected.
  NodeSet indirect{};
  /// partitioned: both nodes have run since they lost each other.
  bool is_while_running = false;

  bool is_about_leaver() const {
    return kind == Kind::unreachable && members.size() == 1 &&
           members.front().status == MemberStatus::leaving;
  }
  /// The time at which its cause began at the latest.
  double onset() const { return kind == Kind::delayed ? time - seconds : time; }
};

struct LogNode {
  /// "host:port" or "name@host". Empty if no line has it.
  std::string address;
  /// The shortest part that tells it from the others.
  std::string name{};
  bool has_log = false, has_date = false, has_zone = false;
  /// The seconds in which it wrote any line, ascending and by its own clock.
  std::deque<std::uint32_t> active{};
  /// Seconds by which its clock is ahead. The times of its events are already corrected.
  double ahead = 0;
};

/// A file, or the lines of a file that share a pod or a host.
struct LogSource {
  std::string name;
  /// The nodes that it was taken for. Empty if no line or name shows one.
  NodeSet writers{};
  /// Its events that have no writer.
  std::uint64_t unattributed = 0;
};

/// A product whose logs netsplit recognises, but does not read.
struct UnreadProduct {
  std::string_view name;
  /// The recipe for such a cluster, and the file that `review` reads. The file is empty if there is none.
  std::string_view recipe, settings;
};

struct Logs {
  std::vector<std::string> files;
  /// By NodeId.
  std::vector<LogNode> nodes;
  /// In the order of time.
  std::vector<Event> events;
  config::Family family = config::Family::akka;
  /// Addresses begin with akka.tcp. Such versions may not log a delayed heartbeat.
  bool is_classic = false;
  std::uint64_t lines = 0;
  std::vector<UserText> assumed;
  /// The warnings and errors that are no known message. Only the place of the first one is set.
  std::uint64_t unknown_warnings = 0;
  Event first_unknown{};
  /// A file could not be read to its end.
  bool lacks_lines = false;
  /// The files that have no text. Each may be a failed copy.
  std::vector<std::string> empty_files{};
  /// Only those with events, in the order of their first lines.
  std::vector<LogSource> sources{};
  /// Set if a file begins with the lines of such a product.
  std::optional<UnreadProduct> unread_product{};
};

}  // namespace netsplit::logs
