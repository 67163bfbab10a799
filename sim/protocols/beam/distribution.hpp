#pragma once
// The connections of an Erlang node: how they open, the ticks that watch them, and the queue of each.
// Source: Erlang/OTP 25, net_kernel.erl, dist_util.erl and dist.c.

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <vector>

#include "sim/protocols/beam/marks.hpp"
#include "sim/protocols/services/port_mapping.hpp"

namespace netsplit::erlang {

struct Beam;
using Ctx = Context<Beam>;

inline constexpr Lane kDistributionLane{"dist"};

/// The node that runs `epmd` on the host of `node`. kNobody if there is none. O(nodes with epmd).
NodeId epmd_of(const Ctx& ctx, NodeId node);

struct LinkEvent {
  enum class Kind : std::uint8_t { up, down, attempt_failed };
  Kind kind = Kind::up;
  NodeId peer;
  bool is_hidden = false;
  /// This node had asked for the connection.
  bool was_wanted = false;
  DownReason reason = DownReason::none;
  Because because{};
  /// If silence ended it: the node that was silent, and since when.
  NodeId silent = kNobody;
  LocalTime silent_since{};
};

class Distribution {
 public:
  /// Begins to connect, unless a connection is open or pending. `is_explicit`: ignores dist-auto-connect.
  void connect(Ctx& ctx, NodeId peer, bool is_explicit = false);
  /// Does nothing unless the connection is open.
  void disconnect(Ctx& ctx, NodeId peer, Because because);
  void set_cookie(NodeId peer, Label cookie) { cookies_[peer] = cookie; }
  /// Queues a signal and connects if necessary. `to` may be this node. The signal is lost if the connection
  /// is.
  void send(Ctx& ctx, NodeId to, Signal signal);
  void send_if_connected(Ctx& ctx, NodeId to, Signal signal);
  /// A call of `send` by a process. It begins when the process's earlier calls have returned, and it waits
  /// while the queue is full.
  void post(Ctx& ctx, std::uint32_t process, NodeId to, const Message& message);
  /// Drops what an ended process has not sent yet.
  void forget_sender(std::uint32_t process);

  /// Writes queued signals to the sockets. Each handler ends with it.
  void flush(Ctx& ctx);
  std::vector<LinkEvent> take_events();

  /// Counts a packet as a sign of life. False if no connection is open.
  bool hear(const Ctx& ctx, NodeId from);
  void on(Ctx& ctx, NodeId from, const port_mapping::Found& found);
  void on(Ctx& ctx, NodeId from, const SendName& name);
  void on(Ctx& ctx, NodeId from, const Challenge& challenge);
  void on(Ctx& ctx, NodeId from, const ChallengeReply& reply);
  void on(Ctx& ctx, NodeId from, const ChallengeAck& ack);
  void on_connected(Ctx& ctx, NodeId peer, Lane lane);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_room(NodeId peer) { to_flush_.push_back(peer); }
  void begin_attempt(Ctx& ctx, NodeId peer);
  void give_up_attempt(Ctx& ctx, NodeId peer);
  void tick(Ctx& ctx);

  const NodeSet& visible() const { return visible_; }
  const NodeSet& connected() const { return connected_; }
  /// The nodes that were connected, and are not now.
  const NodeSet& lost() const { return lost_; }
  NodeSet pending() const;
  bool is_pending(NodeId peer) const { return links_.contains(peer) && !contains(connected_, peer); }
  std::size_t suspended() const;
  /// The most ticks in a row in which nothing arrived on an open connection.
  std::uint32_t longest_silence() const;

 private:
  struct Link {
    enum class Phase : std::uint8_t {
      /// Attempts begin in an event of their own, after the end of an earlier connection is reported.
      wanted,
      asking_epmd,
      opening,
      awaiting_name,
      awaiting_challenge,
      awaiting_reply,
      awaiting_ack,
      up
    };
    Phase phase = Phase::wanted;
    /// `is_wanted`: this node asked for the connection. The peer may have asked too.
    bool is_wanted = false, is_explicit = false, is_hidden = false;
    bool is_reported_busy = false;
    std::uint32_t challenge = 0;
    /// When the current step of the setup began.
    LocalTime since{};
    std::list<Signal> queue;
    /// Bytes in `queue`, and bytes that the peer has not acknowledged.
    std::int64_t queued = 0, in_socket = 0;
    /// The call of flush() that last read `in_socket`.
    std::uint64_t flush_number = 0;
    /// The processes that are in a call of `send` to this peer.
    std::vector<std::uint32_t> senders;
  };
  /// What the ticker reads of an open connection. Apart from Link, so that a tick touches little memory.
  struct Activity {
    LocalTime last_read{};
    std::uint32_t silent_ticks = 0;
    /// Since the last tick.
    bool has_read = true, has_written = false;
    bool has_queue = false, is_hidden = false;
  };
  struct Outgoing {
    NodeId to;
    Message message;
    /// Bytes that are not in the queue yet.
    std::int64_t left = 0;
    /// Nothing while an earlier call of the process has not returned.
    std::optional<LocalTime> began{};
  };

  // distribution.cpp

  static void enter(Ctx& ctx, NodeId peer, Link& link, Link::Phase phase);
  /// Null unless the link is in that phase.
  Link* link_in(NodeId peer, Link::Phase phase);
  /// The place of `peer` in `connected_` and `activities_`, or where it would be.
  std::ptrdiff_t place_of(NodeId peer) const;
  std::uint64_t digest(const Ctx& ctx, NodeId peer, std::uint32_t challenge) const;
  void go_up(Ctx& ctx, NodeId peer, Link& link);
  /// Closes the sockets of a link, forgets it and reports it. Fills in the kind of the event.
  void end(Ctx& ctx, LinkEvent event);

  // send_queue.cpp

  static void enqueue(Link& link, Signal signal);
  static void enqueue_piece(const Ctx& ctx, Link& link, Outgoing& outgoing);
  static bool is_busy(const Ctx& ctx, const Link& link);
  void begin_sending(Ctx& ctx, std::uint32_t process);
  void end_sending(Ctx& ctx, std::uint32_t process);
  void release_senders(Ctx& ctx, const std::vector<std::uint32_t>& senders);
  void flush(Ctx& ctx, NodeId peer, Link& link);

  std::map<NodeId, Link> links_;
  NodeSet visible_, connected_, lost_, rejected_;
  /// In the order of `connected_`.
  std::vector<Activity> activities_;
  std::map<NodeId, Label> cookies_;
  /// By process. The first call of each has begun.
  std::map<std::uint32_t, std::list<Outgoing>> outboxes_;
  std::vector<NodeId> to_flush_;
  std::uint64_t flushes_ = 0;
  std::vector<LinkEvent> events_;
};

}  // namespace netsplit::erlang
