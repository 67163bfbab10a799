// Tells the layers above and below of changes. Source: apache/pekko, cluster/ClusterEvent.scala, and
// reapUnreachableMembers() of cluster/ClusterDaemon.scala.

#include <algorithm>
#include <utility>

#include "sim/protocols/membership/membership.hpp"

namespace netsplit::membership {
namespace {

MemberChange change_to(MemberStatus status) {
  switch (status) {
    case MemberStatus::joining: return MemberChange::joined;
    case MemberStatus::weakly_up: return MemberChange::weakly_up;
    case MemberStatus::leaving: return MemberChange::left;
    case MemberStatus::exiting: return MemberChange::exited;
    case MemberStatus::down: return MemberChange::downed;
    case MemberStatus::removed: return MemberChange::removed;
    case MemberStatus::up:
    case MemberStatus::preparing_for_shutdown:
    case MemberStatus::ready_for_shutdown: break;
  }
  return MemberChange::up;
}

/// The detector below, for the sender of heartbeats. What it forgets follows from whom it is told to watch.
struct DetectorBelow : PeerDetectors {
  DetectorBelow(const FailureDetector& d, const LifeWatch* w, LocalTime t) : detector(d), watch(w), now(t) {}
  bool is_available(const UniqueAddress& node) const override {
    return watch == nullptr ? !detector.suspects(node.node) : watch->is_available(node.node, now);
  }
  void heartbeat(const UniqueAddress&) override {}
  void remove(const UniqueAddress&) override {}
  const FailureDetector& detector;
  const LifeWatch* watch;
  LocalTime now;
};

DetectorBelow detector_below(ClusterMembership::Ctx& ctx) {
  const auto detector = ctx.use<FailureDetector>();
  const auto watch = ctx.use<LifeWatch>();
  return {*detector, watch ? &*watch : nullptr, ctx.now()};
}

NodeSet nodes_of(const AddressSet& ids) {
  NodeSet nodes;
  for (const UniqueAddress& id : ids)
    if (nodes.empty() || nodes.back() != id.node) nodes.push_back(id.node);
  return nodes;
}

}  // namespace

void ClusterMembership::update(Gossip gossip) {
  Gossip changed = gossip.changed_by(state_.self);
  adopt(exiting_ ? changed.seen_by_nobody() : std::move(changed));
}

void ClusterMembership::adopt(Gossip gossip) {
  const bool same_members = gossip.shares_members(state_.gossip);
  state_.gossip = std::move(gossip);
  if (!same_members) refresh_lists();
}

/// Makes the lists that others see, from the gossip.
void ClusterMembership::refresh_lists() {
  ++stamp_;
  const Member* self = self_member();
  status_ = self == nullptr ? MemberStatus::removed : self->status;
  members_.clear();
  up_members_.clear();
  former_lives_.clear();
  const Member* oldest = nullptr;
  for (const Member& m : state_.gossip.members()) {
    if (members_.empty() || members_.back() != m.id.node) members_.push_back(m.id.node);
    else insert(former_lives_, m.id.node);
    if (m.status == MemberStatus::up || m.status == MemberStatus::leaving) insert(up_members_, m.id.node);
    if (m.status == MemberStatus::up && (oldest == nullptr || is_older(m, *oldest))) oldest = &m;
  }
  oldest_ = oldest == nullptr ? kNobody : oldest->id.node;
}

void ClusterMembership::publish(Ctx& ctx) {
  const bool same_members = state_.gossip.shares_members(published_);
  const bool same_reachability = state_.gossip.shares_reachability(published_);
  if (same_members && same_reachability) {
    published_ = state_.gossip;
    return;
  }
  const Gossip before = std::exchange(published_, state_.gossip);
  if (!same_members) tell_member_events(ctx, before.members());
  if (!same_members) update_pod(ctx);
  tell_reachability(ctx);
  const UniqueAddress leader = state_.leader();
  const NodeId leads = leader == kNoLeader ? kNobody : leader.node;
  if (std::exchange(leader_, leads) != leads) ctx.indicate(LeaderChanged{leads});
  choose_watched(ctx);
  if (!same_members) reap_former_suspects(ctx);
}

/// A detector that chooses by itself may suspect a member from before.
void ClusterMembership::reap_former_suspects(Ctx& ctx) {
  if (!ctx.use<FailureDetector>()->suspected().empty() || !lives_that_are_over(ctx).empty()) reap(ctx);
}

/// Downing an unreachable member changes neither the leader nor the reachability.
bool ClusterMembership::can_down_in_place(const UniqueAddress& id) const {
  return !exiting_ && contains(published_unreachable_, id) && heartbeats_.has(id) &&
         state_.gossip.shares_members(published_) && state_.gossip.shares_reachability(published_);
}

/// Has the effects of update() and publish(), but copies and compares no list of members. In an unstable
/// cluster, every member downs each member of the other side.
void ClusterMembership::down_in_place(Ctx& ctx, const UniqueAddress& id) {
  // With one holder, the change copies nothing.
  published_ = std::move(state_.gossip);
  published_.down_by(state_.self, id);
  state_.gossip = published_;
  ++stamp_;
  erase(up_members_, id.node);
  if (id.node == oldest_ || !former_lives_.empty()) refresh_lists();
  tell(ctx, *published_.member(id), MemberChange::downed);
  update_pod(ctx);
  choose_watched(ctx);
  reap_former_suspects(ctx);
}

/// First those that are gone, then all others by address.
void ClusterMembership::tell_member_events(Ctx& ctx, const Members& before) {
  const DetectorBelow detector = detector_below(ctx);
  auto below = detector;
  const Members& after = published_.members();
  auto still = after.begin();
  for (const Member& m : before) {
    while (still != after.end() && still->id < m.id) ++still;
    if (still != after.end() && still->id == m.id) continue;
    Member gone = m;
    gone.status = MemberStatus::removed;
    heartbeats_.remove(m.id, below);
    const auto learnt = departures_.find(m.id.node);
    removed_for_[m.id] = learnt == departures_.end() ? ctx.cause() : learnt->second;
    tell(ctx, gone, MemberChange::removed);
    if (m.status == MemberStatus::down) {
      insert(quarantined_, m.id);
      ctx.quarantine_streams(m.id.node, m.id.uid);
      announce_quarantine(ctx, m.id);
    } else {
      insert(to_quarantine_, m.id);
      ctx.arm(Timer::quarantine, ctx.config().quarantine_removed_node_after,
              About{static_cast<std::uint64_t>(m.id.uid)});
    }
  }
  auto old = before.begin();
  for (const Member& m : after) {
    while (old != before.end() && old->id < m.id) ++old;
    const bool is_new = old == before.end() || old->id != m.id;
    if (!is_new && old->status == m.status && old->up_number == m.up_number) continue;
    if (!heartbeats_.has(m.id)) heartbeats_.add(m.id, below);
    tell(ctx, m, change_to(m.status));
  }
}

void ClusterMembership::tell_reachability(Ctx& ctx) {
  AddressSet now = state_.dc_unreachable();
  erase(now, state_.self);
  const AddressSet before = std::exchange(published_unreachable_, now);
  unreachable_ = nodes_of(now);
  auto below = detector_below(ctx);
  for (const UniqueAddress& id : set_difference(now, before)) {
    const Member* m = published_.member(id);
    if (m == nullptr) continue;
    heartbeats_.unreachable(id, below);
    tell(ctx, *m, MemberChange::unreachable);
  }
  for (const UniqueAddress& id : set_difference(before, now)) {
    const Member* m = published_.member(id);
    if (m == nullptr) continue;
    heartbeats_.reachable(id, below);
    tell(ctx, *m, MemberChange::reachable);
  }
}

void ClusterMembership::tell(Ctx& ctx, const Member& member, MemberChange change) {
  const bool is_move = change != MemberChange::unreachable && change != MemberChange::reachable;
  const bool was_asked = member.status == MemberStatus::exiting && member.leaves_since != kNoEvent;
  EventId cause = kNoEvent;
  if (change == MemberChange::removed) {
    if (const auto learnt = departures_.extract(member.id.node)) cause = learnt.mapped();
  } else if (is_move && is_on_its_way_out(member.status)) {
    departures_.insert_or_assign(member.id.node, was_asked ? member.leaves_since : ctx.cause());
  }
  ctx.indicate(MemberEvent{.member = member.id.node,
                           .change = change,
                           .status = static_cast<std::uint8_t>(member.status),
                           .address = member.id.address,
                           .uid = member.id.uid,
                           .up_number = member.up_number,
                           .cause = cause,
                           .app_version = member.app_version});
}

void ClusterMembership::choose_watched(Ctx& ctx) {
  if (heartbeats_.receivers() == watched_ && quarantined_ == told_quarantined_) return;
  watched_ = heartbeats_.receivers();
  told_quarantined_ = quarantined_;
  WatchLives watch;
  for (const UniqueAddress& id : watched_) {
    if (!watch.lives.empty() && watch.lives.back().node == id.node) continue;
    const Member* member = state_.gossip.member(id);
    watch.lives.push_back({id.node, id.uid, member != nullptr && is_former(*member)});
  }
  for (const UniqueAddress& id : quarantined_) watch.quarantined.push_back({id.node, id.uid});
  ctx.request(watch);
}

/// A detector that tells no lives apart hears the present life of a node, and takes the former for well.
/// Nobody is left to answer for that one.
AddressSet ClusterMembership::lives_that_are_over(Ctx& ctx) const {
  AddressSet over;
  if (former_lives_.empty() || ctx.use<LifeWatch>()) return over;
  for (const Member& m : state_.gossip.members())
    if (contains(former_lives_, m.id.node) && is_former(m)) over.push_back(m.id);
  return over;
}

void ClusterMembership::reap(Ctx& ctx) {
  if (!is_in() || is_alone()) return;
  const NodeSet suspected = ctx.use<FailureDetector>()->suspected();
  // Usually it has reported exactly its suspects, and the copy below is not needed.
  if (former_lives_.empty() &&
      nodes_of(state_.gossip.reachability().unreachable_from(state_.self)) == suspected)
    return;
  Reachability reachability = state_.gossip.reachability();
  for (const NodeId node : suspected) {
    const Member* m = member_at(node);
    if (m != nullptr && m->id != state_.self)
      reachability.say(state_.self, m->id, ReachabilityStatus::unreachable, ctx.cause());
  }
  auto below = detector_below(ctx);
  const AddressSet over = lives_that_are_over(ctx);
  for (const UniqueAddress& id : over)
    reachability.say(state_.self, id, ReachabilityStatus::unreachable, ctx.cause());
  for (const UniqueAddress& id : reachability.unreachable_from(state_.self)) {
    if (contains(suspected, id.node) || std::binary_search(over.begin(), over.end(), id)) continue;
    reachability.say(state_.self, id, ReachabilityStatus::reachable);
    heartbeats_.reply(id, below);
  }
  if (reachability == state_.gossip.reachability()) return;
  update(state_.gossip.with_reachability(std::move(reachability)));
  publish(ctx);
}

}  // namespace netsplit::membership
