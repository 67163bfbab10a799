// The entities of a region's shards: started by their first message, put to rest, stopped when the shard
// goes. Source: apache/pekko, cluster-sharding, Shard.scala, and HandOffStopper of ShardRegion.scala.

#include <algorithm>
#include <utility>

#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

using State = Entity::State;

/// So long before the end of a hand-off entities that have not stopped by themselves are stopped.
constexpr Duration kReserve = std::chrono::seconds{5};
constexpr Duration kLeastPatience = std::chrono::seconds{1};

std::int64_t key_of(const Label& entity) {
  return static_cast<std::int64_t>(combine(entity.first_word(), entity.second_word()));
}

}  // namespace

void Sharding::open_shard(Ctx& ctx, Shard shard) {
  const auto [place, is_new] = shards_.try_emplace(shard);
  if (!is_new) return;
  place->second.opening = ++turn_;
  if (remembers(ctx)) return recall_entities(ctx, shard, place->second);
  if (ctx.config().active_entity_limit == 0) return;
  for (auto& [other, own] : shards_) keep_to_limit(ctx, own);
}

void Sharding::deliver(Ctx& ctx, Shard shard, OwnShard& own, const Letter& letter) {
  if (own.stops_for != kNobody) return drop(ctx, {letter});
  auto [entity, is_new] = own.entities.try_emplace(letter.entity);
  if (is_new && remembers(ctx)) entity.state = State::starting;
  if (entity.state != State::rests && entity.state != State::lives) {
    if (own.waiting >= ctx.config().buffer_size) {
      drop(ctx, {letter});
    } else {
      ++own.waiting;
      entity.waiting.push_back(letter);
    }
    if (is_new) remember(ctx, shard, own, letter.entity);
    return;
  }
  if (entity.state == State::rests) start_entity(ctx, own, letter.entity, entity);
  if (letter.parcel.empty()) return;
  entity.used = ctx.now();
  ctx.add(kUndelivered, -1);
  ctx.indicate(ForEntity{letter.entity, letter.from, letter.parcel});
  if (ctx.config().active_entity_limit == 0 || remembers(ctx)) return;
  own.by_turn.erase(entity.turn);
  entity.turn = ++turn_;
  own.by_turn.emplace(entity.turn, letter.entity);
  keep_to_limit(ctx, own);
}

void Sharding::start_entity(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity) {
  entity.state = State::lives;
  entity.used = ctx.now();
  ++shard.living;
  ++living_;
  if (++lives_[key_of(name)] == 1) ctx.hold(0, key_of(name));
  ctx.indicate(EntityStarts{name});
}

void Sharding::end_entity(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity) {
  entity.state = State::rests;
  shard.by_turn.erase(entity.turn);
  --shard.living;
  --living_;
  if (--lives_[key_of(name)] > 0) return;
  lives_.erase(key_of(name));
  ctx.let_go(0, key_of(name));
}

/// Each shard may have its part of the limit; those that were not used for longest go.
void Sharding::keep_to_limit(Ctx& ctx, OwnShard& shard) {
  const std::size_t part = std::max<std::size_t>(1, ctx.config().active_entity_limit / shards_.size());
  while (shard.by_turn.size() > part) {
    const Label entity = shard.by_turn.begin()->second;
    passivate(ctx, shard, entity, shard.entities.at(entity));
  }
}

void Sharding::passivate(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity) {
  entity.state = State::stops;
  shard.by_turn.erase(entity.turn);
  ctx.indicate(EntityStops{name});
}

/// In Pekko a strategy with a limit has no time of its own unless it is given one.
Duration Sharding::idle_timeout(const Settings& settings) {
  const bool is_usual = settings.idle_timeout == kUsualIdleTimeout;
  return is_usual && settings.active_entity_limit != 0 ? Duration{0} : settings.idle_timeout;
}

void Sharding::passivate_idle(Ctx& ctx) {
  if (remembers(ctx)) return;
  const LocalTime latest = ctx.now() - idle_timeout(ctx.config());
  for (auto& [number, shard] : shards_)
    for (auto& [name, entity] : shard.entities)
      if (entity.state == State::lives && entity.used <= latest) passivate(ctx, shard, name, entity);
}

void Sharding::on_request(Ctx& ctx, const PassivateEntity& request) {
  const auto shard = shards_.find(shard_of(ctx, request.entity));
  if (shard == shards_.end()) return;
  Entity* const entity = shard->second.entities.find(request.entity);
  if (entity != nullptr && entity->state == State::lives)
    passivate(ctx, shard->second, request.entity, *entity);
}

void Sharding::on_request(Ctx& ctx, const EntityStopped& request) {
  const Shard number = shard_of(ctx, request.entity);
  const auto shard = shards_.find(number);
  if (shard == shards_.end()) return;
  OwnShard& own = shard->second;
  Entity* const found = own.entities.find(request.entity);
  if (found == nullptr) return;
  Entity& entity = *found;
  const bool was_asked = entity.state == State::stops;
  if (!was_asked && entity.state != State::lives) return;
  end_entity(ctx, own, request.entity, entity);
  if (own.stops_for != kNobody) {
    if (own.living == 0) entities_stopped(ctx, number);
  } else if (remembers(ctx)) {
    remember_end(ctx, number, own, request.entity, entity, was_asked);
  } else {
    // What came while it stopped wakes it again.
    const std::vector<Letter> letters = std::move(entity.waiting);
    own.waiting -= letters.size();
    own.entities.erase(request.entity);
    for (const Letter& letter : letters) deliver(ctx, number, own, letter);
  }
}

/// Its entities have until shortly before the end of the hand-off.
void Sharding::stop_shard(Ctx& ctx, Shard shard, NodeId asker) {
  OwnShard& own = shards_.at(shard);
  if (own.stops_for != kNobody) return;
  // What is being written of its entities must not be written after those who read it elsewhere.
  if (!own.batch.empty()) {
    own.stops_later_for = asker;
    return;
  }
  own.stops_for = asker;
  for (auto& [name, entity] : own.entities) {
    drop(ctx, entity.waiting);
    entity.waiting.clear();
    if (entity.state == State::lives) passivate(ctx, own, name, entity);
  }
  if (own.living == 0) return entities_stopped(ctx, shard);
  ctx.arm(Timer::entities_stop, std::max(ctx.config().handoff_timeout - kReserve, kLeastPatience),
          subject(shard));
}

void Sharding::entities_stopped(Ctx& ctx, Shard shard) {
  INVARIANT(shards_.at(shard).living == 0, "a shard stops only after its entities");
  if (ctx.config().stopping == Duration{0}) return shard_stopped(ctx, shard);
  ctx.arm(Timer::entities_stop, ctx.config().stopping, subject(shard));
}

void Sharding::shard_stopped(Ctx& ctx, Shard shard) {
  const auto own = shards_.extract(shard);
  ctx.disarm(Timer::entities_stop, subject(shard));
  leave_names(ctx, shard);
  tell(ctx, own.mapped().stops_for, ShardStopped{shard});
  finish_shutdown(ctx);
}

/// At once, whatever they are about to do.
void Sharding::kill_entities(Ctx& ctx, OwnShard& shard) {
  for (auto& [name, entity] : shard.entities) {
    drop(ctx, entity.waiting);
    if (entity.state != State::lives && entity.state != State::stops) continue;
    end_entity(ctx, shard, name, entity);
    ctx.indicate(EntityStops{name, true});
  }
  shard.entities.clear();
}

}  // namespace netsplit::sharding
