// Acts as a leader, and lets members go. Source: apache/pekko, cluster/ClusterDaemon.scala, leaderActions(),
// downing(), leaving(), exitingCompleted() and shutdownSelfWhenDown().

#include <algorithm>
#include <iterator>

#include "sim/base/say.hpp"
#include "sim/protocols/membership/membership.hpp"

namespace netsplit::membership {
namespace {

/// A node that is down waits for so many of its leader's looks for others to hear of it.
constexpr std::uint32_t kMostRoundsDown = 4;
/// Whom a node tells that goes.
constexpr std::size_t kLastGossips = 5;
constexpr Text kNotDowned{"an unreachable member blocks all changes until it is downed",
                          "un miembro inalcanzable bloquea todo cambio hasta que se le da de baja"};
/// After so many looks without agreement a leader marks whom it waits for. A resolver above has decided by
/// then: its default for stable-after is 20 s.
constexpr std::uint32_t kRoundsUntilNotice = 30;

std::int64_t milliseconds(LocalTime t) { return t.time_since_epoch() / std::chrono::milliseconds{1}; }

}  // namespace

void ClusterMembership::lead(Ctx& ctx) {
  bool is_blocked = false;
  if (state_.is_leader(state_.self)) {
    const Duration waits = ctx.config().allow_weakly_up_members;
    if (state_.is_converged(exiting_confirmed_)) {
      rounds_without_convergence_ = 0;
      blocked_by_.clear();
      act_on_convergence(ctx);
      note_too_few_members(ctx);
    } else {
      if (++rounds_without_convergence_ <= kRoundsUntilNotice) note_what_blocks();
      if (waits > Duration{0} && ctx.config().leader_actions_interval * rounds_without_convergence_ >= waits)
        move_weakly_up(ctx);
      if (rounds_without_convergence_ == kRoundsUntilNotice) {
        tell_who_blocks(ctx);
        ctx.wrote(kBlocked);
      }
      is_blocked = rounds_without_convergence_ >= kRoundsUntilNotice;
    }
  }
  if (!is_blocked) {
    ctx.release(kConvergence, 0);
  } else if (ctx.records_causes()) {
    ctx.read(kBlocked);
    for (const Member& member : state_.gossip.members())
      if (member.status != MemberStatus::up) ctx.wait(kConvergence, 0, {.peer = member.id.node});
  }
  for (const UniqueAddress& node : AddressSet(exiting_confirmed_))
    if (!state_.gossip.has_member(node)) erase(exiting_confirmed_, node);
  shut_down_when_down(ctx);
}

void ClusterMembership::note_too_few_members(Ctx& ctx) {
  // In a normal start, all nodes have joined after two timeouts of the seed nodes.
  constexpr std::uint32_t kRoundsOfNormalStart = 15;
  const Members& members = state_.gossip.members();
  const bool keeps_waiting = members.size() < ctx.config().min_nr_of_members &&
                             std::ranges::count(members, MemberStatus::joining, &Member::status) != 0;
  rounds_without_members_ = keeps_waiting ? rounds_without_members_ + 1 : 0;
  if (rounds_without_members_ == kRoundsOfNormalStart)
    ctx.mark(TooFewMembers{members.size(), ctx.config().min_nr_of_members});
}

/// One report of an unreachable member is enough to block a round, so the oldest one stands for all.
void ClusterMembership::note_what_blocks() {
  const AddressSet blocking = state_.blocking(exiting_confirmed_);
  EventId oldest = kNoEvent;
  for (const Reachability::Record& r : state_.gossip.reachability().records())
    if (r.status != ReachabilityStatus::reachable && r.cause != kNoEvent && contains(blocking, r.subject) &&
        (oldest == kNoEvent || r.cause < oldest))
      oldest = r.cause;
  if (oldest != kNoEvent && (blocked_by_.empty() || blocked_by_.back() != oldest))
    blocked_by_.push_back(oldest);
}

void ClusterMembership::tell_who_blocks(Ctx& ctx) const {
  for (const UniqueAddress& id : state_.blocking(exiting_confirmed_)) {
    const Member* member = state_.gossip.member(id);
    if (member == nullptr) continue;
    Because because{.says = say(kNotDowned)};
    bool is_own = false;
    for (const Reachability::Record& r : state_.gossip.reachability().records()) {
      if (r.subject != id || r.status == ReachabilityStatus::reachable) continue;
      is_own = is_own || r.observer == state_.self;
      if (r.cause != kNoEvent) because.causes.push_back(r.cause);
    }
    std::sort(because.causes.begin(), because.causes.end());
    because.causes.insert(because.causes.end(), blocked_by_.begin(), blocked_by_.end());
    if (is_own) ctx.missing(id.node, ctx.now() - ctx.config().leader_actions_interval * kRoundsUntilNotice);
    ctx.mark(Stuck{id.node, is_former(*member) ? 1U : 0U}, because);
  }
}

void ClusterMembership::act_on_convergence(Ctx& ctx) {
  const Gossip& gossip = state_.gossip;
  AddressSet removed;
  for (const UniqueAddress& id : state_.dc_unreachable()) {
    const Member* m = gossip.member(id);
    if (m != nullptr && (m->status == MemberStatus::down || m->status == MemberStatus::exiting))
      insert(removed, id);
  }
  AddressSet confirmed;
  for (const UniqueAddress& id : exiting_confirmed_) {
    const Member* m = gossip.member(id);
    if (m != nullptr && m->status == MemberStatus::exiting) insert(confirmed, id);
  }

  Members changed, exiting;
  std::int32_t number = gossip.highest_up_number();
  const bool enough = gossip.members().size() >= ctx.config().min_nr_of_members;
  for (Member m : gossip.members()) {
    if (enough && (m.status == MemberStatus::joining || m.status == MemberStatus::weakly_up)) {
      m.status = MemberStatus::up;
      m.up_number = ++number;
    } else if (m.status == MemberStatus::leaving) {
      m.status = MemberStatus::exiting;
      exiting.push_back(m);
    } else if (m.status == MemberStatus::preparing_for_shutdown) {
      m.status = MemberStatus::ready_for_shutdown;
    } else {
      continue;
    }
    changed.push_back(m);
  }

  const AddressSet gone = set_union(removed, confirmed);
  const std::int64_t oldest_tombstone = milliseconds(ctx.now() - ctx.config().prune_gossip_tombstones_after);
  const bool prunes = std::any_of(gossip.tombstones().begin(), gossip.tombstones().end(),
                                  [&](const Tombstone& t) { return t.at_ms <= oldest_tombstone; });
  if (changed.empty() && gone.empty() && !prunes) return;

  Gossip next = changed.empty() ? gossip : gossip.with_updates(changed);
  for (const UniqueAddress& id : gone) next = next.without(id, milliseconds(ctx.now()));
  if (prunes) next = next.with_tombstones_after(oldest_tombstone);
  for (const Member& m : changed)
    if (m.status == MemberStatus::up) ctx.mark(Promoted{m.id.node});
  for (const UniqueAddress& id : gone)
    ctx.mark(Removed{id.node, is_former(*gossip.member(id)) ? 1U : 0U}, departure_of(id.node));
  exiting_confirmed_ = set_difference(exiting_confirmed_, confirmed);
  const Member* self = next.member(state_.self);
  const bool exits_now = !exiting_ && self != nullptr && self->status == MemberStatus::exiting;
  if (exits_now) exiting_ = true;
  update(std::move(next));
  publish(ctx);
  if (exits_now) begin_exit(ctx);
  // Whoever may have to take over what must be single is told at once.
  for (const UniqueAddress& id : state_.targets_for_exiting(exiting)) gossip_to(ctx, id);
}

void ClusterMembership::move_weakly_up(Ctx& ctx) {
  const Gossip& gossip = state_.gossip;
  if (gossip.members().size() < ctx.config().min_nr_of_members) return;
  Members changed;
  for (Member m : gossip.members()) {
    if (m.status != MemberStatus::joining || !state_.is_reachable_excluding_downed(m.id)) continue;
    m.status = MemberStatus::weakly_up;
    changed.push_back(m);
    ctx.mark(WeaklyPromoted{m.id.node}, {.causes = blocked_by_});
  }
  if (changed.empty()) return;
  update(gossip.with_updates(changed));
  publish(ctx);
}

void ClusterMembership::down(Ctx& ctx, const Member& member) {
  if (member.status == MemberStatus::down) return;
  const UniqueAddress id = member.id;
  const std::uint32_t former = is_former(member) ? 1 : 0;
  ctx.mark(Downed{id.node, former});
  if (can_down_in_place(id)) {
    down_in_place(ctx, id);
  } else {
    update(state_.gossip.with_down(id));
    publish(ctx);
  }
  if (id == state_.self) return gossip_to_some(ctx, kLastGossips);
  // It may still hear it, and shut down.
  if (!remoting_ || !contains(unreachable_, id.node)) return gossip_to(ctx, id);
  // These messages stay queued. All of one decision share the last member list, or they would take O(n³)
  // bytes.
  if (just_downed_.empty()) ctx.arm(Timer::tell_downed, Duration{0});
  insert(just_downed_, id);
}

Because ClusterMembership::departure_of(NodeId member) const {
  const auto learnt = departures_.find(member);
  return learnt == departures_.end() ? Because{} : Because{{}, {learnt->second}};
}

void ClusterMembership::shut_down_when_down(Ctx& ctx) {
  if (status_ != MemberStatus::down) return;
  const AddressSet unreachable = state_.dc_unreachable();
  const Members& members = state_.gossip.members();
  const bool all_know = std::all_of(members.begin(), members.end(), [&](const Member& m) {
    return m.status != MemberStatus::down || contains(unreachable, m.id) || state_.gossip.is_seen_by(m.id);
  });
  if (!all_know && rounds_down_++ < kMostRoundsDown) return;
  gossip_to_some(ctx, kLastGossips);
  ctx.mark(ShutDown{}, departure_of(ctx.self()));
  ctx.add(0, 1);
  // Pekko's ClusterDomainEventPublisher.postStop() publishes the removal of all members.
  for (const Member& m : members)
    if (m.status == MemberStatus::down) announce_quarantine(ctx, m.id);
  ctx.exit();
}

void ClusterMembership::leave(Ctx& ctx) {
  const bool can =
      status_ == MemberStatus::joining || status_ == MemberStatus::weakly_up || status_ == MemberStatus::up;
  if (!can) return;
  Member self = *self_member();
  self.status = MemberStatus::leaving;
  self.leaves_since = ctx.cause();
  update(state_.gossip.with_updates({self}));
  publish(ctx);
  gossip_round(ctx);
}

/// Protocols above have heard of it by now, or hear of it in this event: those that have to hand over have
/// said so when the timer fires.
void ClusterMembership::begin_exit(Ctx& ctx) {
  exiting_ = true;
  ++stamp_;
  ctx.arm(Timer::exit, Duration{0});
}

void ClusterMembership::complete_exit(Ctx& ctx) {
  exiting_ = false;
  if (self_member() == nullptr) return ctx.exit();
  state_.gossip = state_.gossip.with_seen(state_.self);
  publish(ctx);
  gossip_to_some(ctx, kLastGossips);
  Members others;
  const Members& members = state_.gossip.members();
  std::copy_if(members.begin(), members.end(), std::back_inserter(others),
               [&](const Member& m) { return m.id != state_.self; });
  // To the two who may lead, so that it is removed without having to be found unreachable.
  for (int i = 0; i < 2; ++i) {
    const UniqueAddress next = state_.leader_of(others);
    if (next == kNoLeader) break;
    ctx.send(next.node, ExitingConfirmed{state_.self}, ctx.config().lane);
    erase(others, next);
  }
  constexpr Text kNoConvergence{"its shutdown timed out before the leader let it exit",
                                "su apagado agotó el plazo antes de que el líder le dejara salir"};
  const Member& self = *self_member();
  ctx.mark(Exited{}, self.status == MemberStatus::leaving ? Because{say(kNoConvergence), {self.leaves_since}}
                                                          : departure_of(ctx.self()));
  is_terminating_ ? ctx.allow_exit() : ctx.exit();
}

void ClusterMembership::on_message(Ctx&, NodeId, const ExitingConfirmed& confirmed) {
  insert(exiting_confirmed_, confirmed.node);
}

}  // namespace netsplit::membership
