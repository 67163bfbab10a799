#pragma once
// The streams of a running simulation: the connections that there are, and what is under way on them.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/lane.hpp"
#include "sim/base/short_list.hpp"
#include "sim/base/time.hpp"
#include "sim/engine/event.hpp"
#include "sim/net/stream.hpp"
#include "sim/node/addresses.hpp"
#include "sim/node/bodies.hpp"
#include "sim/node/connection.hpp"
#include "sim/run/transport/slab.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// A position in a slab.
using ConnectionIndex = std::uint32_t;
inline constexpr ConnectionIndex kNoConnection = 0xffffffffU;

/// What a way has beside, if it is one of the two of a connection that a protocol opened.
struct TwoWay {
  /// The other way, while both ends know of each other.
  ConnectionIndex back = kNoConnection;
  /// The target's layer that is told of it: the one that serves the port of who opened it.
  LayerId accepted_by = kNoLayer;
  ConnectionSettings settings;
};

/// Identifies a stream of remoting. See Associations.
using RemoteStreamId = std::uint32_t;

/// The further state of a connection that carries a stream of remoting.
struct RemoteUse {
  RemoteStreamId stream = 0;
  /// That many of the connection's last messages wait for the connect or the handshake.
  std::uint32_t waiting = 0;
  /// The number of quick failures in a row before this connection, and the end of the last back-off.
  std::uint32_t restarts = 0;
  SimTime restarted_at{};
  /// The event that repeats the handshake, and the time at which the handshake fails.
  EventId handshake_timer = kNoEvent;
  SimTime handshake_deadline{};
};

/// The further state of a connection with congestion control.
struct TcpUse {
  struct Arrival {
    NodeId from, to;
    SimTime time{};
  };
  ShortList<Arrival, 2> arrivals;
  /// The sender's limit and losses at the last note.
  std::pair<causes::SendLimit, std::uint32_t> noted{};

  /// The arrival of the connection's last packet over that link. O(links that it has used).
  SimTime& last_arrival(std::pair<NodeId, NodeId> link) {
    for (Arrival& one : arrivals)
      if (std::pair(one.from, one.to) == link) return one.time;
    arrivals.push_back({link.first, link.second});
    return arrivals[arrivals.size() - 1].time;
  }
};

/// The state of a connection that can carry data.
struct ConnectionFlow {
  StreamSender sender;
  StreamReceiver receiver;
  /// Layers of the sender that have sent on it, and those that wait because its buffer is full.
  ShortList<LayerId, 2> users;
  std::vector<LayerId> waiting;
  /// The event that looks at the connection when its window opens.
  EventId wake = kNoEvent;
  Rare<TcpUse> tcp;
};

/// One way from node to node: all of a stream, or half of a connection that both ends share. When a stream
/// breaks, the next message opens another.
struct Connection {
  enum class State : std::uint8_t {
    opening,  // the sender waits to be accepted
    open,
    accepting,  // the way back of one that is asked for: its sender waits for a first word on the other
    closing,    // the sender has closed it: what it had sent still goes out
    over,       // nothing is sent on it any more; what is under way may still arrive
  };
  NodeId from, to;
  Lane lane;
  /// Where its two ends were when it was opened, as the sender knew.
  Address from_address = 0, to_address = 0;
  State state = State::opening;
  /// Whether the target knows of it: a crash there forgets it.
  bool known = false;
  /// Payload of a fragment: no larger than the way takes in one piece. Range: from 1.
  Bytes fragment{1};
  /// The same for no two connections of a run: for draws.
  std::uint32_t serial = 0;
  /// Packets that it has sent, both ways: for draws.
  std::uint32_t packets = 0;
  /// Packets under way, both ways.
  std::uint32_t in_flight = 0;
  /// The target's incarnation that accepted it.
  std::uint32_t accepted_by = 0;

  /// Null only while a stream of remoting connects. After a cut, each pair of members may have such a stream.
  Rare<ConnectionFlow> flow;
  /// The time after `asked` at which the sender asks again.
  Duration handshake_wait = kFirstTimeout;
  SimTime asked{};
  SimTime opened_at{};
  /// The fault that last took a packet of the handshake. Only reports read it.
  FaultId handshake_lost_to = kNoFault;
  /// The fault that has sent a reset to one of its ends since its target accepted it.
  FaultId reset_by = kNoFault;

  /// Messages that were sent on it and have not been delivered or dropped: positions in Streams::messages.
  ShortList<std::uint32_t, 3> messages;

  /// The event that looks at it again; kNoEvent: none.
  EventId timer = kNoEvent;
  SimTime timer_at{};

  /// A plain lane has neither.
  std::variant<std::monostate, TwoWay, RemoteUse> use;
  /// The last message that was sent on it. Only notes need it.
  EventId last_message = kNoEvent;
  /// The last packet that was lost or held. Only reports and receipts need it.
  struct Stall {
    SimTime time{};
    Drop why = Drop::none;
    FaultId fault = kNoFault;
  };
  std::optional<Stall> last_stall;

  /// These are null if the connection has another use.
  TwoWay* two_way() { return std::get_if<TwoWay>(&use); }
  const TwoWay* two_way() const { return std::get_if<TwoWay>(&use); }
  RemoteUse* remote() { return std::get_if<RemoteUse>(&use); }
  const RemoteUse* remote() const { return std::get_if<RemoteUse>(&use); }
  /// Whether fragments leave on it.
  bool sends() const { return state == State::open || state == State::closing; }
  /// Whether remoting delays the first packet until `opened_at`.
  bool waits_for_restart() const { return remote() && state == State::opening && packets == 0; }
  /// Whether the host of a paused process still acknowledges and retransmits.
  bool runs_in_kernel() const { return remote() && !waits_for_restart(); }
  /// See ConnectionSettings.
  bool follows_linux() const {
    return remote() || flow->tcp.get() != nullptr || (two_way() && two_way()->settings.follows_linux);
  }
  bool waits_after_timeout() const {
    return remote() || flow->tcp.get() != nullptr || (two_way() && two_way()->settings.waits_after_timeout);
  }
  void forget_at_target() {
    known = false;
    if (flow.get() != nullptr) flow->receiver = {};
  }
  /// No layer waits for room any more, and none is told.
  void forget_waiting() {
    if (flow.get() != nullptr) flow->waiting.clear();
  }
  /// Karn's rule: a handshake that was repeated gives no round trip.
  void finish_handshake(SimTime now) {
    if (follows_linux())
      flow.make().sender.follow_linux(asked == opened_at ? std::optional(now - asked) : std::nullopt);
  }
};

/// A message that was sent on a connection, and has not been delivered or dropped.
struct StreamMessage {
  /// Its identity in records and causes.
  EventId id;
  SimTime sent{};
  /// The tag of the event that delivers it.
  std::uint32_t tag = 0;
  BodyId body = kNoBody;
  std::uint32_t bytes = 0;
  /// The fault whose receipt has last counted it as delayed.
  FaultId delayed_by = kNoFault;
  /// Its first fragment has left.
  bool has_left = false;
  /// A fault has stopped it, or a message before it, on its lane.
  bool is_held = false;
  /// 1 + the Drop of its last stall.
  std::uint8_t stall = 0;

  /// Returns the event that delivers it on a connection between these nodes.
  Event event(SimTime now, NodeId from, NodeId to) const {
    return Event::make(now, id, tag, to, body == kNoBody ? from.value : body.value);
  }
};

/// A packet of a connection.
struct Segment {
  enum class Kind : std::uint8_t {
    open,
    accept,
    fragment,
    acknowledge,
    reset,
    confirm,  // a two-way connection is accepted, and its sender knows
    refuse,   // nobody at the target takes it
  };
  Kind kind = Kind::open;
  /// A fault has sent it in the name of `from`.
  bool is_from_firewall = false;
  ConnectionIndex connection = kNoConnection;
  NodeId from;
  /// Kind::accept: the incarnation that accepts.
  std::uint32_t incarnation = 0;
  /// Kind::acknowledge: all before it have come.
  std::uint32_t expected = 0;
  /// The fragment, or the one that is acknowledged.
  Fragment fragment;
};

/// A connection that sends nothing until its next retransmission.
struct BackedOffConnection {
  NodeId to;
  Connection::Stall stall;
  SimTime until{};
  /// The messages that wait.
  std::vector<EventId> messages;
};

/// Sender, target and lane.
using StreamKey = std::tuple<NodeId, NodeId, Lane>;

/// The connection on which the next message of each stream goes. A lookup takes O(log s) and a change O(s),
/// where s is the number of streams of the sender.
class CurrentConnections {
 public:
  /// Returns kNoConnection if the stream has none.
  ConnectionIndex find(const StreamKey& key) const;
  void assign(const StreamKey& key, ConnectionIndex index);
  void erase(const StreamKey& key);

 private:
  struct Entry {
    Lane lane;
    NodeId to;
    ConnectionIndex index = kNoConnection;
  };
  using Entries = std::vector<Entry>;
  /// Returns the key's entry, or the place where it belongs.
  static Entries::const_iterator place_in(const Entries& entries, const StreamKey& key);

  /// Indexed by sender; each list is sorted by target and lane.
  std::vector<Entries> by_sender_;
};

struct Streams {
  using Key = StreamKey;
  Slab<Connection, BlockList<Connection>> connections;
  Slab<StreamMessage> messages;
  Slab<Segment> segments;
  CurrentConnections current;
  /// By either end, all that are not yet forgotten; in the order in which they were opened.
  std::map<NodeId, std::vector<ConnectionIndex>> of_node;
  std::uint32_t next_serial = 0;
  /// The number of messages with StreamMessage::is_held.
  std::size_t held = 0;
  /// Empty. Its memory saves an allocation for each packet that arrives.
  std::vector<std::uint32_t> spare_list;

  /// Lanes that were opened as connections, as their senders know: they carry nothing unless connected.
  std::set<Key> opened;
  /// By a node and another: the life that the other had when they were last connected, and the one that the
  /// node does not listen to any more.
  std::map<std::pair<NodeId, NodeId>, std::uint32_t> lives, quarantined;
  /// Nodes whose process is gone while their system lives, and the incarnation that they had then.
  std::map<NodeId, std::uint32_t> systems;

  bool controls_congestion = false;
  /// The default size of a send buffer.
  Bytes buffer;
  /// Returns the room that one layer has on the connection.
  Bytes buffer_of(const Connection& c) const {
    return c.two_way() && c.two_way()->settings.buffer > Bytes{0} ? c.two_way()->settings.buffer : buffer;
  }
};

/// The layer's position; it is added if it is not there.
std::uint32_t position_of(LayerId layer, ShortList<LayerId, 2>& all);

/// The "message" by which a sender closes its way: it goes last, and is repeated like any other.
inline constexpr std::uint32_t kFin = 0xffffffffU;
/// The handshake of remoting travels in the same way.
inline constexpr std::uint32_t kHandshakeRequest = kFin - 1, kHandshakeReply = kFin - 2;
/// Whether the number is one of these three, and no message.
constexpr bool is_stream_signal(std::uint32_t message) { return message >= kFirstStreamSignal; }
static_assert(kHandshakeReply == kFirstStreamSignal);

}  // namespace netsplit
