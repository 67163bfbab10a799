// How shards leave a region: one by one and in good order, or all at once when it is gone. Source:
// apache/pekko, cluster-sharding, ShardCoordinator.scala, RebalanceWorker and regionTerminated().

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

constexpr Text kUneven{"its region has {} shards and the smallest region has {}",
                       "su región tiene {} fragmentos y la más pequeña tiene {}"};
constexpr Text kRemoved{"the region's node is no longer a member", "el nodo de la región ya no es miembro"};
constexpr Text kStopped{"the region reported that it had stopped",
                        "la región avisó de que se había detenido"};

}  // namespace

void Sharding::rebalance_shards(Ctx& ctx) {
  const Coordinator& c = *coordinator_;
  std::vector<Shard> moving;
  moving.reserve(c.hand_offs.size());
  for (const auto& [shard, hand_off] : c.hand_offs) moving.push_back(shard);
  const Choice choice = regions_to_choose(false);
  const Surroundings around{.is_someone_unreachable = !ctx.use<const Membership>()->unreachable().empty(),
                            .is_someone_joining = !newcomers_.empty()};
  const std::vector<Shard> chosen = rebalance(ctx.config().rebalancing, choice.regions, moving, around);
  if (chosen.empty()) return;
  std::size_t least = choice.regions.front().shards.size();
  for (const Region& region : choice.regions) least = std::min(least, region.shards.size());
  std::map<UniqueAddress, std::vector<Shard>> by_region;
  for (const Shard shard : chosen)
    if (const auto home = c.homes.find(shard); home != c.homes.end())
      by_region[home->second].push_back(shard);
  for (const auto& [region, shards] : by_region)
    begin_hand_offs(ctx, region, shards,
                    say(kUneven, coordinator_->table.find(region)->shards.size(), least));
}

void Sharding::begin_hand_offs(Ctx& ctx, const UniqueAddress& from, const std::vector<Shard>& shards,
                               const UserText& why) {
  if (shards.empty()) return;
  ctx.mark(Moves{static_cast<std::int64_t>(shards.size()), from.node}, Because{why});
  for (const Shard shard : shards) {
    coordinator_->moved_by[shard] = ctx.last_mark();
    begin_hand_off(ctx, shard, from);
  }
}

/// First all regions forget where the shard is, so that nothing is on its way when its entities stop.
void Sharding::begin_hand_off(Ctx& ctx, Shard shard, const UniqueAddress& from) {
  Coordinator& c = *coordinator_;
  if (c.hand_offs.contains(shard)) return;
  ctx.wrote(kMove, {shard});
  HandingOff hand_off{.from = from};
  for (const Table::Row& row : c.table.regions) hand_off.waits_for.push_back(row.region);
  hand_off.waits_for = set_union(hand_off.waits_for, c.table.proxies);
  ctx.arm(Timer::hand_off, ctx.config().handoff_timeout, subject(shard));
  for (const UniqueAddress& region : hand_off.waits_for)
    tell(ctx, region.node, BeginHandOff{shard, region.uid});
  c.hand_offs.emplace(shard, std::move(hand_off));
}

void Sharding::on_message(Ctx& ctx, NodeId from, const BeginHandOffAck& ack) {
  if (is_turned_away(ctx, from) || !coordinator_) return;
  const auto moving = coordinator_->hand_offs.find(ack.shard);
  if (moving != coordinator_->hand_offs.end()) forgotten_by(ctx, ack.shard, moving->second, ack.region);
}

void Sharding::forgotten_by(Ctx& ctx, Shard shard, HandingOff& hand_off, const UniqueAddress& region) {
  erase(hand_off.waits_for, region);
  if (!hand_off.waits_for.empty() || hand_off.is_over || std::exchange(hand_off.is_stopping, true)) return;
  coordinator_->vacant.try_emplace(shard, ctx.now());
  tell(ctx, hand_off.from.node, HandOff{shard, hand_off.from.uid});
}

void Sharding::on_message(Ctx& ctx, NodeId from, const ShardStopped& news) {
  if (is_turned_away(ctx, from) || !coordinator_) return;
  const auto moving = coordinator_->hand_offs.find(news.shard);
  if (moving != coordinator_->hand_offs.end() && moving->second.is_stopping)
    end_hand_off(ctx, news.shard, true);
}

void Sharding::end_hand_off(Ctx& ctx, Shard shard, bool in_time) {
  HandingOff& hand_off = coordinator_->hand_offs.at(shard);
  if (std::exchange(hand_off.is_over, true)) return;
  ctx.disarm(Timer::hand_off, subject(shard));
  add_task(ctx, {.kind = Task::Kind::handed_off, .shard = shard, .flag = in_time});
}

void Sharding::see_to_hand_off(Ctx& ctx, const Task& task) {
  Coordinator& c = *coordinator_;
  const auto home = c.homes.find(task.shard);
  if (task.flag && home != c.homes.end())
    return change(ctx, {.kind = Change::Kind::released, .region = home->second, .shard = task.shard});
  // It stays where it was; a region that wants to go may ask again.
  if (!task.flag) {
    c.vacant.erase(task.shard);
    if (home != c.homes.end()) erase(c.leaving, home->second);
  }
  close_hand_off(task.shard);
}

/// Who asked meanwhile hears now.
void Sharding::close_hand_off(Shard shard) {
  const auto hand_off = coordinator_->hand_offs.extract(shard);
  if (hand_off.empty()) return;
  for (const NodeId asker : hand_off.mapped().askers) coordinator_->questions.emplace(shard, asker);
}

void Sharding::on_message(Ctx& ctx, NodeId from, const GracefulShutdown& wish) {
  if (is_turned_away(ctx, from)) return;
  add_task(ctx, {.kind = Task::Kind::leaves, .region = wish.region});
}

void Sharding::on_message(Ctx& ctx, NodeId from, const RegionStopped& news) {
  if (is_turned_away(ctx, from)) return;
  if (news.region != self_) homes_.forget(news.region);
  add_task(ctx, {.kind = Task::Kind::went, .region = news.region, .said = ctx.cause()});
}

Duration Sharding::margin(Ctx& ctx) const {
  if (ctx.config().removal_margin > Duration{0}) return ctx.config().removal_margin;
  const auto downing = ctx.use<const Downing>();
  return downing ? downing->removal_margin() : Duration{0};
}

/// Pekko's coordinator stashes this news while it writes its table, so the margin begins after the write.
void Sharding::region_removed(Ctx& ctx, const UniqueAddress& region) {
  const bool acts = coordinator_->phase == Coordinator::Phase::acts;
  add_task(ctx, {.kind = acts ? Task::Kind::removed : Task::Kind::went, .region = region});
}

/// A removed member may still run. It has the margin to notice its removal and to stop its entities.
void Sharding::begin_margin(Ctx& ctx, const UniqueAddress& region) {
  Coordinator& c = *coordinator_;
  const Duration wait = margin(ctx);
  if (wait == Duration{0} || !contains(c.alive, region)) return region_gone(ctx, region, kNoEvent);
  insert(c.ending, region);
  ctx.wrote(kMargin, {.peer = region.node});
  armed_margin_ = wait;
  ctx.arm(Timer::margin, wait, About{static_cast<std::uint64_t>(region.uid)});
}

/// The store's answer, after which the coordinator sees to it, is only the moment.
Because Sharding::loss_of(const UniqueAddress& region, EventId said) const {
  if (const auto removal = removed_.find(region); removal != removed_.end())
    return {say(kRemoved), {removal->second}};
  if (said != kNoEvent) return {say(kStopped), {said}};
  return {say(kRemoved)};
}

/// A new coordinator calls this only when it acts, so that the mark is not taken for the reason of its start.
void Sharding::note_stopped_entities(Ctx& ctx) {
  const MarkId before = ctx.last_mark();
  for (const auto& [node, loss] : std::exchange(coordinator_->lost_regions, {})) {
    ctx.mark(LeavesStopped{node}, {.says = say(LeavesStopped::because), .marks = {loss}});
    ctx.follow(before);
  }
}

void Sharding::region_gone(Ctx& ctx, const UniqueAddress& region, EventId said) {
  Coordinator& c = *coordinator_;
  for (auto& [shard, hand_off] : c.hand_offs) {
    if (!hand_off.is_stopping) forgotten_by(ctx, shard, hand_off, region);
    else if (hand_off.from == region) end_hand_off(ctx, shard, true);
  }
  if (contains(c.table.proxies, region))
    return change(ctx, {.kind = Change::Kind::proxy_went, .region = region});
  const Table::Row* const row = c.table.find(region);
  if (row == nullptr) return;
  const auto unreachable = unreachable_since_.find(region);
  const LocalTime since = unreachable == unreachable_since_.end() ? ctx.now() : unreachable->second;
  for (const Shard shard : row->shards) c.vacant.try_emplace(shard, since);
  if (!row->shards.empty()) {
    ctx.mark(GivesUp{region.node, static_cast<std::int64_t>(row->shards.size())}, loss_of(region, said));
    if (!remembers(ctx)) c.lost_regions.emplace_back(region.node, ctx.last_mark());
    if (c.phase == Coordinator::Phase::acts) note_stopped_entities(ctx);
  }
  insert(c.ending, region);
  change(ctx, {.kind = Change::Kind::region_went, .region = region});
}

}  // namespace netsplit::sharding
