// Packets that go over several links, store and forward: one event a hop. And how routes follow the world.

#include <algorithm>
#include <limits>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

/// Routes that do not agree can send a packet in circles; as IP's time to live, this ends it.
constexpr std::uint32_t kMostHops = 255;
constexpr std::uint64_t kConvergeHash = hash_name("routes converge");

}  // namespace

std::optional<std::span<const NodeId>> Transport::neighbours(NodeId node) const {
  if (!is_routed()) return {};
  return routes_.topology()->neighbours_of(node);
}

Duration Transport::distance(NodeId from, NodeId to) const {
  if (from == to) return Duration{0};
  if (!is_routed()) return network_.mean_delay(from, to);
  const Topology& topology = *routes_.topology();
  const std::vector<LinkIndex> path = routes_.path(from, to);
  if (path.empty()) return kForever - kStart;
  Duration way{0};
  for (const LinkIndex link : path) way += network_.mean_delay(topology.from(link), topology.to(link));
  return way;
}

/// O(nodes) where every two are linked and this one is cut off, else about O(1).
bool Transport::is_cut_off(NodeId node) const {
  if (!is_routed()) return network_.is_cut_off(node);
  const auto next = routes_.topology()->neighbours_of(node);
  return std::all_of(next.begin(), next.end(), [&](NodeId to) { return network_.is_down(node, to); });
}

/// A packet leaves its sender; the `sent` record is told before what happens to it on the first link.
void Transport::set_out(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, NodeId via,
                        Record told) {
  const std::uint64_t who = combine(std::uint64_t{key.from.value} << 32 | key.to.value, key.port_hash);
  const std::uint64_t when = combine(static_cast<std::uint64_t>(ns(key.sent)), key.ordinal);
  const std::uint32_t packet = transits_.add({.message = run.scheduler.allocate_id(),
                                              .from = key.from,
                                              .to = key.to,
                                              .at = key.from,
                                              .via = via,
                                              .tag = tag,
                                              .body = body,
                                              .bytes = static_cast<std::uint32_t>(told.b),
                                              .sent = key.sent,
                                              .key = combine(who, when),
                                              .layer = told.layer,
                                              .index = told.index,
                                              .slot = static_cast<std::uint16_t>(told.about)});
  told.event = transits_[packet].message;
  told.body = body == kNoBody ? nullptr : run.bodies.body(body);
  if (run.is_watched()) run.tell(told);
  if (via == key.from) enter_gateway(run, packet);
  else forward(run, packet);
}

/// Over the next link on the way, from where the packet is.
Fate Transport::forward(RunState& run, std::uint32_t packet) {
  Transit& t = transits_[packet];
  NodeId next = t.via == kNobody ? t.to : t.via;
  if (is_routed()) {
    const LinkIndex link = routes_.next(t.at, next);
    const bool in_circles = link != kNoLink && ++t.hops > kMostHops;
    if (link == kNoLink || in_circles) {
      const Drop why = in_circles ? Drop::too_many_hops : Drop::no_route;
      lose(run, packet, why, kNoFault);
      return {.drop = why};
    }
    next = routes_.topology()->to(link);
  }
  const SimTime now = run.scheduler.now();
  const Fate fate = network_.send({t.at, next, t.key, now, 0}, t.bytes);
  on_offered(run, fate, t.at);
  if (run.takes_notes()) {
    if (unpack(t.tag).kind == EventKind::segment)
      lanes().note_crossing(run, t.body.value, {t.at, next}, t.bytes, fate);
    else note_crossing(run, {t.at, next, t.bytes, t.message}, fate);
  }
  if (fate.drop != Drop::none) {
    lose(run, packet, fate.drop, fate.fault);
    return fate;
  }
  const Tag tag = unpack(t.tag);
  if (fate.fault != kNoFault && std::exchange(t.delayed_by, fate.fault) != fate.fault) {
    if (tag.kind == EventKind::segment) lanes().count_delay(run, t.body.value, fate.fault);
    else ++run.effect_of(fate.fault).delayed;
  }
  const bool keeps_order = streams_.controls_congestion && tag.kind == EventKind::segment;
  const Duration delay =
      keeps_order ? lanes().delay_in_order(run, t.body.value, {t.at, next}, fate.delay) : fate.delay;
  run.scheduler.schedule(now + delay, pack(EventKind::hop, tag.index, tag.layer), next, packet);
  if (!intruders_.active.empty() && tag.kind != EventKind::segment) [[unlikely]]
    tap(run, {t.at, next, t.key, now, 0}, t.tag, t.body, {t.message, t.layer, t.index, t.slot});
  return fate;
}

/// A packet comes over a link to `event.node`, its target or a node on the way.
void Transport::arrive_hop(RunState& run, Above above, const Event& event, const Tag& tag) {
  const std::uint32_t packet = event.data;
  Transit& t = transits_[packet];
  const bool is_segment = unpack(t.tag).kind == EventKind::segment;
  if (!is_segment) run.current = t.message;
  const Network::Arrival arrival = network_.arrive(t.at, event.node);
  if (arrival.kind == Network::Arrival::Kind::dropped) return lose(run, packet, Drop::cut, arrival.fault);
  if (arrival.kind == Network::Arrival::Kind::held) {
    hold_back(run, event, t.at, arrival.fault);
    if (is_segment) lanes().note_stall(run, t.body.value, Drop::cut, arrival.fault);
    if (run.is_watched() && !is_segment)
      run.tell({.kind = RecordKind::held,
                .index = tag.index,
                .layer = tag.layer,
                .event = t.message,
                .node = t.to,
                .other = t.from,
                .fault = arrival.fault});
    return;
  }
  if (event.node == t.via) return enter_gateway(run, packet);
  if (event.node == t.to && is_segment) {
    const Transit arrived = transits_.take(packet);
    return lanes().segment_at_door(
        run, above, Event::make(event.time, event.id(), arrived.tag, arrived.to, arrived.body.value));
  }
  if (event.node == t.to && t.via == kNobody) return hand_over(run, above, packet);
  if (!run.nodes.is_up(event.node))
    return lose(run, packet,
                run.nodes.status(event.node) == NodeStatus::absent ? Drop::node_absent : Drop::node_down,
                kNoFault);
  t.at = event.node;
  forward(run, packet);
}

/// A packet is at its target.
void Transport::hand_over(RunState& run, Above above, std::uint32_t packet) {
  const Transit arrived = transits_.take(packet);
  deliver(run, above, packet_event(run, arrived), unpack(arrived.tag), run.scheduler.now() - arrived.sent);
}

/// The event that a packet is to the rest of the simulation: at its target, under its own identity.
Event Transport::packet_event(const RunState& run, const Transit& t) const {
  return Event::make(run.scheduler.now(), t.message, t.tag, t.to,
                     t.body == kNoBody ? t.from.value : t.body.value);
}

void Transport::lose(RunState& run, std::uint32_t packet, Drop why, FaultId fault) {
  const Transit lost = transits_.take(packet);
  if (unpack(lost.tag).kind == EventKind::segment)
    return lanes().lose_segment(run, lost.body.value, lost.to, fault, why);
  drop_packet(run, packet_event(run, lost), unpack(lost.tag), why, fault);
}

bool Transport::reaches(const RunState& run, NodeId from, NodeId to) const {
  if (!is_routed()) return network_.reaches(from, to);
  for (NodeId at = from; at != to;) {
    const LinkIndex link = routes_.next(at, to);
    if (link == kNoLink) return false;
    const NodeId next = routes_.topology()->to(link);
    if (!network_.reaches(at, next) || (next != to && !run.nodes.is_up(next))) return false;
    at = next;
  }
  return true;
}

/// Routes avoid from now on what is cut or down, and use again what is not.
void Transport::converge(RunState& run) {
  converging_ = false;
  const Topology& topology = *routes_.topology();
  std::vector<LinkIndex> cut;
  for (LinkIndex link = 0; link < topology.link_count(); ++link)
    if (network_.is_down(topology.from(link), topology.to(link))) cut.push_back(link);
  NodeSet down;
  for (std::uint32_t n = 0; n < run.nodes.size(); ++n)
    if (!run.nodes.is_up(NodeId{n})) down.push_back(NodeId{n});
  routes_.set_down(cut, down);
  run.hash(kConvergeHash, NodeId{0});
}

void Transport::follow_changes(RunState& run) {
  if (!is_routed() || converging_) return;
  converging_ = true;
  run.scheduler.schedule(run.scheduler.now() + run.blueprint->scenario.network.convergence,
                         pack(EventKind::converge, 0, kNoLayer), NodeId{0}, 0);
}

void Transport::avoid_absent(const NodeTable& nodes) {
  if (!is_routed()) return;
  NodeSet absent;
  for (std::uint32_t n = 0; n < nodes.size(); ++n)
    if (!nodes.is_up(NodeId{n})) absent.push_back(NodeId{n});
  if (!absent.empty()) routes_.set_down({}, absent);
}

Bytes Transport::path_mtu(const RunState& run, NodeId from, NodeId to) const {
  if (!is_routed()) return network_.mtu(from, to);
  Bytes least{std::numeric_limits<std::int64_t>::max()};
  std::uint32_t hops = 0;
  for (NodeId at = from; at != to && hops < run.nodes.size(); ++hops) {
    const LinkIndex link = routes_.next(at, to);
    if (link == kNoLink) break;
    const NodeId next = routes_.topology()->to(link);
    least.count = std::min(least.count, network_.mtu(at, next).count);
    at = next;
  }
  return least;
}

std::vector<std::pair<NodeId, NodeId>> Transport::links_between(NodeId from, NodeId to) const {
  if (!is_routed()) return {{from, to}};
  std::vector<std::pair<NodeId, NodeId>> links;
  for (const LinkIndex link : routes_.path(from, to))
    links.emplace_back(routes_.topology()->from(link), routes_.topology()->to(link));
  return links;
}

}  // namespace netsplit
