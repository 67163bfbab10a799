// The coordinator: it gives each shard its region, and tells whoever asks. Source: apache/pekko,
// cluster-sharding, ShardCoordinator.scala.

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

/// A new region is told of so many shards at once, and of no more than so many parts: it can ask for the
/// rest.
constexpr std::size_t kHomesInPart = 500, kMostParts = 10;
constexpr Text kLeaves{"that node is about to leave", "ese nodo está a punto de irse"};

}  // namespace

void Sharding::on_indication(Ctx& ctx, const InstanceChanged& change) {
  ctx.disarm(Timer::coordinator_restart);
  if (!change.runs) return stop_coordinator(ctx);
  chosen_ = ctx.cause();
  failures_ = 0;
  start_coordinator(ctx);
}

void Sharding::start_coordinator(Ctx& ctx) {
  coordinator_.emplace();
  coordinator_since_ = ctx.now();
  ctx.arm_every(Timer::rebalance, ctx.config().rebalance_interval);
  read_table(ctx);
  if (remembers(ctx) && !journals_table(ctx)) recall_shards(ctx);
}

/// Regions hear of it, and look for the next one.
void Sharding::stop_coordinator(Ctx& ctx) {
  if (!coordinator_) return;
  for (const UniqueAddress& region : set_union(coordinator_->alive, coordinator_->table.proxies))
    tell(ctx, region.node, CoordinatorStopped{});
  coordinator_.reset();
  ctx.disarm(Timer::rebalance);
  leave_table(ctx);
}

void Sharding::begin_to_act(Ctx& ctx) {
  coordinator_->phase = Coordinator::Phase::acts;
  ctx.mark(Coordinates{static_cast<std::int64_t>(coordinator_->homes.size())},
           {.says = {}, .causes = {chosen_}});
  ctx.wrote(kRegions);
  note_stopped_entities(ctx);
  for (const auto& [shard, region] : coordinator_->homes) host_shard(ctx, shard);
  place_remembered(ctx);
  work(ctx);
}

void Sharding::add_task(Ctx& ctx, const Task& task) {
  // Whoever wants something while the table is being read asks again.
  if (!coordinator_ || coordinator_->phase == Coordinator::Phase::reads) return;
  // Regions that are gone are seen to before the coordinator acts.
  if (task.kind == Task::Kind::went && coordinator_->phase == Coordinator::Phase::settles)
    coordinator_->tasks.push_front(task);
  else coordinator_->tasks.push_back(task);
  work(ctx);
}

/// Sees to one thing after the other, until one has to be stored first.
void Sharding::work(Ctx& ctx) {
  Coordinator& c = *coordinator_;
  if (std::exchange(c.is_working, true)) return;
  while (!c.storing) {
    const bool acts = c.phase == Coordinator::Phase::acts;
    if (!c.tasks.empty() && (acts || c.tasks.front().kind == Task::Kind::went)) {
      const Task task = c.tasks.front();
      c.tasks.pop_front();
      see_to(ctx, task);
    } else if (!acts && c.has_settled) {
      begin_to_act(ctx);
    } else if (acts && !c.questions.empty()) {
      const auto [shard, asker] = *c.questions.begin();
      c.questions.erase(c.questions.begin());
      if (!answer(ctx, shard, asker)) allocate_shard(ctx, shard, asker);
    } else {
      break;
    }
  }
  c.is_working = false;
}

void Sharding::see_to(Ctx& ctx, const Task& task) {
  switch (task.kind) {
    case Task::Kind::registers: return see_to_registration(ctx, task);
    case Task::Kind::leaves: {
      const Table::Row* const row = coordinator_->table.find(task.region);
      if (row == nullptr || contains(coordinator_->leaving, task.region)) return;
      insert(coordinator_->leaving, task.region);
      return begin_hand_offs(ctx, task.region, std::vector<Shard>(row->shards), say(kLeaves));
    }
    case Task::Kind::removed: return begin_margin(ctx, task.region);
    case Task::Kind::went: return region_gone(ctx, task.region, task.said);
    case Task::Kind::handed_off: return see_to_hand_off(ctx, task);
    case Task::Kind::rebalance: return rebalance_shards(ctx);
  }
}

void Sharding::on_message(Ctx& ctx, NodeId from, const Register& region) {
  if (!listens_to(ctx, from)) return;
  add_task(ctx, {.kind = Task::Kind::registers, .region = region.region, .flag = region.is_proxy});
}

void Sharding::see_to_registration(Ctx& ctx, const Task& task) {
  Coordinator& c = *coordinator_;
  const UniqueAddress& region = task.region;
  if (region != self_ && !contains(ctx.use<const Membership>()->up_members(), region.node)) return;
  const bool is_known = task.flag ? contains(c.table.proxies, region) : c.table.find(region) != nullptr;
  if (!task.flag) insert(c.alive, region);
  tell_homes(ctx, region.node);
  if (is_known) {
    tell(ctx, region.node, RegisterAck{});
    return place_remembered(ctx);
  }
  erase(c.leaving, region);
  change(ctx, {.kind = task.flag ? Change::Kind::proxy_came : Change::Kind::region_came, .region = region});
}

/// Without those that are about to move.
void Sharding::tell_homes(Ctx& ctx, NodeId region) {
  ShardHomes part;
  std::size_t in_part = 0, parts = 0;
  const auto send = [&] {
    if (in_part != 0 && parts++ < kMostParts) tell(ctx, region, part);
    part.homes.clear();
    in_part = 0;
  };
  for (const Table::Row& row : coordinator_->table.regions) {
    part.homes.push_back({row.region, {}});
    for (const Shard shard : row.shards) {
      if (coordinator_->hand_offs.contains(shard)) continue;
      part.homes.back().shards.push_back(shard);
      if (++in_part < kHomesInPart) continue;
      send();
      part.homes.push_back({row.region, {}});
    }
  }
  send();
}

void Sharding::on_message(Ctx& ctx, NodeId from, const GetShardHome& question) {
  if (!coordinator_ || coordinator_->phase == Coordinator::Phase::reads || !listens_to(ctx, from)) return;
  if (coordinator_->phase == Coordinator::Phase::acts && answer(ctx, question.shard, from)) return;
  if (coordinator_->storing) ctx.decide(kStoring);
  coordinator_->questions.emplace(question.shard, from);
  work(ctx);
}

bool Sharding::answer(Ctx& ctx, Shard shard, NodeId asker) {
  Coordinator& c = *coordinator_;
  if (const auto moving = c.hand_offs.find(shard); moving != c.hand_offs.end()) {
    if (asker != kNobody) insert(moving->second.askers, asker);
    ctx.decide(kMove, {shard});
    return true;
  }
  std::uint32_t least = ctx.config().min_nr_of_members;
  if (least == 0) least = ctx.config().role.empty() ? ctx.use<const Membership>()->min_nr_of_members() : 1;
  c.has_enough = c.has_enough || c.alive.size() >= least;
  if (!c.has_enough) {
    ctx.decide(kRegions, {.has = static_cast<std::uint32_t>(c.alive.size()), .needs = least});
    return true;
  }
  const auto home = c.homes.find(shard);
  if (home == c.homes.end()) return false;
  if (asker == kNobody) return true;
  if (!contains(c.ending, home->second)) tell(ctx, asker, ShardHome{shard, home->second});
  else if (c.storing) ctx.decide(kStoring);
  else ctx.decide(kMargin, {.peer = home->second.node});
  return true;
}

Sharding::Choice Sharding::regions_to_choose(bool only_active) const {
  const Coordinator& c = *coordinator_;
  std::vector<Member> special;
  std::copy_if(by_age_.begin(), by_age_.end(), std::back_inserter(special),
               [](const Member& m) { return m.status != MemberStatus::up || m.app_version != 0; });
  Choice choice;
  choice.regions.reserve(c.table.regions.size());
  for (const Table::Row& row : c.table.regions) {
    if (only_active && (contains(c.leaving, row.region) || contains(c.ending, row.region))) continue;
    const auto member =
        std::find_if(special.begin(), special.end(), [&](const Member& m) { return m.id == row.region; });
    choice.regions.push_back({.node = row.region.node,
                              .status = member == special.end() ? MemberStatus::up : member->status,
                              .app_version = member == special.end() ? 0 : member->app_version,
                              .shards = row.shards});
    choice.addresses.push_back(row.region);
  }
  return choice;
}

void Sharding::allocate_shard(Ctx& ctx, Shard shard, NodeId asker) {
  const Choice choice = regions_to_choose(true);
  if (choice.regions.empty()) return;
  change(ctx, {.kind = Change::Kind::allocated,
               .region = choice.addresses[allocate(choice.regions)],
               .shard = shard,
               .asker = asker});
}

void Sharding::host_shard(Ctx& ctx, Shard shard) {
  const UniqueAddress& region = coordinator_->homes.at(shard);
  coordinator_->unconfirmed.insert(shard);
  const auto moved = coordinator_->moved_by.extract(shard);
  if (!moved.empty()) ctx.follow(moved.mapped());
  tell(ctx, region.node, HostShard{shard, region.uid});
  if (!moved.empty()) ctx.follow({});
  ctx.arm(Timer::shard_start, ctx.config().shard_start_timeout, subject(shard));
}

void Sharding::on_message(Ctx& ctx, NodeId from, const ShardStarted& news) {
  if (is_turned_away(ctx, from) || !coordinator_ || coordinator_->unconfirmed.erase(news.shard) == 0) return;
  ctx.disarm(Timer::shard_start, subject(news.shard));
  const auto vacant = coordinator_->vacant.extract(news.shard);
  if (!vacant.empty()) ctx.measure(kWithoutOwner, ctx.now() - vacant.mapped());
}

void Sharding::change(Ctx& ctx, const Change& change) {
  coordinator_->storing = change;
  ctx.wrote(kStoring);
  write_table(ctx);
  if (change.kind == Change::Kind::allocated && remembers(ctx) && !journals_table(ctx))
    write_shard(ctx, change.shard);
}

/// The change is stored: now it counts.
void Sharding::changed(Ctx& ctx, const Change& change) {
  Coordinator& c = *coordinator_;
  if (change.kind == Change::Kind::region_went)
    for (const Shard shard : c.table.find(change.region)->shards) {
      c.homes.erase(shard);
      // With replicated data Pekko's coordinator still knows the old home when it asks itself for a new one.
      if (journals_table(ctx) && c.phase == Coordinator::Phase::acts) c.questions.emplace(shard, kNobody);
    }
  apply(c.table, change, remembers(ctx));
  switch (change.kind) {
    case Change::Kind::region_came:
    case Change::Kind::proxy_came: tell(ctx, change.region.node, RegisterAck{}); return place_remembered(ctx);
    case Change::Kind::region_went:
      for (AddressSet* const set : {&c.alive, &c.leaving, &c.ending}) erase(*set, change.region);
      return place_remembered(ctx);
    case Change::Kind::proxy_went: return;
    case Change::Kind::allocated:
      c.homes[change.shard] = change.region;
      host_shard(ctx, change.shard);
      if (change.asker != kNobody) tell(ctx, change.asker, ShardHome{change.shard, change.region});
      return;
    case Change::Kind::released:
      c.homes.erase(change.shard);
      close_hand_off(change.shard);
      c.questions.emplace(change.shard, kNobody);
      return place_remembered(ctx);
  }
}

}  // namespace netsplit::sharding
