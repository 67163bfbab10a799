#include "sim/run/transport/transport.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/run/processors.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kDropHash = hash_name("drop");
constexpr std::uint64_t kNoPortHash = hash_name("no port");

/// The content of an empty message's packet.
struct Empty {};

/// Whether something in this world looks at more of a message than where it goes.
bool needs_packets(const Scenario& scenario) {
  return looks_at_messages(scenario) || std::any_of(scenario.groups.begin(), scenario.groups.end(),
                                                    [](const Group& g) { return g.cpu.has_value(); });
}

}  // namespace

Transport::Transport(const Blueprint& blueprint)
    : wraps_(needs_packets(blueprint.scenario)),
      network_(make_network(blueprint)),
      routes_(blueprint.routes),
      associations_(blueprint) {
  streams_.buffer = blueprint.scenario.network.streams.buffer;
  streams_.controls_congestion = blueprint.scenario.network.streams.controls_congestion();
  if (streams_.controls_congestion) network_.limit_queues();
  formats_.of_nodes = formats_of(blueprint.scenario);
  aside_ = wraps_ || is_routed();
  for (const Group& group : blueprint.scenario.groups)
    if (group.zone != zone_of(group.first)) zones_[group.first] = group.zone;
}

std::string_view Transport::zone_of(NodeId node) const {
  const auto next = zones_.upper_bound(node);
  return next == zones_.begin() ? std::string_view() : std::prev(next)->second;
}

/// Sends a message without a lane at key.sent, which is now. A datagram may get a second copy.
void Transport::launch(RunState& run, PacketKey& key, std::uint32_t tag, BodyId body,
                       const LeavingMessage& leaving) {
  if (const RemoteStream stream = associations_.stream_for(key.from, unpack(tag));
      stream != RemoteStream::none)
    return remoting().send(run, key, stream, tag, body, leaving);
  FaultId doubling = kNoFault;
  const bool twice =
      network_.may_duplicate() && network_.reaches(key.from, key.to) && network_.duplicates(key, doubling);
  const BodyId copy = twice && body != kNoBody ? run.bodies.duplicate(body) : kNoBody;
  send_copy(run, key, tag, body, leaving);
  if (!twice) return;
  ++run.counters.duplicated;
  if (doubling != kNoFault) ++run.effect_of(doubling).doubled;
  key.ordinal |= 0x80000000U;
  LeavingMessage again = leaving;
  again.kind = RecordKind::duplicated;
  send_copy(run, key, tag, copy, again);
}

void Transport::send(RunState& run, Above above, const Effect& e, NodeId node, LayerId layer) {
  INVARIANT(e.node.value < run.nodes.size(),
            Text{"a message to a node that does not exist", "un mensaje para un nodo que no existe"});
  const SimTime now = run.scheduler.now();
  const PortId port = run.layer(layer).ports[e.slot];
  const PortEntry served = run.group(e.node).ports[port.index()];
  const BodyId body = e.body == kNoBody && wraps_ ? run.bodies.store(Empty{}) : e.body;
  const std::uint32_t tag = pack(body == kNoBody ? EventKind::bare_message : EventKind::message,
                                 static_cast<std::uint8_t>(served.first_message + e.index), served.layer);
  if (body != kNoBody) {
    Packet& packet = run.bodies.packet(body);
    packet.from = node;
    packet.to = e.node;
    packet.sent = now;
    packet.bytes = static_cast<std::uint32_t>(e.a);
    if (wraps_ && !addresses_.are_plain()) [[unlikely]]
      write_addresses(packet);
  }
  ++run.counters.sent;
  const LeavingMessage leaving{.bytes = e.a, .layer = layer, .slot = e.slot, .index = e.index};
  PacketKey key{node, e.node, run.wiring().port_hashes[port.index()], now, 0};
  if (node == e.node) {  // to itself: no network between
    const EventId message = run.scheduler.schedule(now, tag, node, body == kNoBody ? node.value : body.value);
    if (run.is_watched()) tell_leaving(run, key, body, leaving, message, Duration{0});
    return;
  }
  key.ordinal = run.ordinal++;
  Lane lane;
  if (!e.about.none()) [[unlikely]] {
    lane = Lane::of_words(e.about.value, static_cast<std::uint64_t>(e.b));
    if (lane == kOneDatagram) lane = {};
  } else if (e.a > kLargestDatagram) [[unlikely]] {
    if (associations_.stream_for(node, unpack(tag)) == RemoteStream::none) lane = kLargeLane;
  }
  if (run.nodes.has_processor(node) && !run.layer(layer).supervises) [[unlikely]]
    return above.post(node, {key, lane, tag, body, leaving.record(node, e.node)});
  if (!lane.none()) [[unlikely]]
    return lanes().send(run, above, key, lane, tag, body, leaving.record(node, e.node));
  launch(run, key, tag, body, leaving);
}

void Transport::depart(RunState& run, Above above, Departure& departure) {
  departure.key.sent = run.scheduler.now();
  departure.key.ordinal = run.ordinal++;
  if (departure.body != kNoBody) run.bodies.packet(departure.body).sent = run.scheduler.now();
  if (!departure.lane.none())
    return lanes().send(run, above, departure.key, departure.lane, departure.tag, departure.body,
                        departure.told);
  const Record& told = departure.told;
  launch(run, departure.key, departure.tag, departure.body,
         {told.b, told.layer, static_cast<std::uint16_t>(told.about), told.index});
}

/// Hands one copy of a packet to the network and schedules its arrival, or drops it.
void Transport::send_copy(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                          const LeavingMessage& leaving) {
  if (aside_) [[unlikely]]
    return send_aside(run, key, tag, body, leaving);
  send_straight(run, key, tag, body, leaving);
}

/// For worlds in which messages have an envelope, or more than one link to cross.
void Transport::send_aside(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                           const LeavingMessage& leaving) {
  seal(run, body, key.from);
  const NodeId via =
      needs_gateway(run, body, key.to) ? run.blueprint->scenario.network.gateway->node : kNobody;
  if (via != kNobody || is_routed())
    return set_out(run, key, tag, body, via, leaving.record(key.from, key.to));
  const EventId message = send_straight(run, key, tag, body, leaving);
  if (message != kNoEvent && !intruders_.active.empty())
    tap(run, key, tag, body, {message, leaving.layer, leaving.index, leaving.slot});
}

/// One draw of the network decides when it arrives, or whether. The message, or kNoEvent if it was dropped.
EventId Transport::send_straight(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                                 const LeavingMessage& leaving) {
  const Fate fate = network_.send(key, static_cast<std::uint32_t>(leaving.bytes));
  if (fate.queued || network_.last_bad_run() != 0) [[unlikely]]
    on_offered(run, fate, key.from);
  const std::uint32_t data = body == kNoBody ? key.from.value : body.value;
  if (fate.drop == Drop::none) [[likely]] {
    if (fate.fault != kNoFault) ++run.effect_of(fate.fault).delayed;
    const EventId message = run.scheduler.schedule(key.sent + fate.delay, tag, key.to, data);
    if (!run.is_watched()) return message;
    tell_leaving(run, key, body, leaving, message, fate.delay, fate.fault);
    if (run.takes_notes()) note_crossing(run, {key.from, key.to, leaving.bytes, message}, fate);
    return message;
  }
  const EventId message = run.scheduler.allocate_id();
  if (run.is_watched()) tell_leaving(run, key, body, leaving, message, Duration{0});
  if (run.takes_notes()) note_crossing(run, {key.from, key.to, leaving.bytes, message}, fate);
  drop_packet(run, Event::make(key.sent, message, tag, key.to, data), unpack(tag), fate.drop, fate.fault);
  return kNoEvent;
}

void Transport::tell_leaving(RunState& run, const PacketKey& key, BodyId body, const LeavingMessage& leaving,
                             EventId message, Duration delay, FaultId slowed_by) {
  Record told = leaving.record(key.from, key.to);
  told.event = message;
  told.a = ns(delay);
  told.fault = slowed_by;
  told.body = body == kNoBody ? nullptr : run.bodies.body(body);
  run.tell(told);
}

void Transport::on_offered(RunState& run, const Fate& fate, NodeId from) {
  if (network_.last_bad_run() != 0)
    run.judge.on_measure(NetworkMeasure::bad_run, static_cast<std::int64_t>(network_.last_bad_run()), from);
  if (!fate.queued) return;
  const Transmitter::Turn& turn = network_.last_turn();
  run.judge.on_measure(NetworkMeasure::found, turn.found, from);
  if (!turn.accepted) return;
  if (fate.drop == Drop::none) network_.name_last_packet(run.scheduler.next_id());
  run.judge.on_measure(NetworkMeasure::wait, turn.waited.count(), from);
  run.judge.on_measure(NetworkMeasure::sojourn, turn.sojourn().count(), from);
}

void Transport::note_crossing(const RunState& run, const Offered& packet, const Fate& fate) const {
  if (!fate.queued && fate.fault == kNoFault && network_.zones() == nullptr) return;
  const Transmitter::Turn turn = fate.queued ? network_.last_turn() : Transmitter::Turn{};
  run.note({.kind = NoteKind::crossed,
            .index = causes::kLink,
            .node = packet.from,
            .which = {.peer = packet.to, .has = turn.found},
            .message = packet.message,
            .amount = packet.bytes,
            .is_timed = fate.queued,
            .waits = turn.waited,
            .lasts = turn.serialised,
            .is_fragment = packet.is_fragment,
            .drop = static_cast<std::uint8_t>(fate.drop),
            .fault = fate.fault});
}

void Transport::arrive(RunState& run, Above above, const Event& event, const Tag& tag) {
  const NodeId from = run.sender(event, tag);
  const Network::Arrival arrival =
      from == event.node ? Network::Arrival{} : network_.arrive(from, event.node);
  if (arrival.kind == Network::Arrival::Kind::passes) [[likely]] {
    deliver(run, above, event, tag);
  } else if (arrival.kind == Network::Arrival::Kind::dropped) {
    drop_packet(run, event, tag, Drop::cut, arrival.fault);
  } else {
    hold_back(run, event, from, arrival.fault);
    if (run.is_watched())
      run.tell({.kind = RecordKind::held,
                .index = tag.index,
                .layer = tag.layer,
                .event = event.id(),
                .node = event.node,
                .other = from,
                .fault = arrival.fault});
  }
}

void Transport::deliver(RunState& run, Above above, const Event& event, const Tag& tag, Duration took,
                        bool in_turn) {
  const NodeId node = event.node;
  if (wraps_ && !addresses_.are_plain() && !arrives_at_address(run, event, tag)) [[unlikely]]
    return drop_packet(run, event, tag, Drop::moved, addresses_.mover(node));
  if (tag.layer == kNoLayer) return drop_packet(run, event, tag, Drop::no_port, kNoFault);
  const LayerWiring& layer = run.layer(tag.layer);
  if (!run.nodes.is_plain(node)) [[unlikely]] {
    if (run.nodes.status(node) == NodeStatus::down)
      return drop_packet(run, event, tag, Drop::node_down, kNoFault);
    if (run.nodes.status(node) == NodeStatus::absent)
      return drop_packet(run, event, tag, Drop::node_absent, kNoFault);
    if (layer.height >= run.nodes.stopped_from(node))
      return drop_packet(run, event, tag, Drop::stopped, kNoFault);
    if (run.nodes.is_paused(node) && !layer.supervises) return run.park(event, node);
    if (run.nodes.listens(node) && !in_turn)
      traffic_.note(node, run.sender(event, tag), run.nodes.local(node, run.scheduler.now()));
    if (run.nodes.has_processor(node) && !in_turn && !layer.supervises) return above.line_up(event, took);
  }
  if (wraps_ && !opens(run, event, tag)) return;
  above.take_in(event, tag, took);
}

void Transport::drop_packet(RunState& run, const Event& event, const Tag& tag, Drop why, FaultId fault) {
  ++run.counters.dropped[static_cast<std::size_t>(why)];
  if (fault != kNoFault) ++run.effect_of(fault).taken;
  if (auto& first = run.oddities.first_dropped[static_cast<std::size_t>(why)]; !first)
    first = {run.sender(event, tag), event.node};
  const std::uint64_t what =
      tag.layer == kNoLayer ? kNoPortHash : run.layer(tag.layer).message_hashes[tag.index];
  run.hash(what ^ (kDropHash + static_cast<std::uint64_t>(why)), event.node);
  const BodyId body = tag.kind == EventKind::message ? BodyId{event.data} : kNoBody;
  if (run.is_watched())
    run.tell({.kind = RecordKind::dropped,
              .drop = why,
              .index = tag.index,
              .layer = tag.layer,
              .event = event.id(),
              .node = event.node,
              .other = run.sender(event, tag),
              .fault = fault,
              .body = body == kNoBody ? nullptr : run.bodies.body(body)});
  if (body != kNoBody) run.bodies.release(body);
}

void Transport::discard(RunState& run, const Event& event, Drop why, FaultId fault) {
  const Tag tag = unpack(event.tag());
  if (carries_message(tag.kind)) drop_packet(run, event, tag, why, fault);
  else if (tag.kind == EventKind::segment) lanes().lose_segment(run, event.data, event.node, fault, why);
  else if (tag.kind == EventKind::hop || tag.kind == EventKind::translated) lose(run, event.data, why, fault);
}

/// A packet has come to a link that the fault holds.
void Transport::hold_back(RunState& run, const Event& event, NodeId from, FaultId fault) {
  ++run.effect_of(fault).held;
  held_[fault].push_back({event, from});
}

bool Transport::is_segment(const Event& packet) const {
  const EventKind kind = unpack(packet.tag()).kind;
  return (kind == EventKind::hop ? unpack(transits_[packet.data].tag).kind : kind) == EventKind::segment;
}

void Transport::let_go(RunState& run, FaultId fault) {
  const auto found = held_.find(fault);
  if (found == held_.end()) return;
  const std::vector<Held> packets = std::move(found->second);
  held_.erase(found);
  for (const Held& held : packets) {
    const EventId id =
        run.scheduler.schedule(run.scheduler.now(), held.event.tag(), held.event.node, held.event.data);
    const Tag tag = unpack(held.event.tag());
    // Nobody is told of the packets of streams.
    if (is_segment(held.event)) continue;
    Record told{.kind = RecordKind::released,
                .index = tag.index,
                .layer = tag.layer,
                .event = id,
                .node = held.event.node,
                .other = held.from,
                .fault = fault,
                .a = static_cast<std::int64_t>(held.event.id().value)};
    if (tag.kind == EventKind::hop) {
      Transit& packet = transits_[held.event.data];
      told.node = packet.to;
      told.other = packet.from;
      told.a = static_cast<std::int64_t>(std::exchange(packet.message, id).value);
    }
    if (run.is_watched()) run.tell(told);
  }
}

std::uint32_t Transport::begin_transit(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                                       Record told) {
  told.event = run.scheduler.allocate_id();
  const auto bytes = static_cast<std::uint32_t>(std::max<std::int64_t>(told.b, 1));
  const std::uint32_t message =
      streams_.messages.add({.id = told.event, .sent = key.sent, .tag = tag, .body = body, .bytes = bytes});
  if (is_observed(run)) announce(run, key, tag, body, told);
  return message;
}

void Transport::announce(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, Record told) {
  told.body = body == kNoBody ? nullptr : run.bodies.body(body);
  if (run.is_watched()) run.tell(told);
  if (aside_) [[unlikely]] {
    seal(run, body, key.from);
    if (!intruders_.active.empty())
      tap(run, key, tag, body, {told.event, told.layer, told.index, static_cast<std::uint16_t>(told.about)});
  }
}

ConnectionState Transport::connection(NodeId node, LayerId layer, NodeId peer, Lane lane) const {
  // Messages without a lane use the association of remoting, which is open after its handshake.
  if (lane.none()) {
    const std::size_t number = associations_.numbers.find(node, peer);
    const bool is_open = number < associations_.all.size() && associations_.all[number].peer_life;
    return {.phase = is_open ? ConnectionState::Phase::open : ConnectionState::Phase::none};
  }
  const ConnectionIndex found = streams_.current.find({node, peer, lane});
  if (found == kNoConnection) return {};
  const Connection& c = streams_.connections[found];
  if (!c.two_way()) return {};
  const auto user = std::find(c.flow->users.begin(), c.flow->users.end(), layer) - c.flow->users.begin();
  const std::int64_t queued = c.flow->sender.buffered(static_cast<std::uint32_t>(user));
  const ConnectionIndex back = c.two_way()->back;
  return {.phase = c.state == Connection::State::open ? ConnectionState::Phase::open
                                                      : ConnectionState::Phase::opening,
          .queued = Bytes{queued},
          .room = Bytes{std::max<std::int64_t>(streams_.buffer_of(c).count - queued, 0)},
          .sent = c.flow->sender.cut_so_far(),
          .received = back == kNoConnection ? 0 : streams_.connections[back].flow->receiver.expected()};
}

void Transport::forget(RunState& run, NodeId node) {
  traffic_.forget(node);
  remoting().forget(run, node);
  lanes().forget(run, node);
}

}  // namespace netsplit
