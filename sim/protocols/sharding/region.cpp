// A region: it knows where shards are, asks the coordinator where it does not, and keeps messages meanwhile.
// Source: apache/pekko, cluster-sharding, ShardRegion.scala.

#include <algorithm>
#include <utility>

#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

/// The phase of a shutdown in which regions go lasts 10 s; a region gives up a second before.
constexpr Duration kShutdown = std::chrono::seconds{9};
constexpr Duration kLeastRegistrationDelay = std::chrono::milliseconds{100};

}  // namespace

void Sharding::on_indication(Ctx& ctx, const MemberEvent& event) {
  const UniqueAddress member{event.member, event.address, event.uid};
  const bool is_self = event.member == ctx.self() && event.uid == ctx.uid();
  note_member(ctx, event);
  if (is_self && !is_stopped_) {
    if (event.change == MemberChange::exited) {
      ctx.use<Membership>()->hold_exit();
      holds_exit_ = true;
      return begin_shutdown(ctx);
    }
    if (event.change == MemberChange::downed || event.change == MemberChange::removed)
      return stop_region(ctx);
  }
  if (event.change != MemberChange::removed || is_self) return;
  homes_.forget(member);
  if (coordinator_node_ == member.node) coordinator_moved(ctx);
  if (coordinator_) region_removed(ctx, member);
}

void Sharding::note_member(Ctx& ctx, const MemberEvent& event) {
  const UniqueAddress id{event.member, event.address, event.uid};
  if (event.change == MemberChange::removed) {
    erase(members_, id);
    removed_.try_emplace(id, ctx.cause());
  } else {
    insert(members_, id);
  }
  switch (event.change) {
    case MemberChange::unreachable: unreachable_since_.try_emplace(id, ctx.now()); return;
    case MemberChange::reachable: unreachable_since_.erase(id); return;
    case MemberChange::joined:
    case MemberChange::weakly_up: insert(newcomers_, id); return;
    default: erase(newcomers_, id);
  }
  const NodeSet coordinators = ctx.use<Single>()->role();
  const UniqueAddress oldest = oldest_of(coordinators);
  const auto known =
      std::find_if(by_age_.begin(), by_age_.end(), [&](const Member& m) { return m.id == id; });
  const bool was_up = known != by_age_.end();
  if (was_up) by_age_.erase(known);
  const Member member{.id = id,
                      .up_number = event.up_number,
                      .status = MemberStatus{event.status},
                      .app_version = event.app_version};
  if (event.change != MemberChange::removed && (was_up || event.change != MemberChange::downed))
    by_age_.insert(std::upper_bound(by_age_.begin(), by_age_.end(), member, is_older), member);
  const UniqueAddress oldest_now = oldest_of(coordinators);
  if (oldest_now.node != kNobody && oldest_now != oldest) coordinator_moved(ctx);
}

UniqueAddress Sharding::oldest_of(const NodeSet& role) const {
  const auto oldest = std::find_if(by_age_.begin(), by_age_.end(),
                                   [&](const Member& m) { return is_in_role(role, m.id.node); });
  return oldest == by_age_.end() ? UniqueAddress{} : oldest->id;
}

std::vector<NodeId> Sharding::likely_coordinators(Ctx& ctx) const {
  const NodeSet role = ctx.use<Single>()->role();
  std::vector<NodeId> likely;
  for (const Member& member : by_age_) {
    if (!is_in_role(role, member.id.node)) continue;
    likely.push_back(member.id.node);
    if (member.status == MemberStatus::up) break;
  }
  // Some of the latest news may still be on its way to this layer.
  const NodeId oldest = ctx.use<const Membership>()->oldest();
  if (oldest != kNobody && is_in_role(role, oldest) && !std::ranges::contains(likely, oldest))
    likely.push_back(oldest);
  return likely;
}

void Sharding::coordinator_moved(Ctx& ctx) {
  if (is_stopped_) return;
  coordinator_node_ = kNobody;
  ctx.wrote(kCoordinator);
  registration_delay_ = std::max(kLeastRegistrationDelay, ctx.config().retry_interval / 8);
  register_region(ctx);
  register_later(ctx);
}

void Sharding::register_region(Ctx& ctx) {
  for (const NodeId node : likely_coordinators(ctx))
    tell(ctx, node, Register{self_, !has_role(ctx, ctx.self())});
}

/// Again after twice the time, until that is the usual interval.
void Sharding::register_later(Ctx& ctx) {
  if (registration_delay_ >= ctx.config().retry_interval) return;
  ctx.arm(Timer::registration, registration_delay_);
  registration_delay_ *= 2;
}

void Sharding::on_message(Ctx& ctx, NodeId from, const RegisterAck&) {
  if (is_stopped_ || !listens_to(ctx, from)) return;
  coordinator_node_ = from;
  ctx.disarm(Timer::registration);
  ask_for_homes(ctx);
}

void Sharding::ask_for_homes(Ctx& ctx) {
  for (const auto& [shard, letters] : kept_) {
    const auto scope = ctx.resume(letters.front().job);
    ctx.put_aside(letters.front().job);
    tell(ctx, coordinator_node_, GetShardHome{shard});
  }
}

void Sharding::on_message(Ctx& ctx, NodeId from, const CoordinatorStopped&) {
  if (coordinator_node_ == from) coordinator_moved(ctx);
}

void Sharding::retry(Ctx& ctx) {
  if (coordinator_node_ == kNobody) register_region(ctx);
  else ask_for_homes(ctx);
  ask_for_shutdown(ctx);
  finish_shutdown(ctx);
}

void Sharding::on_request(Ctx& ctx, const TellEntity& message) {
  ctx.add(kUndelivered, 1);
  if (!is_stopped_) route(ctx, {message.entity, ctx.self(), message.parcel});
}

void Sharding::on_message(Ctx& ctx, NodeId from, const ToEntity& message) {
  if (message.to == ctx.uid() && !is_stopped_ && listens_to(ctx, from))
    route(ctx, {message.entity, message.from, message.parcel});
}

void Sharding::route(Ctx& ctx, const Letter& letter) {
  if (letter.entity.empty()) return drop(ctx, {letter});
  const Shard shard = shard_of(ctx, letter.entity);
  const UniqueAddress* const home = homes_.find(shard);
  if (home == nullptr) return keep(ctx, shard, letter);
  if (*home != self_)
    return ctx.send(home->node, ToEntity{letter.entity, letter.from, home->uid, letter.parcel},
                    ctx.config().entity_lane);
  if (!shards_.contains(shard)) open_shard(ctx, shard);
  OwnShard& own = shards_.at(shard);
  if (own.unread == 0) deliver(ctx, shard, own, letter);
  else keep(ctx, shard, letter);
}

/// A letter without a parcel only starts its entity: nobody misses it.
void Sharding::drop(Ctx& ctx, const std::vector<Letter>& letters) {
  const auto lost =
      std::count_if(letters.begin(), letters.end(), [](const Letter& l) { return !l.parcel.empty(); });
  if (lost != 0) ctx.add(kDropped, lost);
}

/// Until somebody says where its shard is.
void Sharding::keep(Ctx& ctx, Shard shard, const Letter& letter) {
  const auto kept = kept_.find(shard);
  if (kept == kept_.end() && coordinator_node_ != kNobody && homes_.find(shard) == nullptr)
    tell(ctx, coordinator_node_, GetShardHome{shard});
  if (kept_letters_ >= ctx.config().buffer_size) {
    ctx.refuse(kHome, {shard});
    drop(ctx, {letter});
    if (!std::exchange(told_of_full_buffer_, true))
      ctx.mark(BufferFull{static_cast<std::int64_t>(kept_letters_)});
    return;
  }
  ++kept_letters_;
  if (!letter.parcel.empty()) ctx.add(kBuffered, 1);
  std::vector<Letter>& letters = kept == kept_.end() ? kept_[shard] : kept->second;
  letters.push_back({letter.entity, letter.from, letter.parcel, ctx.now(), ++last_letter_});
  if (coordinator_node_ == kNobody) ctx.read(kCoordinator);
  ctx.wait(kHome, last_letter_, {shard});
  if (letters.size() == 1) ctx.put_aside(last_letter_);
}

void Sharding::on_message(Ctx& ctx, NodeId from, const ShardHome& answer) {
  if (is_stopped_ || !listens_to(ctx, from)) return;
  compare_count(ctx, answer.shard);
  learn_home(ctx, answer.shard, answer.region);
}

void Sharding::compare_count(Ctx& ctx, Shard shard) {
  const std::int64_t count = ctx.config().number_of_shards;
  if (shard < count || std::exchange(told_of_other_count_, true)) return;
  ctx.mark(CountsOtherwise{count, shard});
}

void Sharding::on_message(Ctx& ctx, NodeId from, const ShardHomes& answer) {
  if (!listens_to(ctx, from)) return;
  for (const Table::Row& row : answer.homes)
    for (const Shard shard : row.shards) {
      if (is_stopped_) return;
      compare_count(ctx, shard);
      learn_home(ctx, shard, row.region);
    }
}

void Sharding::learn_home(Ctx& ctx, Shard shard, const UniqueAddress& region) {
  // Pekko's region sends its buffer to the new home, and watches it. The watch of a removed member fires at
  // once, so the region forgets the home and asks again with the next message.
  if (!contains(members_, region) && ctx.use<const Membership>()->was_removed(region.node, region.uid))
    return drop_kept(ctx, shard);
  const UniqueAddress* const known = homes_.find(shard);
  if (known != nullptr && *known == self_ && region != self_) return restart_region(ctx);
  homes_.set(shard, region);
  if (region == self_) open_shard(ctx, shard);
  send_kept(ctx, shard);
}

void Sharding::send_kept(Ctx& ctx, Shard shard) {
  if (const auto own = shards_.find(shard); own != shards_.end() && own->second.unread != 0) return;
  const auto kept = kept_.extract(shard);
  if (kept.empty()) return;
  kept_letters_ -= kept.mapped().size();
  told_of_full_buffer_ = false;
  for (const Letter& letter : kept.mapped()) {
    const auto scope = ctx.take(kHome, letter.job, {shard});
    ctx.measure(kWait, ctx.now() - letter.since);
    route(ctx, letter);
  }
}

void Sharding::drop_kept(Ctx& ctx, Shard shard) {
  const auto kept = kept_.extract(shard);
  if (kept.empty()) return;
  kept_letters_ -= kept.mapped().size();
  told_of_full_buffer_ = false;
  for (const Letter& letter : kept.mapped()) ctx.release(kHome, letter.job);
  drop(ctx, kept.mapped());
}

void Sharding::on_message(Ctx& ctx, NodeId from, const HostShard& order) {
  if (order.to != ctx.uid() || is_stopped_ || !listens_to(ctx, from)) return;
  // The coordinator has not heard yet that this region goes.
  if (shuts_down_) return ask_for_shutdown(ctx);
  compare_count(ctx, order.shard);
  homes_.set(order.shard, self_);
  open_shard(ctx, order.shard);
  tell(ctx, from, ShardStarted{order.shard});
  send_kept(ctx, order.shard);
}

void Sharding::on_message(Ctx& ctx, NodeId from, const BeginHandOff& order) {
  if (order.to != ctx.uid() || is_stopped_ || !listens_to(ctx, from)) return;
  homes_.forget(order.shard);
  tell(ctx, from, BeginHandOffAck{order.shard, self_});
}

void Sharding::on_message(Ctx& ctx, NodeId from, const HandOff& order) {
  if (order.to != ctx.uid() || is_stopped_ || !listens_to(ctx, from)) return;
  // Others may have sent some of these before they forgot the shard's home: their order is not known.
  drop_kept(ctx, order.shard);
  if (shards_.contains(order.shard)) stop_shard(ctx, order.shard, from);
  else tell(ctx, from, ShardStopped{order.shard});
}

void Sharding::close_shards(Ctx& ctx) {
  for (auto& [shard, own] : shards_) {
    kill_entities(ctx, own);
    leave_names(ctx, shard);
  }
  shards_.clear();
}

/// The coordinator gives a shard to somebody else that this region has: nobody knows what is right, and all
/// begins anew.
void Sharding::restart_region(Ctx& ctx) {
  close_shards(ctx);
  homes_.clear();
  while (!kept_.empty()) drop_kept(ctx, kept_.begin()->first);
  if (coordinator_node_ != kNobody) tell(ctx, coordinator_node_, RegionStopped{self_});
  coordinator_moved(ctx);
}

/// SIGTERM: the phase cluster-sharding-shutdown-region. The member leaves only after it.
void Sharding::on_leave(Ctx& ctx) {
  if (is_stopped_) return;
  ctx.delay_exit();
  begin_shutdown(ctx);
}

/// A coordinator stops only after its own region, so that no hand-off is cut short.
void Sharding::on_indication(Ctx& ctx, const StopWanted&) {
  if (is_stopped_) return ctx.request(ReadyToStop{});
  holds_coordinator_ = true;
  begin_shutdown(ctx);
}

/// This node leaves: its shards go first.
void Sharding::begin_shutdown(Ctx& ctx) {
  if (std::exchange(shuts_down_, true)) return;
  ctx.arm(Timer::region_shutdown, kShutdown);
  ask_for_shutdown(ctx);
  finish_shutdown(ctx);
}

void Sharding::ask_for_shutdown(Ctx& ctx) {
  if (!shuts_down_) return;
  for (const NodeId node : likely_coordinators(ctx)) tell(ctx, node, GracefulShutdown{self_});
}

void Sharding::finish_shutdown(Ctx& ctx) {
  if (shuts_down_ && shards_.empty() && kept_.empty()) stop_region(ctx);
}

void Sharding::stop_region(Ctx& ctx) {
  if (std::exchange(is_stopped_, true)) return;
  close_shards(ctx);
  homes_.clear();
  while (!kept_.empty()) drop_kept(ctx, kept_.begin()->first);
  for (const Timer timer : {Timer::retry, Timer::registration, Timer::region_shutdown, Timer::idle})
    ctx.disarm(timer);
  for (const NodeId member : ctx.use<const Membership>()->members()) tell(ctx, member, RegionStopped{self_});
  if (std::exchange(holds_coordinator_, false)) ctx.request(ReadyToStop{});
  if (std::exchange(holds_exit_, false)) ctx.request(ReleaseExit{});
  ctx.allow_exit();
}

}  // namespace netsplit::sharding
