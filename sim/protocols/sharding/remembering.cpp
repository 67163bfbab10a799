// Entities that are remembered: they live again as soon as their shard has a region, without a message. Their
// names are sets in replicated data. Source: apache/pekko, cluster-sharding, Shard.scala and
// internal/DDataRememberEntitiesShardStore.scala, DDataRememberEntitiesCoordinatorStore.scala and
// RememberEntityStarter.scala.

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

using State = Entity::State;

/// So many sets a shard, so that none grows too large for a message.
constexpr std::size_t kSets = 5;
/// Tries for one write, and for all reads of a shard together.
constexpr std::uint32_t kWrites = 4, kReads = 15;
constexpr Duration kShardBackoff = std::chrono::seconds{10};
constexpr Label kAllShards("shard-all");

Label set_of(Shard shard, std::size_t set) { return Label(fmt::format("shard-{}-{}", shard, set)); }
std::size_t set_with(const Label& entity) {
  return static_cast<std::size_t>(std::abs(java_hash(entity.text()) % static_cast<std::int32_t>(kSets)));
}

}  // namespace

// The shards of this region.

void Sharding::recall_entities(Ctx& ctx, Shard shard, OwnShard& own) {
  if (ctx.use<Journaling>()) return recall_names(ctx, shard, own);
  own.unread = kSets;
  own.tries = kReads;
  for (std::size_t set = 0; set < kSets; ++set) read_set(ctx, shard, set);
}

void Sharding::read_set(Ctx& ctx, Shard shard, std::size_t set) {
  const std::uint64_t number = next_operation();
  stored_[number] = {.shard = shard, .opening = shards_.at(shard).opening, .set = set};
  ctx.request(ReadData{.number = number,
                       .key = set_of(shard, set),
                       .level = read_level(ctx),
                       .timeout = ctx.config().waiting_for_state_timeout});
}

void Sharding::set_was_read(Ctx& ctx, const DataRead& result) {
  const auto operation = stored_.extract(result.number);
  OwnShard* const own = operation.empty() ? nullptr : shard_of_operation(operation.mapped());
  if (own == nullptr) return;
  const Shard shard = operation.mapped().shard;
  if (!result.is_enough)
    return --own->tries == 0 ? shard_failed(ctx, shard) : read_set(ctx, shard, operation.mapped().set);
  for (const Label& entity : result.elements) own->entities.try_emplace(entity);
  if (--own->unread == 0) entities_recalled(ctx, shard, *own);
}

void Sharding::entities_recalled(Ctx& ctx, Shard shard, OwnShard& own) {
  std::vector<Label> remembered;
  remembered.reserve(own.entities.size());
  for (const auto& [name, entity] : own.entities) remembered.push_back(name);
  for (const Label& name : remembered) {
    to_recover_.push_back(name);
    if (shard_of(ctx, name) == shard) continue;
    // Another rule or number of shards than when it was written down: it lives elsewhere now.
    own.entities.at(name).state = State::ends;
    remember(ctx, shard, own, name);
  }
  recover_entities(ctx);
  send_kept(ctx, shard);
}

/// Null if that shard is not open any more, or anew.
OwnShard* Sharding::shard_of_operation(const Stored& operation) {
  const auto own = shards_.find(operation.shard);
  return own == shards_.end() || own->second.opening != operation.opening ? nullptr : &own->second;
}

/// All at once, or a few now and again.
void Sharding::recover_entities(Ctx& ctx) {
  const auto* const slowly = std::get_if<ConstantRate>(&ctx.config().entity_recovery_strategy);
  std::size_t left = slowly == nullptr ? to_recover_.size() : slowly->number_of_entities;
  for (; left > 0 && !to_recover_.empty(); --left) {
    const Label entity = to_recover_.front();
    to_recover_.pop_front();
    route(ctx, {.entity = entity, .from = ctx.self()});
  }
  if (!to_recover_.empty()) ctx.arm(Timer::recover, slowly->frequency);
}

/// The entity has begun or ended, and that is to be written before anybody acts on it.
void Sharding::remember(Ctx& ctx, Shard shard, OwnShard& own, const Label& entity) {
  own.unwritten.insert(entity);
  if (own.batch.empty()) write_batch(ctx, shard, own);
}

void Sharding::write_batch(Ctx& ctx, Shard shard, OwnShard& own) {
  own.batch = std::exchange(own.unwritten, {});
  if (ctx.use<Journaling>()) return persist_names(ctx, shard, own);
  std::map<std::size_t, std::vector<Label>> by_set;
  for (const Label& name : own.batch) by_set[set_with(name)].push_back(name);
  own.writes = by_set.size();
  for (auto& [set, names] : by_set) write_set(ctx, {shard, own.opening, set, std::move(names), kWrites});
}

void Sharding::write_set(Ctx& ctx, Stored operation) {
  OwnShard& own = shards_.at(operation.shard);
  ChangeDataSet change{.number = next_operation(),
                       .key = set_of(operation.shard, operation.set),
                       .level = write_level(ctx),
                       .timeout = ctx.config().updating_state_timeout / kWrites};
  for (const Label& name : operation.names)
    (own.entities.at(name).state == State::ends ? change.removed : change.added).push_back(name);
  stored_[change.number] = std::move(operation);
  ctx.request(change);
}

void Sharding::set_was_written(Ctx& ctx, const DataWritten& result) {
  auto operation = stored_.extract(result.number);
  OwnShard* const own = operation.empty() ? nullptr : shard_of_operation(operation.mapped());
  if (own == nullptr) return;
  const Shard shard = operation.mapped().shard;
  if (!result.is_enough) {
    if (--operation.mapped().tries == 0) return shard_failed(ctx, shard);
    return write_set(ctx, std::move(operation.mapped()));
  }
  if (--own->writes == 0) batch_written(ctx, shard, *own);
}

void Sharding::batch_written(Ctx& ctx, Shard shard, OwnShard& own) {
  const std::set<Label> batch = std::exchange(own.batch, {});
  for (const Label& name : batch) written(ctx, shard, own, name);
  if (!own.unwritten.empty()) write_batch(ctx, shard, own);
  else if (own.stops_later_for != kNobody) stop_shard(ctx, shard, own.stops_later_for);
}

void Sharding::written(Ctx& ctx, Shard shard, OwnShard& own, const Label& name) {
  Entity& entity = own.entities.at(name);
  if (entity.state == State::ends && entity.waiting.empty()) {
    own.entities.erase(name);
  } else if (entity.state == State::ends) {
    entity.state = State::starting;
    own.unwritten.insert(name);
  } else {
    entity.state = State::rests;
    const std::vector<Letter> letters = std::exchange(entity.waiting, {});
    own.waiting -= letters.size();
    for (const Letter& letter : letters) deliver(ctx, shard, own, letter);
  }
}

/// It has stopped. If nobody wanted that, it lives again after a while, or with the next message.
void Sharding::remember_end(Ctx& ctx, Shard shard, OwnShard& own, const Label& name, Entity& entity,
                            bool was_asked) {
  if (was_asked) {
    entity.state = State::ends;
    return remember(ctx, shard, own, name);
  }
  const std::uint64_t key = combine(name.first_word(), name.second_word());
  restarts_[key] = name;
  ctx.arm(Timer::restart, ctx.config().entity_restart_backoff, About{key});
}

/// What its entities are cannot be read or written: they stop, and it begins anew, with the next message or
/// after a while.
void Sharding::shard_failed(Ctx& ctx, Shard shard) {
  kill_entities(ctx, shards_.at(shard));
  shards_.erase(shard);
  leave_names(ctx, shard);
  ctx.arm(Timer::shard_restart, kShardBackoff, subject(shard));
}

// The coordinator.

void Sharding::recall_shards(Ctx& ctx) {
  if (ctx.use<Journaling>()) return ctx.request(RecoverEntity{kShardsJournal});
  coordinator_->recall.begin(next_operation(), ctx.now());
  ctx.request(ReadData{.number = coordinator_->recall.number,
                       .key = kAllShards,
                       .level = read_level(ctx),
                       .timeout = ctx.config().waiting_for_state_timeout});
}

void Sharding::shards_were_read(Ctx& ctx, const DataRead& result) {
  const Duration timeout = ctx.config().waiting_for_state_timeout;
  if (!result.is_enough) return ctx.arm(Timer::recall, coordinator_->recall.left(timeout, ctx.now()));
  std::vector<Shard> shards;
  shards.reserve(result.elements.size());
  for (const Label& element : result.elements) shards.push_back(parse_number<Shard>(element.text()).value());
  remembered(ctx, shards);
}

void Sharding::remembered(Ctx& ctx, const std::vector<Shard>& shards) {
  for (const Shard shard : shards)
    if (!coordinator_->homes.contains(shard)) insert(coordinator_->table.unallocated, shard);
  place_remembered(ctx);
}

void Sharding::write_shard(Ctx& ctx, Shard shard) {
  coordinator_->write_shard.begin(next_operation(), ctx.now());
  if (ctx.use<Journaling>()) return persist_shard(ctx);
  ctx.request(ChangeDataSet{.number = coordinator_->write_shard.number,
                            .key = kAllShards,
                            .added = {Label(fmt::to_string(shard))},
                            .level = write_level(ctx),
                            .timeout = ctx.config().updating_state_timeout});
}

/// Shards without a region get one, though nobody asks for them.
void Sharding::place_remembered(Ctx& ctx) {
  if (!remembers(ctx) || coordinator_->phase != Coordinator::Phase::acts) return;
  for (const Shard shard : coordinator_->table.unallocated) coordinator_->questions.emplace(shard, kNobody);
  work(ctx);
}

}  // namespace netsplit::sharding
