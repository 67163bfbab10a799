#include "sim/run/transport/firewall.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

/// A protocol may connect again as soon as it is refused, so time must pass even on links without a delay.
constexpr Duration kQuickestAnswer = std::chrono::microseconds{100};

}  // namespace

void Firewall::reject(RunState& run, const Segment& packet, FaultId fault) {
  using Kind = Segment::Kind;
  // RFC 9293, 3.5.2: nobody answers a reset.
  if (packet.kind == Kind::reset || packet.kind == Kind::refuse) return;
  const Connection& c = streams_.connections[packet.connection];
  // The firewall stands halfway, so there and back is the distance between the ends.
  const Duration trip =
      transport_.network().own_mean_delay(packet.from, packet.from == c.from ? c.to : c.from);
  send(run, packet.connection,
       {packet.kind == Kind::open ? Kind::refuse : Kind::reset, packet.from, std::max(trip, kQuickestAnswer)},
       fault);
}

void Firewall::reset(RunState& run, const std::vector<PairRule>& links, FaultId fault) {
  const auto has_link = [&](NodeId from, NodeId to) {
    return std::ranges::any_of(links, [&](const PairRule& rule) { return rule.holds(from, to); });
  };
  transport_.remoting().activate_all(run,
                                     [&](NodeId a, NodeId b) { return has_link(a, b) || has_link(b, a); });
  for (const auto& [node, connections] : streams_.of_node)
    for (const ConnectionIndex index : connections) {
      const Connection& c = streams_.connections[index];
      // Each end of a two-way connection is the sender of one way.
      const bool is_open = node == c.from ? c.sends() : !c.two_way() && c.known && c.sends();
      if (is_open && run.nodes.is_up(node) && has_link(node, node == c.from ? c.to : c.from))
        send(run, index, {.to = node}, fault);
    }
}

void Firewall::send(RunState& run, ConnectionIndex index, const Answer& answer, FaultId fault) {
  Connection& c = streams_.connections[index];
  INVARIANT(answer.to == c.from || answer.to == c.to, "a reset goes to an end of its connection");
  if (c.reset_by == kNoFault && c.state != Connection::State::over)
    ++(c.state == Connection::State::opening ? run.effect_of(fault).refused : run.effect_of(fault).reset);
  c.reset_by = fault;
  if (c.two_way() && c.two_way()->back != kNoConnection)
    streams_.connections[c.two_way()->back].reset_by = fault;
  ++c.in_flight;
  const std::uint32_t number = streams_.segments.add({.kind = answer.kind,
                                                      .is_from_firewall = true,
                                                      .connection = index,
                                                      .from = answer.to == c.from ? c.to : c.from});
  run.scheduler.schedule(run.now() + answer.delay, pack(EventKind::segment, kFirewallSegment, kNoLayer),
                         answer.to, number);
}

}  // namespace netsplit
