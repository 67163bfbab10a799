// How members tell each other what they know. Source: apache/pekko, cluster/ClusterDaemon.scala,
// receiveGossip(), receiveGossipStatus() and gossip().

#include <utility>

#include "sim/base/random.hpp"
#include "sim/protocols/membership/membership.hpp"

namespace netsplit::membership {
namespace {

/// Without the counts of those members that are on their way out here and gone there: the other one removed
/// them.
Gossip without_counts_of_gone(const Gossip& here, const Gossip& there) {
  Gossip pruned = here;
  for (const Member& m : here.members()) {
    const bool goes = m.status == MemberStatus::down || m.status == MemberStatus::exiting;
    if (goes && !there.has_member(m.id)) pruned = pruned.without_clock_of(m.id);
  }
  return pruned;
}

}  // namespace

bool ClusterMembership::needs_speed_up() const {
  const Members& members = state_.gossip.members();
  for (const Member& m : members)
    if (m.status == MemberStatus::down) return true;
  return state_.gossip.seen_count() < members.size() / 2;
}

void ClusterMembership::gossip_round(Ctx& ctx) {
  if (is_alone()) return;
  const AddressSet candidates = gossip_candidates(state_, {});
  if (candidates.empty()) return;
  const UniqueAddress& peer = candidates[static_cast<std::size_t>(ctx.random().below(candidates.size()))];
  if (state_.gossip.is_seen_by(peer)) status_to(ctx, peer);
  else gossip_to(ctx, peer);
}

void ClusterMembership::gossip_to(Ctx& ctx, const UniqueAddress& node) {
  if (!state_.may_gossip_to(node)) return;
  ctx.send(node.node, GossipEnvelope{state_.self, node, state_.gossip}, ctx.config().lane);
}

void ClusterMembership::status_to(Ctx& ctx, const UniqueAddress& node) {
  if (!state_.may_gossip_to(node)) return;
  ctx.send(node.node, GossipStatus{state_.self, state_.gossip.shared_version(), state_.gossip.seen_digest()},
           ctx.config().lane);
}

/// A full gossip to `n` others, drawn.
void ClusterMembership::gossip_to_some(Ctx& ctx, std::size_t n) {
  if (is_alone()) return;
  std::vector<UniqueAddress> order;
  for (const Member& m : state_.gossip.members()) order.push_back(m.id);
  shuffle(ctx.random(), std::span<UniqueAddress>(order));
  for (const UniqueAddress& node : targets_for_full_gossip(state_, n, order, {})) gossip_to(ctx, node);
}

bool ClusterMembership::listens_to(Ctx& ctx, const UniqueAddress& from) {
  if (state_.may_gossip_to(from)) return true;
  if (contains(quarantined_, from)) turn_away(ctx, from);
  return false;
}

bool ClusterMembership::has_quarantined(NodeId node) const {
  return !contains(members_, node) && std::any_of(quarantined_.begin(), quarantined_.end(),
                                                  [&](const UniqueAddress& id) { return id.node == node; });
}

/// Each life that was removed is named: whoever has restarted since is none of them.
void ClusterMembership::on_request(Ctx& ctx, const TurnAway& request) {
  for (const UniqueAddress& id : quarantined_)
    if (id.node == request.sender) turn_away(ctx, id);
}

void ClusterMembership::turn_away(Ctx& ctx, const UniqueAddress& life) const {
  const auto removed = removed_for_.find(life);
  ctx.send(life.node, Quarantine{life, removed == removed_for_.end() ? kNoEvent : removed->second},
           ctx.config().lane);
}

/// Pekko's ClusterRemoteWatcher quarantines a downed member, and Association.quarantine() sends the notice.
/// It ignores a node with which no handshake has completed.
void ClusterMembership::announce_quarantine(Ctx& ctx, const UniqueAddress& life) const {
  const bool is_known = !ctx.shares_remoting(life.node) || ctx.connection(life.node, {}).is_open();
  if (ctx.config().quarantine_notice && life.node != ctx.self() && is_known) turn_away(ctx, life);
}

void ClusterMembership::on_message(Ctx& ctx, NodeId from, const Quarantine& quarantine) {
  if (quarantine.node == state_.self && contains(members_, from))
    ctx.indicate(QuarantinedBy{from, quarantine.cause});
}

void ClusterMembership::on_message(Ctx& ctx, NodeId, const GossipStatus& status) {
  if (!is_in() || !listens_to(ctx, status.from)) return;
  if (status.seen_digest != state_.gossip.seen_digest()) return gossip_to(ctx, status.from);
  switch (status.version->compare(state_.gossip.version())) {
    case ClockOrder::same: return;
    case ClockOrder::after: return status_to(ctx, status.from);
    case ClockOrder::before:
    case ClockOrder::concurrent: return gossip_to(ctx, status.from);
  }
}

void ClusterMembership::on_message(Ctx& ctx, NodeId, const GossipEnvelope& envelope) {
  if (!is_in() || envelope.to != state_.self || !listens_to(ctx, envelope.from)) return;
  const Gossip& remote = envelope.gossip;
  if (!remote.has_member(state_.self)) return;
  const ClockOrder order = remote.version().compare(state_.gossip.version());
  const bool talks_back = order == ClockOrder::before || order == ClockOrder::concurrent ||
                          (!exiting_ && !remote.is_seen_by(state_.self));
  const MemberStatus status_before = status_;
  take_in(remote, order);
  publish(ctx);
  if (status_ == MemberStatus::exiting && !exiting_) begin_exit(ctx);
  // The layers above stop first, so a region can report its end and a singleton can release its lease.
  if (status_ == MemberStatus::down && status_before != MemberStatus::down)
    ctx.arm(Timer::shut_down, Duration{0});
  if (talks_back) gossip_to(ctx, envelope.from);
}

/// Whichever of the two gossips is newer, or both merged. Seen by this node, unless it is about to exit: that
/// keeps it a member until it is done.
void ClusterMembership::take_in(const Gossip& remote, ClockOrder order) {
  Gossip winner = state_.gossip;
  switch (order) {
    case ClockOrder::same: winner = remote.with_seen_of(state_.gossip); break;
    case ClockOrder::before: break;
    case ClockOrder::after: winner = remote; break;
    case ClockOrder::concurrent:
      winner =
          without_counts_of_gone(remote, state_.gossip).merged(without_counts_of_gone(state_.gossip, remote));
      break;
  }
  adopt(exiting_ ? std::move(winner) : winner.with_seen(state_.self));
}

}  // namespace netsplit::membership
