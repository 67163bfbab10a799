#pragma once
// Carries messages between cluster members by the rules of Artery TCP. A node has an association with each
// peer, which has two outbound streams. docs/developing/decisions/ explains the quiet streams.

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <variant>
#include <vector>

#include "sim/net/pair_index.hpp"
#include "sim/node/remoting.hpp"
#include "sim/run/transport/lanes.hpp"

namespace netsplit {

/// One node's streams to a peer, and its knowledge of that peer.
struct Association {
  /// The next message connects, but not before the back-off has ended.
  struct Closed {
    SimTime restart_at{};
    std::uint32_t restarts = 0;
  };
  /// The stream is open and healthy. A message is one event, without an acknowledgement or a timer.
  struct Quiet {
    SimTime last_arrival{};
    /// The last message in flight, and the number of them.
    std::uint32_t newest = 0, in_flight = 0;
  };
  /// The stream was quiet when the peer's process ended, and the sender has not noticed that.
  struct HalfOpen {};
  /// A connection of Lanes simulates each packet.
  struct Active {
    ConnectionIndex connection = kNoConnection;
  };
  using Outbound = std::variant<Closed, Quiet, HalfOpen, Active>;

  /// By RemoteStream.
  std::array<Outbound, 2> streams{Closed{}, Closed{}};
  SimTime last_used{};
  /// The peer's incarnation. Empty until a handshake completes.
  std::optional<std::uint32_t> peer_life;
  /// The low bits of Network::changes() when `has_healthy_links` was computed.
  std::uint32_t checked_at = 0;
  Address address = 0;
  bool has_healthy_links : 1 = false, is_quarantined : 1 = false, owes_reply : 1 = false;

  /// Records that this incarnation of the peer has made contact. Returns whether it is a new one.
  bool meet(std::uint32_t life) {
    if (peer_life >= life) return false;
    peer_life = life;
    is_quarantined = false;
    return true;
  }
};

/// The data of an event of the kind `segment` with this index is a position in Associations::in_flight.
inline constexpr std::uint8_t kQuietSegment = 1;

/// A message that was sent on a quiet stream, and has not arrived.
struct QuietMessage {
  EventId id;
  SimTime sent{};
  RemoteStreamId stream = 0;
  /// The message that was sent before it on that stream.
  std::uint32_t previous = 0;
  /// As in StreamMessage.
  std::uint32_t tag = 0, bytes = 0;
  BodyId body = kNoBody;
  /// Its segment, if the stream has become active since.
  std::optional<std::uint32_t> segment{};
};

/// The state of remoting in a run. A value.
struct Associations {
  explicit Associations(const Blueprint& blueprint);

  bool has_remoting(NodeId node) const {
    return !group_of.empty() && groups[group_of[node.index()].index()].has_value();
  }
  /// Returns the stream that carries a message with this tag.
  RemoteStream stream_for(NodeId from, const Tag& tag) const {
    if (tag.layer.index() >= declared.size() || declared[tag.layer.index()].empty() || !has_remoting(from))
      return RemoteStream::none;
    return declared[tag.layer.index()][tag.index];
  }

  struct OfGroup {
    RemotingSettings settings;
    /// The node accepts connections while the layer at this height runs.
    std::uint16_t height = 0;
  };
  std::vector<std::optional<OfGroup>> groups;
  /// By node. Empty if no group has remoting.
  std::vector<GroupId> group_of;
  /// By the receiving layer and its message. Empty for a group without remoting.
  std::vector<std::vector<RemoteStream>> declared;
  /// The streams of association n have the ids 2n and 2n + 1.
  PairIndex numbers;
  std::vector<Association> all;
  Slab<QuietMessage> in_flight;
};

/// Works on the Associations of a Transport. Transport::remoting() makes one for each call, as with Lanes.
class Remoting {
 public:
  Remoting(Transport& transport, Streams& streams, Associations& associations)
      : transport_(transport), streams_(streams), associations_(associations) {}

  /// Queues a message, or drops it if the queue is full. Never blocks the sender.
  void send(RunState& run, const PacketKey& key, RemoteStream kind, std::uint32_t tag, BodyId body,
            const LeavingMessage& leaving);
  /// See Context::quarantine_streams().
  void quarantine(RunState& run, NodeId node, NodeId peer, std::int64_t uid);
  /// Delivers a message of a quiet stream. If a fault has begun, the message arrives as an ordinary fragment.
  void arrive_quietly(RunState& run, Above above, const Event& event);
  /// Handles an event of the kind stream_timer whose index is not 0.
  void on_timer(RunState& run, const Event& event);
  bool is_awaited(const Event& event) const;

  // Calls from Lanes.

  bool accepts_connections(const RunState& run, NodeId node) const;
  void on_connected(RunState& run, ConnectionIndex index);
  /// A message or a signal has reached the connection's target.
  void on_received(RunState& run, ConnectionIndex index, std::uint32_t message);
  /// The connection was refused, was reset or has timed out.
  void on_failed(RunState& run, ConnectionIndex index);
  /// Replaces an open connection by a quiet stream, if it is healthy and has nothing to do.
  void try_to_quieten(RunState& run, ConnectionIndex index);
  /// Activates the streams to a dying process, so that its host can reset them. O(nodes).
  void before_hang_up(RunState& run, NodeId node);
  /// Gives a connection to each open stream between two chosen nodes, so that a fault can reset it.
  /// O(associations).
  void activate_all(RunState& run, const std::function<bool(NodeId from, NodeId to)>& is_chosen);
  /// Ends the associations of a process that is gone. O(nodes).
  void forget(RunState& run, NodeId node);
  /// Requires that the node has remoting.
  const RemotingSettings& settings(NodeId node) const { return of_group(node).settings; }

 private:
  enum class Timer : std::uint8_t { handshake = 1, abort, resume };

  const Associations::OfGroup& of_group(NodeId node) const {
    return *associations_.groups[associations_.group_of[node.index()].index()];
  }
  Association& association(RemoteStreamId id) const { return associations_.all[id / 2]; }
  Association::Outbound& stream(RemoteStreamId id) const { return association(id).streams[id % 2]; }
  NodeId sender(RemoteStreamId id) const { return associations_.numbers.from(id / 2); }
  NodeId target(RemoteStreamId id) const { return associations_.numbers.to(id / 2); }
  static bool is_control(RemoteStreamId id) { return id % 2 == 0; }
  /// The control stream and the ordinary stream of the same association.
  static std::array<RemoteStreamId, 2> both_streams(RemoteStreamId id) { return {id & ~1U, id | 1U}; }
  /// Returns the control stream of an association, if there is one.
  std::optional<RemoteStreamId> find(NodeId from, NodeId to) const;
  /// Null unless the stream is active.
  Connection* connection(RemoteStreamId id) const;

  // remoting.cpp: Artery's rules

  RemoteStreamId associate(RunState& run, NodeId from, NodeId to);
  void note_use(RunState& run, RemoteStreamId id);
  void enqueue(RunState& run, RemoteStreamId id, std::uint32_t message);
  ConnectionIndex add_connection(const RunState& run, RemoteStreamId id);
  ConnectionIndex connect(RunState& run, RemoteStreamId id);
  void flush(RunState& run, RemoteStreamId id);
  void repeat_handshake(RunState& run, RemoteStreamId id);
  void close(RunState& run, RemoteStreamId id);
  void close_both(RunState& run, RemoteStreamId id);
  EventId arm(RunState& run, Timer timer, RemoteStreamId id, Duration delay) const;

  // quiet_streams.cpp: the short path

  Duration round_trip(RemoteStreamId id) const;
  bool has_healthy_links(RemoteStreamId id);
  [[gnu::noinline]] void check_links(RemoteStreamId id);
  [[gnu::noinline]] std::optional<Duration> connect_quietly(RunState& run, RemoteStreamId id);
  bool fits_initial_window(RemoteStreamId id, std::int64_t bytes) const;
  bool send_quietly(RunState& run, RemoteStreamId id, const PacketKey& key, std::uint32_t tag, BodyId body,
                    const LeavingMessage& leaving);
  ConnectionIndex activate(RunState& run, RemoteStreamId id);

  Transport& transport_;
  Streams& streams_;
  Associations& associations_;
};

}  // namespace netsplit
