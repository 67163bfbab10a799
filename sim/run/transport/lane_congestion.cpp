// The parts of congestion control that depend on a connection's route: the order of its packets, the notes
// about its window, and the short path of a lone packet.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

/// The current route of a connection, without its queues.
struct TcpRoute {
  Duration round_trip{0};
  /// The slowest link, and the seconds that it needs for a byte.
  std::pair<NodeId, NodeId> slowest{kNobody, kNobody};
  double byte_time = 0;
  FaultId fault = kNoFault;
};

TcpRoute tcp_route(const Transport& transport, const Connection& c) {
  const Network& network = transport.network();
  const auto delay_of = [&](NodeId from, NodeId to) {
    const LinkValues::Line& line = network.line_now(from, to);
    return mean(line.link.delay) + mean(line.extra_delay) +
           (line.link.jitter ? mean(*line.link.jitter) : Duration{0});
  };
  TcpRoute route;
  for (const auto& [near, far] : transport.links_between(c.from, c.to)) {
    route.round_trip += delay_of(near, far) + delay_of(far, near);
    for (const FaultId fault : {network.degraded_by(far, near), network.degraded_by(near, far)})
      if (fault != kNoFault) route.fault = fault;
    const Link& link = network.line_now(near, far).link;
    const auto bits = static_cast<double>(link.bandwidth.bits_per_second);
    if (bits <= 0 || 8 / bits <= route.byte_time) continue;
    route.byte_time = 8 / bits;
    route.slowest = {near, far};
  }
  return route;
}

}  // namespace

Duration Lanes::delay_in_order(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                               Duration delay) {
  SimTime& last = streams_.connections[streams_.segments[number].connection].flow->tcp->last_arrival(link);
  if (last <= run.now() + delay || transport_.network().line_now(link.first, link.second).link.reorder)
    last = run.now() + delay;
  return last - run.now();
}

void Lanes::note_limit(const RunState& run, Connection& c) const {
  const std::pair now(c.flow->sender.limit(), c.flow->sender.losses());
  if (std::exchange(c.flow->tcp->noted, now) == now) return;
  const TcpRoute route = tcp_route(transport_, c);
  const FaultId fault = c.flow->sender.is_backed_off() && c.last_stall ? c.last_stall->fault : route.fault;
  const causes::SenderState state{now.first,        now.second,          fault,
                                  route.round_trip, route.slowest.first, route.slowest.second};
  run.note({.kind = NoteKind::limited,
            .index = causes::kLane,
            .node = c.from,
            .which = {.label = c.lane, .peer = c.to},
            .sender = &state});
}

/// The acknowledgement of a lone packet releases nothing, so on a healthy link it needs no event. That halves
/// the events of a request. Returns false, and does nothing, if it must travel.
bool Lanes::acknowledge_at_once(RunState& run, Connection& c, const Fragment& fragment) {
  Network& network = transport_.network();
  StreamSender& sender = c.flow->sender;
  if (!streams_.controls_congestion || c.remote() || c.state != Connection::State::open ||
      !sender.has_lone_fragment() || c.flow->receiver.expected() != sender.cut_so_far() ||
      !c.flow->waiting.empty() || !run.nodes.is_plain(c.from) || transport_.is_routed() ||
      !network.only_delays(c.to, c.from))
    return false;
  const Fate fate = network.send({c.to, c.from, c.serial, run.now(), c.packets++}, kTcpHeaderBytes);
  if (run.takes_notes()) transport_.note_crossing(run, {c.to, c.from, kTcpHeaderBytes}, fate);
  sender.acknowledged(run.now() + fate.delay, fragment.sequence, fragment.transmission, sender.cut_so_far());
  INVARIANT(sender.is_done(), "the lone fragment has arrived");
  return true;
}

/// Invariant: a connection with an outstanding packet has a timer, unless that packet is alone and arrives
/// before any deadline. Each arrival that does not end in acknowledge_at_once() therefore calls this.
void Lanes::watch_lone_fragment(RunState& run, ConnectionIndex index) {
  const Connection& c = streams_.connections[index];
  if (streams_.controls_congestion && c.timer == kNoEvent && c.sends()) look_again(run, index);
}

Bytes Transport::congestion_window() const {
  if (!streams_.controls_congestion) return Bytes{0};
  std::pair<std::int64_t, Bytes> busiest{};
  for (const auto& [node, all] : streams_.of_node)
    for (const ConnectionIndex index : all)
      if (const Connection& c = streams_.connections[index]; c.from == node && c.sends())
        busiest = std::max(busiest, {c.flow->sender.backlog(), c.flow->sender.congestion_window()->size()});
  return busiest.second;
}

}  // namespace netsplit
