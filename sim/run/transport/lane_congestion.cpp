// The parts of congestion control that depend on a connection's route: the order of its packets, the notes
// about its window, and the estimate of what a run without congestion control gets wrong.

#include <algorithm>
#include <bit>
#include <cmath>

#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

/// The current route of a connection, without its queues.
struct TcpRoute {
  Duration round_trip{0};
  double loss = 0;
  /// The slowest link, and the seconds that it needs for a byte.
  std::pair<NodeId, NodeId> slowest{kNobody, kNobody};
  double byte_time = 0;
  FaultId fault = kNoFault;
};

double mean_loss(const Link& link) {
  const BurstLoss bursts = link.bursts.value_or(BurstLoss{});
  const double bad =
      bursts.to_bad.value > 0 ? bursts.to_bad.value / (bursts.to_bad.value + bursts.to_good.value) : 0;
  return link.loss.value + link.corrupt.value + bad * bursts.loss_bad.value +
         (1 - bad) * bursts.loss_good.value;
}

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
    route.loss += mean_loss(link);
    const auto bits = static_cast<double>(link.bandwidth.bits_per_second);
    if (bits <= 0 || 8 / bits <= route.byte_time) continue;
    route.byte_time = 8 / bits;
    route.slowest = {near, far};
  }
  return route;
}

/// Estimates the time of a transfer on a new connection. Returns what would make TCP much slower.
std::optional<Oddities::UnlikeTcp::Why> slower_with_tcp(const TcpRoute& route, double bytes,
                                                        Bytes receive_window) {
  using Why = Oddities::UnlikeTcp::Why;
  constexpr double kMuchSlower = 1.5, kLeastDifference = 0.02, kTimeout = 0.2;  // a factor, and seconds
  const double trip = std::chrono::duration<double>(route.round_trip).count(),
               sending = bytes * route.byte_time;
  const double much = sending + std::max((kMuchSlower - 1) * (1.5 * trip + sending), kLeastDifference);
  // Mathis et al. 1997. A second loss in a small window also needs a timeout.
  const double packets = bytes / (kEthernetBytes - kTcpHeaderBytes);
  const double lossy =
      packets * (trip * std::sqrt(route.loss / 1.5) + 2 * route.loss * route.loss * kTimeout);
  if (packets * route.loss >= 0.5 && lossy > much) return Why::loss;
  // In slow start, the link is idle for the rest of each round trip.
  double distant = sending;
  for (std::int64_t window = kInitialWindowBytes;
       static_cast<double>(2 * window - kInitialWindowBytes) < bytes; window *= 2)
    distant += std::max(0.0, trip - static_cast<double>(window) * route.byte_time);
  distant = std::max(distant, trip * bytes / static_cast<double>(receive_window.count));
  return distant > much ? std::optional(Why::distance) : std::nullopt;
}

}  // namespace

Duration Lanes::delay_in_order(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                               Duration delay) {
  SimTime& last = streams_.connections[streams_.segments[number].connection].flow->tcp->arrivals[link];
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

void Lanes::compare_with_tcp(RunState& run, Connection& c, bool has_overflowed) const {
  const StreamSettings& settings = run.blueprint->scenario.network.streams;
  // A longer backlog may show that loss matters more than the distance.
  const auto& known = run.oddities.unlike_tcp;
  if (settings.congestion || (known && known->why != Oddities::UnlikeTcp::Why::distance)) return;
  const std::int64_t backlog = c.flow->sender.backlog();
  const std::pair state(static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(backlog))),
                        static_cast<std::uint32_t>(transport_.network().changes()));
  if (!has_overflowed && state.first <= c.flow->compared.first && state.second == c.flow->compared.second)
    return;
  c.flow->compared = state;
  const TcpRoute route = tcp_route(transport_, c);
  // Only the sender's own link holds it back, so the whole backlog waits at a later one.
  constexpr std::int64_t kFlood = 300 * kEthernetBytes;
  constexpr double kLongQueue = 0.3;  // s
  const auto bytes = static_cast<double>(backlog);
  const bool floods =
      route.slowest.first != c.from && backlog > kFlood && bytes * route.byte_time > kLongQueue;
  if (const auto why = has_overflowed || floods ? Oddities::UnlikeTcp::Why::queue
                                                : slower_with_tcp(route, bytes, settings.receive_window))
    run.oddities.unlike_tcp = {*why, c.from, c.to};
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
