// The TCP connections between servers, with the times of etcd's package rafthttp. A silent connection is
// replaced, so a member returns soon after a cut, without TCP's long back-off.
#include "sim/protocols/raft/raft.hpp"

namespace netsplit::raft {
namespace {

constexpr Lane kPeerLane{"raft"};
constexpr Duration kLongestSilence = std::chrono::seconds{5};  // ConnReadTimeout
constexpr Duration kKeepAliveInterval = kLongestSilence / 3;
constexpr Duration kDialInterval = std::chrono::milliseconds{100};  // DialRetryFrequency

}  // namespace

void Raft::transmit(Ctx& ctx, NodeId to, const Message& message) {
  const bool is_tcp = ctx.config().transport == Transport::tcp;
  if (is_tcp) dial(ctx, to);
  if (std::holds_alternative<RequestVote>(message)) asked_voters_ = ctx.now();
  std::visit([&](const auto& one) { ctx.send(to, one, is_tcp ? kPeerLane : Lane{}); }, message);
}

void Raft::hear(Ctx& ctx, NodeId peer) { links_[peer].heard = ctx.now(); }

void Raft::dial(Ctx& ctx, NodeId peer) {
  Link& link = links_[peer];
  if (link.state != Link::State::closed || ctx.config().transport != Transport::tcp) return;
  link.state = Link::State::dialling;
  link.dialled = ctx.now();
  ConnectionSettings settings = kLinuxTcp;
  settings.set_up = std::chrono::seconds{1} + ctx.config().election_timeout;  // PeerDialTimeout
  ctx.open(peer, kPeerLane, settings);
}

void Raft::on_connected(Ctx& ctx, NodeId peer, Lane) {
  links_[peer].state = Link::State::open;
  hear(ctx, peer);
  ctx.arm(Timer::link, kKeepAliveInterval, peer);
  const auto is_open = [](const auto& link) { return link.second.state == Link::State::open; };
  if (ctx.now() <= advances_until_ && std::ranges::count_if(links_, is_open) > 1)
    step(ctx, [&](Host&) { advance_ticks(ctx, 2); });
}

void Raft::on_ended(Ctx& ctx, NodeId peer, Lane, ConnectionEnd) {
  Link& link = links_[peer];
  link.state = Link::State::closed;
  ctx.arm(Timer::link, std::max(link.dialled + kDialInterval - ctx.now(), Duration{0}), peer);
}

void Raft::check_link(Ctx& ctx, NodeId peer) {
  const Link& link = links_[peer];
  if (link.state != Link::State::open) {
    if (server().log().configuration().is_member(peer)) dial(ctx, peer);
    return;
  }
  const Duration left = link.heard + kLongestSilence - ctx.now();
  if (left <= Duration{0}) return ctx.close(peer, kPeerLane);
  ctx.send(peer, KeepAlive{}, kPeerLane);
  ctx.arm(Timer::link, std::min(left, kKeepAliveInterval), peer);
}

}  // namespace netsplit::raft
