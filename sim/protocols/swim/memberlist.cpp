// The channels that memberlist adds to the paper's protocol: gossip, pings over TCP, the exchange of whole
// lists, and the announcement of a leave. Sources: memberlist's state.go and net.go.

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/protocols/services/numbered_lane.hpp"
#include "sim/protocols/swim/swim.hpp"

namespace netsplit::swim {
namespace {

/// memberlist's TCPTimeout.
constexpr Duration kTcpTimeout = std::chrono::seconds{10};
/// Each doubling of the members beyond this adds one interval between two exchanges: pushPullScale.
constexpr std::size_t kPushPullScaleThreshold = 32;
constexpr std::string_view kPingLanes = "ping", kListLanes = "list";

struct Dial {
  NodeId caller, callee;
};

/// Two members that call each other use different lanes.
Lane lane_for(std::string_view purpose, Dial dial) {
  return numbered_lane(purpose, dial.caller < dial.callee ? 0 : 1);
}

}  // namespace

std::vector<NodeId> Swim::some_alive(Ctx& ctx, std::size_t count, NodeId but) const {
  const NodeSet suspects = members_in(State::suspect);
  std::vector<NodeId> drawn = order_.some(ctx.random(), count + suspects.size(), but);
  std::erase_if(drawn, [&](NodeId member) { return contains(suspects, member); });
  shuffle(ctx.random(), std::span<NodeId>(drawn));
  drawn.resize(std::min(count, drawn.size()));
  return drawn;
}

bool Swim::is_forgotten(const Ctx& ctx, NodeId member) const {
  const auto removed = removed_.find(member);
  return ctx.config().like != Program::none && removed != removed_.end() &&
         ctx.now() - removed->second > ctx.config().gossip_to_the_dead_time;
}

void Swim::gossip(Ctx& ctx, std::size_t members) {
  if (buffer_.size() == 0) return;
  const std::vector<NodeId>& listed = order_.members();
  std::vector<NodeId> dead;
  for (const auto& [member, since] : removed_)
    if (ctx.now() - since <= ctx.config().gossip_to_the_dead_time && !known_[member].is_farewell())
      dead.push_back(member);
  const std::size_t all = listed.size() + dead.size();
  for (const std::uint32_t drawn : sample(ctx.random(), static_cast<std::uint32_t>(all),
                                          static_cast<std::uint32_t>(std::min(members, all)))) {
    const NodeId to = drawn < listed.size() ? listed[drawn] : dead[drawn - listed.size()];
    if (const Gossip message{news_for(ctx, to)}; !message.updates.empty()) ctx.send(to, message);
  }
}

void Swim::on_message(Ctx& ctx, NodeId, const Gossip& gossip) { hear(ctx, gossip.updates); }

/// Serf waits until its gossip has sent the news often enough. Here all copies leave at once.
void Swim::on_leave(Ctx& ctx) {
  if (!ctx.config().announces_leave) return;
  buffer_.add({self_, durable.incarnation, State::faulty, self_});
  gossip(ctx, order_.size() + removed_.size());
}

void Swim::ping_by_tcp(Ctx& ctx) {
  const Lane lane = lane_for(kPingLanes, {self_, round_.target});
  round_.has_tcp_ping = true;
  ctx.open(round_.target, lane, kLinuxTcp);
  ctx.send(round_.target, TcpPing{round_.sequence}, lane);
}

void Swim::end_tcp_ping(Ctx& ctx) {
  if (std::exchange(round_.has_tcp_ping, false))
    ctx.close(round_.target, lane_for(kPingLanes, {self_, round_.target}));
}

void Swim::on_message(Ctx& ctx, NodeId from, const TcpPing& ping) {
  if (!ping.is_answer) ctx.send(from, TcpPing{ping.sequence, true}, lane_for(kPingLanes, {from, self_}));
  else if (ping.sequence == round_.sequence && from == round_.target) round_.acked = true;
}

void Swim::push_pull_later(Ctx& ctx) const {
  const auto doublings =
      static_cast<std::size_t>(std::bit_width((known_members(ctx) - 1) / kPushPullScaleThreshold));
  ctx.arm(Timer::push_pull, push_pull_interval_ * static_cast<std::int64_t>(doublings + 1));
}

void Swim::push_pull(Ctx& ctx, NodeId peer) {
  if (contains(pulling_, peer)) return;
  insert(pulling_, peer);
  const Lane lane = lane_for(kListLanes, {self_, peer});
  ctx.open(peer, lane, kLinuxTcp);
  ctx.send(peer, whole_list(ctx), lane);
  ctx.arm(Timer::tcp_timeout, kTcpTimeout, peer);
}

void Swim::end_push_pull(Ctx& ctx, NodeId peer) {
  erase(pulling_, peer);
  ctx.disarm(Timer::tcp_timeout, peer);
  ctx.close(peer, lane_for(kListLanes, {self_, peer}));
}

PushPull Swim::whole_list(const Ctx& ctx) const {
  PushPull list;
  list.members = static_cast<std::uint32_t>(known_members(ctx));
  for (const Update& known : known_.differing()) {
    if (is_forgotten(ctx, known.member)) list.forgotten.push_back(known.member);
    else list.differing.push_back(known);
  }
  return list;
}

/// Source: mergeState. A member that the other side has removed is only suspected here, so it can refute.
void Swim::on_message(Ctx& ctx, NodeId from, const PushPull& list) {
  if (list.is_answer) {
    end_push_pull(ctx, from);
  } else {
    PushPull answer = whole_list(ctx);
    answer.is_answer = true;
    ctx.send(from, answer, lane_for(kListLanes, {from, self_}));
  }
  for (const NodeId member : members_in(State::faulty))
    if (!contains(list.forgotten, member) && !std::ranges::contains(list.differing, member, &Update::member))
      apply(ctx, {member, 0, State::alive, member});
  for (const Update& news : list.differing) {
    const bool is_doubt = news.state != State::alive && !news.is_farewell();
    apply(ctx, is_doubt ? Update{news.member, news.incarnation, State::suspect,
                                 news.member == self_ ? news.by : self_, news.origin}
                        : news);
  }
}

}  // namespace netsplit::swim
