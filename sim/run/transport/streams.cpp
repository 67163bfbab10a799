// Messages on lanes: connections that open when they are needed, cut messages into fragments, and break when
// an end is gone. What a stream is stands in sim/net/stream.hpp; here its packets meet the network and the
// nodes.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kSegmentHash = hash_name("segment");
constexpr std::uint64_t kLostSegmentHash = hash_name("lost segment");

/// Loads all cache lines of a connection at once. A large mesh does not fit in the cache, and the code that
/// handles a packet would otherwise wait for one line after the other.
[[gnu::always_inline]] inline void prefetch(const Connection& c) {
  const auto load = [](const auto* part) __attribute__((always_inline)) {
    constexpr std::size_t kCacheLine = 64;
    const auto* const bytes = static_cast<const char*>(static_cast<const void*>(part));
#pragma GCC unroll 8
    for (std::size_t at = 0; at < sizeof *part; at += kCacheLine) __builtin_prefetch(bytes + at);
  };
  load(&c);
  if (c.flow.get() != nullptr) load(c.flow.get());
}

/// Messages that arrive behind a lost packet wait for its retransmission.
void note_early(const RunState& run, const Connection& c, const Fragment& fragment,
                const Slab<StreamMessage>& messages) {
  if (!fragment.last || fragment.sequence <= c.flow->receiver.expected() || !c.last_stall) return;
  const auto* message = std::find(c.messages.begin(), c.messages.end(), fragment.message);
  for (int i = 0; i <= fragment.following && message != c.messages.end(); ++i, ++message)
    run.note({.kind = NoteKind::stalled,
              .node = c.to,
              .message = messages[*message].id,
              .drop = static_cast<std::uint8_t>(c.last_stall->why),
              .fault = c.last_stall->fault});
}

}  // namespace

/// A message leaves its sender on a lane. Its first packet may have to wait for those before it.
void Lanes::send(RunState& run, Above above, const PacketKey& key, Lane lane, std::uint32_t tag, BodyId body,
                 Record told) {
  const std::uint32_t message = transport_.begin_transit(run, key, tag, body, told);
  const ConnectionIndex index = connection_for(run, key.from, key.to, lane);
  if (index == kNoConnection) {
    const StreamMessage t = streams_.messages.take(message);
    return transport_.drop_packet(run, t.event(run.now(), key.from, key.to), unpack(t.tag),
                                  Drop::stream_reset, kNoFault);
  }
  Connection& c = streams_.connections[index];
  prefetch(c);
  c.messages.push_back(message);
  const std::uint32_t owner = position_of(told.layer, c.flow->users);
  c.flow->sender.add(message, streams_.messages[message].bytes, owner);
  pump(run, index);
  note_sending(run, index, message, stall_of(streams_.connections[index]));
  if (lane != kLargeLane && !has_room(streams_.connections[index], told.layer))
    wait_for_room(above, index, told.layer);
}

/// Hands a packet of a connection to the network, from one of its ends to the other.
Fate Lanes::transmit(RunState& run, ConnectionIndex index, Segment segment, std::uint32_t bytes) {
  Connection& c = streams_.connections[index];
  const NodeId from = segment.from;
  const NodeId to = from == c.from ? c.to : c.from;
  segment.connection = index;
  ++c.in_flight;
  if (streams_.controls_congestion) bytes = std::max<std::uint32_t>(bytes, kTcpHeaderBytes);
  const std::uint32_t packet = c.packets++;
  const std::uint64_t lane = combine(c.lane.first_word() ^ kSegmentHash, c.lane.second_word() ^ c.serial);
  const std::uint32_t number = streams_.segments.add(segment);
  const SimTime now = run.scheduler.now();
  const std::uint32_t tag = pack(EventKind::segment, 0, kNoLayer);
  if (transport_.is_routed()) {
    const std::uint64_t who = combine(std::uint64_t{from.value} << 32 | to.value, lane);
    return transport_.forward(run, transport_.transits().add({.message = kNoEvent,
                                                              .from = from,
                                                              .to = to,
                                                              .at = from,
                                                              .tag = tag,
                                                              .body = BodyId{number},
                                                              .bytes = bytes,
                                                              .sent = now,
                                                              .key = combine(who, packet)}));
  }
  const Fate fate = transport_.network().send({from, to, lane, now, packet}, bytes);
  transport_.on_offered(run, fate, from);
  if (run.takes_notes()) note_crossing(run, number, {from, to}, bytes, fate);
  if (fate.drop != Drop::none) {
    lose_segment(run, number, to, fate.fault, fate.drop);
    return fate;
  }
  if (fate.fault != kNoFault) count_delay(run, number, fate.fault);
  const Duration delay =
      streams_.controls_congestion ? delay_in_order(run, number, {from, to}, fate.delay) : fate.delay;
  run.scheduler.schedule(now + delay, tag, to, number);
  return fate;
}

inline void Lanes::on_leaving(RunState& run, ConnectionIndex index, const Fragment& fragment) {
  if (fragment.first && !fragment.again && !is_stream_signal(fragment.message)) {
    StreamMessage& leaving = streams_.messages[fragment.message];
    leaving.has_left = true;
    // Quiet streams measure nothing, and a metric must not depend on the path.
    if (const Connection& c = streams_.connections[index]; !c.remote())
      run.judge.on_measure(NetworkMeasure::head_of_line, (run.now() - leaving.sent).count(), c.from);
  }
  if (run.takes_notes()) note_fragment(run, index, fragment);
}

/// Hands fragments to the link, as many as the window lets go.
void Lanes::pump(RunState& run, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  StreamSettings settings = run.blueprint->scenario.network.streams;
  settings.fragment = c.fragment;
  settings.waits_after_timeout = c.waits_after_timeout();
  const SimTime now = run.scheduler.now();
  bool arrives_soon = false;
  while (c.sends()) {
    const auto fragment = c.flow->sender.next(now, settings);
    if (!fragment) break;
    const NodeId from = c.from;
    on_leaving(run, index, *fragment);
    if (streams_.controls_congestion)
      for (const Fragment& joined : c.flow->sender.joined()) on_leaving(run, index, joined);
    const Fate fate = transmit(
        run, index, {.kind = Segment::Kind::fragment, .from = from, .fragment = *fragment}, fragment->bytes);
    const bool holds = fate.queued && transport_.network().last_turn().accepted;
    c.flow->sender.handed(holds ? now + transport_.network().last_turn().sojourn() : now);
    arrives_soon = fate.drop == Drop::none && !fate.queued && fate.delay < kTimeoutBounds.least;
  }
  if (streams_.controls_congestion && run.takes_notes()) note_limit(run, c);
  // See watch_lone_fragment().
  if (!arrives_soon || !streams_.controls_congestion || c.remote() || transport_.is_routed() ||
      !c.flow->sender.has_lone_fragment())
    look_again(run, index);
}

/// Sees to it that the connection is looked at when its window opens and when its deadline comes. A timer
/// that would come too early stays, and is set anew when it goes off: most fragments are acknowledged in
/// time.
void Lanes::look_again(RunState& run, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  if (c.state == Connection::State::over) return;
  std::optional<SimTime> deadline = c.sends() ? c.flow->sender.deadline() : asks_again_at(c);
  if (c.two_way() && c.sends() && deadline)
    deadline = std::min(*deadline, c.flow->sender.stuck_since() + give_up(run, c));
  if (deadline && (c.timer == kNoEvent || *deadline < c.timer_at)) {
    c.timer_at = std::max(*deadline, run.scheduler.now());
    c.timer = run.scheduler.schedule(c.timer_at, pack(EventKind::stream_timer, 0, kNoLayer), c.from, index);
  }
  if (!c.sends() || c.flow->wake != kNoEvent) return;
  if (const auto wakes = c.flow->sender.wakes_at())
    c.flow->wake = run.scheduler.schedule(std::max(*wakes, run.now()),
                                          pack(EventKind::stream_wake, 0, kNoLayer), c.from, index);
}

/// Empty for a plain lane, which only has `give_up`.
std::optional<Duration> Lanes::connect_timeout(const Connection& c) const {
  if (c.remote()) return transport_.remoting().settings(c.from).connection_timeout;
  return c.two_way() ? std::optional(c.two_way()->settings.set_up) : std::nullopt;
}

Duration Lanes::give_up(const RunState& run, const Connection& c) const {
  return c.remote() ? linux_give_up(transport_.remoting().settings(c.from).tcp_rto_max)
                    : run.blueprint->scenario.network.streams.give_up;
}

/// When a sender that waits for the other end asks once more, or gives up.
SimTime Lanes::asks_again_at(const Connection& c) const {
  if (c.waits_for_restart()) return c.opened_at;
  const SimTime again = c.asked + c.handshake_wait;
  const auto timeout = connect_timeout(c);
  return timeout ? std::min(again, c.opened_at + *timeout) : again;
}

void Lanes::stream_wake(RunState& run, const Event& event) {
  Connection& c = streams_.connections[event.data];
  if (run.nodes.is_paused(c.from) && !c.runs_in_kernel()) return run.park(event, c.from);
  c.flow->wake = kNoEvent;
  pump(run, event.data);
}

void Lanes::stream_timer(RunState& run, Above above, const Event& event) {
  if (unpack(event.tag()).index != 0) return transport_.remoting().on_timer(run, event);
  Connection& c = streams_.connections[event.data];
  if (run.nodes.is_paused(c.from) && !c.runs_in_kernel()) return run.park(event, c.from);
  c.timer = kNoEvent;
  if (!c.sends()) return repeat_connect(run, above, event);
  const SimTime now = run.scheduler.now();
  // The host of a paused process still answers, so TCP does not take a pause for congestion.
  if (streams_.controls_congestion && c.in_flight > 0 && c.last_stall && c.last_stall->why == Drop::none) {
    c.timer_at = now + kTimeoutBounds.least;
    c.timer = run.scheduler.schedule(c.timer_at, event.tag(), c.from, event.data);
    return;
  }
  const auto deadline = c.flow->sender.deadline();
  const bool is_due = deadline && *deadline <= now;
  if (deadline && (is_due || c.two_way()) && now - c.flow->sender.stuck_since() >= give_up(run, c))
    return break_stream(run, above, event.data, ConnectionEnd::timed_out);
  if (!is_due) return look_again(run, event.data);
  c.flow->sender.timed_out(now);
  pump(run, event.data);
}

void Lanes::repeat_connect(RunState& run, Above above, const Event& event) {
  Connection& c = streams_.connections[event.data];
  const SimTime now = run.scheduler.now();
  if (asks_again_at(c) > now) return look_again(run, event.data);
  if (c.waits_for_restart()) c.opened_at = now;
  if (now - c.opened_at >= connect_timeout(c).value_or(run.blueprint->scenario.network.streams.give_up))
    return break_stream(run, above, event.data, ConnectionEnd::timed_out);
  // tcp_syn_linear_timeouts: Linux repeats a SYN four times before it doubles the wait.
  const bool is_linear =
      c.follows_linux() && c.state == Connection::State::opening && now - c.opened_at <= 4 * kFirstTimeout;
  if (!is_linear) c.handshake_wait = std::min(2 * c.handshake_wait, kTimeoutBounds.most);
  c.asked = now;
  if (c.state == Connection::State::accepting) say_accepted(run, c.two_way()->back);
  else ask(run, event.data);
  look_again(run, event.data);
}

/// A packet of a connection comes to the node it was sent to.
void Lanes::arrive_segment(RunState& run, Above above, const Event& event) {
  const std::uint32_t number = event.data;
  const NodeId node = event.node;
  const NodeId from = streams_.segments[number].from;
  const Network::Arrival arrival = transport_.network().arrive(from, node);
  if (arrival.kind == Network::Arrival::Kind::dropped)
    return lose_segment(run, number, node, arrival.fault, Drop::cut);
  if (arrival.kind == Network::Arrival::Kind::held) {
    transport_.hold_back(run, event, from, arrival.fault);
    return note_stall(run, number, Drop::cut, arrival.fault);
  }
  segment_at_door(run, above, event);
}

/// The network has let it pass. It counts as under way until the node has dealt with it, so that its
/// connection stays.
void Lanes::segment_at_door(RunState& run, Above above, const Event& event) {
  const std::uint32_t number = event.data;
  const NodeId node = event.node;
  const Connection& c = streams_.connections[streams_.segments[number].connection];
  prefetch(c);
  const bool is_there = transport_.addresses().own(node) == (node == c.to ? c.to_address : c.from_address);
  if (!run.nodes.is_up(node)) {
    if (is_there) answer_for_process(run, node, Segment{streams_.segments[number]});
    return lose_segment(run, number, node, kNoFault, Drop::node_down);
  }
  if (!is_there) return lose_segment(run, number, node, transport_.addresses().mover(node), Drop::moved);
  const bool is_for_host = streams_.segments[number].kind == Segment::Kind::open && c.two_way() &&
                           c.two_way()->settings.connects_in_pause;
  if (run.nodes.is_paused(node) && !c.runs_in_kernel() && !is_for_host) {
    run.park(event, node);
    return note_stall(run, number, Drop::none, run.paused[node].by);
  }
  const Segment segment = streams_.segments.take(number);
  run.hash(kSegmentHash + static_cast<std::uint64_t>(segment.kind), node);
  if (run.nodes.listens(node) && !c.remote() && !segment.is_from_firewall)
    transport_.note_heard(node, segment.from, run.nodes.local(node, run.scheduler.now()));
  take_segment(run, above, node, segment);
  Connection& after = streams_.connections[segment.connection];
  --after.in_flight;
  if (after.remote() && after.sends()) transport_.remoting().try_to_quieten(run, segment.connection);
  else settle(run, segment.connection);
}

void Lanes::take_segment(RunState& run, Above above, NodeId node, const Segment& segment) {
  const ConnectionIndex index = segment.connection;
  Connection& c = streams_.connections[index];
  using Kind = Segment::Kind;
  if (c.two_way() && segment.kind != Kind::fragment && segment.kind != Kind::acknowledge)
    return take_two_way(run, above, node, segment);
  if (segment.kind == Kind::open) {
    if (c.remote() && !transport_.remoting().accepts_connections(run, node)) {
      transmit(run, index, {.kind = Kind::refuse, .from = node}, kHeaderBytes);
      return;
    }
    // A late copy of the request must not revive a connection that was reset.
    if (c.reset_by != kNoFault && c.state != Connection::State::opening) return;
    c.reset_by = kNoFault;
    // After a restart, a late copy must not make the old fragments valid again. The answer breaks the
    // connection.
    const bool is_of_former_life =
        c.state != Connection::State::opening && c.accepted_by != run.nodes.incarnation(node);
    if (!c.known && !is_of_former_life) {
      c.forget_at_target();
      c.known = true;
    }
    transmit(run, index, {.kind = Kind::accept, .from = node, .incarnation = run.nodes.incarnation(node)},
             kHeaderBytes);
    return;
  }
  if (segment.kind == Kind::fragment) return take_fragment(run, above, node, segment);
  if (segment.is_from_firewall && node == c.to) return c.forget_at_target();
  if (c.state == Connection::State::over) return;
  switch (segment.kind) {
    case Kind::accept:
      if (c.state == Connection::State::opening) {
        c.state = Connection::State::open;
        c.accepted_by = segment.incarnation;
        c.finish_handshake(run.now());
        c.remote() ? transport_.remoting().on_connected(run, index) : pump(run, index);
      } else if (c.accepted_by != segment.incarnation) {
        break_stream(run, above, index, ConnectionEnd::reset);
      }
      break;
    case Kind::acknowledge:
      if (!c.sends()) break;
      take_acknowledgement(run, index, segment);
      room_again(run, above, index);
      break;
    case Kind::refuse:
    case Kind::reset: break_stream(run, above, index, ConnectionEnd::reset); break;
    default: break;
  }
}

void Lanes::take_acknowledgement(RunState& run, ConnectionIndex index, const Segment& segment) {
  Connection& c = streams_.connections[index];
  // The original packet has arrived, so the timeout was spurious. TCP's timestamps then give the longer round
  // trip (RFC 7323).
  const bool is_in_order = streams_.controls_congestion && segment.expected > segment.fragment.sequence;
  const bool is_late =
      (c.remote() || is_in_order) && c.flow->sender.is_backed_off() && !segment.fragment.again;
  const Duration waited = run.scheduler.now() - c.flow->sender.stuck_since();
  c.flow->sender.acknowledged(run.scheduler.now(), segment.fragment.sequence, segment.fragment.transmission,
                              segment.expected);
  if (is_late) c.flow->sender.follow_linux(waited);
  if (c.state == Connection::State::closing && c.flow->sender.is_done()) return let_go_of(run, index);
  pump(run, index);
}

/// A fragment comes: it is acknowledged, and the messages that it completes are handed to the node.
void Lanes::take_fragment(RunState& run, Above above, NodeId node, const Segment& segment) {
  const ConnectionIndex index = segment.connection;
  if (!streams_.connections[index].known) {
    transmit(run, index, {.kind = Segment::Kind::reset, .from = node}, kHeaderBytes);
    return watch_lone_fragment(run, index);
  }
  if (!greet(run, above, index)) return watch_lone_fragment(run, index);
  if (streams_.controls_congestion && run.takes_notes())
    note_early(run, streams_.connections[index], segment.fragment, streams_.messages);
  std::vector<std::uint32_t> completed = std::exchange(streams_.spare_list, {});
  streams_.connections[index].flow->receiver.receive(segment.fragment, completed);
  if (!acknowledge_at_once(run, streams_.connections[index], segment.fragment)) {
    transmit(run, index,
             {.kind = Segment::Kind::acknowledge,
              .from = node,
              .expected = streams_.connections[index].flow->receiver.expected(),
              .fragment = segment.fragment},
             kHeaderBytes);
    watch_lone_fragment(run, index);
  }
  for (std::uint32_t message : completed) {
    if (message == kFollowingMessage) message = streams_.connections[index].messages.front();
    if (streams_.connections[index].remote()) transport_.remoting().on_received(run, index, message);
    if (message == kFin) take_fin(run, above, index);
    if (is_stream_signal(message)) continue;
    auto& messages = streams_.connections[index].messages;
    auto* const found = std::find(messages.begin(), messages.end(), message);
    INVARIANT(found != messages.end(), "a message comes twice on a stream");
    messages.erase(found);
    const StreamMessage t = take_message(message);
    run.current = t.id;
    if (!is_heard(index)) {
      if (t.delayed_by != kNoFault) {
        --run.receipts[t.delayed_by.index()].delayed;
        ++run.receipts[t.delayed_by.index()].taken;
      }
      transport_.drop_packet(run, t.event(run.now(), segment.from, node), unpack(t.tag), Drop::stream_reset,
                             kNoFault);
      continue;
    }
    transport_.deliver(run, above, t.event(run.now(), segment.from, node), unpack(t.tag),
                       run.scheduler.now() - t.sent);
  }
  completed.clear();
  streams_.spare_list = std::move(completed);
}

void Lanes::count_delay(RunState& run, std::uint32_t number, FaultId fault) {
  Receipt& receipt = run.effect_of(fault);
  ++receipt.segments;
  const Segment& segment = streams_.segments[number];
  const Connection& c = streams_.connections[segment.connection];
  const auto* first = c.state == Connection::State::opening ? c.messages.begin() : c.messages.end();
  if (segment.kind == Segment::Kind::fragment)
    first = std::find(c.messages.begin(), c.messages.end(), segment.fragment.message);
  // Messages arrive in order, so the later ones wait too.
  for (const auto* message = c.messages.end(); message != first; ++receipt.delayed)
    if (std::exchange(streams_.messages[*--message].delayed_by, fault) == fault) break;
}

/// A packet of a connection does not arrive. Nothing tells its sender.
void Lanes::lose_segment(RunState& run, std::uint32_t number, NodeId to, FaultId fault, Drop why) {
  const bool is_rejected = why == Drop::cut && transport_.network().rejects(fault);
  // The reset ends the connection, so its messages do not wait. Remoting keeps them for the next connection.
  const Connection& way = streams_.connections[streams_.segments[number].connection];
  if (is_rejected && !way.remote() && streams_.segments[number].from == way.from) {
    ++run.effect_of(fault).segments;
    watch_lone_fragment(run, streams_.segments[number].connection);
  } else {
    note_stall(run, number, why, fault);
    if (fault != kNoFault) count_delay(run, number, fault);
  }
  const Segment segment = streams_.segments.take(number);
  run.hash(kLostSegmentHash + static_cast<std::uint64_t>(segment.kind), to);
  Connection& c = streams_.connections[segment.connection];
  if (fault != kNoFault && c.state == Connection::State::opening) c.handshake_lost_to = fault;
  if (is_rejected) transport_.firewall().reject(run, segment, fault);
  --c.in_flight;
  settle(run, segment.connection);
}

bool Lanes::is_awaited(const Event& event, const Tag& tag) const {
  if (tag.index != 0) return transport_.remoting().is_awaited(event);
  const Connection& c = streams_.connections[event.data];
  if (tag.kind == EventKind::stream_timer) return c.timer == event.id();
  return c.flow.get() != nullptr && c.flow->wake == event.id();
}

}  // namespace netsplit
