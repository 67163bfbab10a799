// Keys that move: the keeper's maps, and what the old and the new shards do about them. A change begins when
// the one before it is done everywhere, so nobody ever misses a map that concerns its keys.

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/partitioner/letters.hpp"
#include "sim/protocols/partitioner/spread.hpp"
#include "sim/protocols/sharded_store/sharded_store.hpp"

namespace netsplit {

namespace {

constexpr Text kHasOne{"it has a shard already", "ya tiene un fragmento"};
constexpr Text kHasNone{"it has no shard", "no tiene ningún fragmento"};
constexpr Text kIsLast{"its shard is the last one, and the keys need a shard",
                       "su fragmento es el último, y las claves necesitan un fragmento"};
constexpr Text kNobodyHasOne{"no node has a shard, so there are no keys to distribute",
                             "ningún nodo tiene un fragmento, así que no hay claves que repartir"};

/// The other nodes of a placement, ascending.
NodeSet others_of(const partitioner::Placement& placement, NodeId self) {
  NodeSet others = placement.nodes();
  std::sort(others.begin(), others.end());
  erase(others, self);
  return others;
}

std::vector<double> keys_by_node(const partitioner::Placement& placement, std::uint32_t count) {
  std::vector<Label> keys;
  keys.reserve(count);
  for (std::int64_t key = 0; key < std::int64_t{count}; ++key) keys.push_back(partitioner::product_name(key));
  return partitioner::loads(placement, keys);
}

}  // namespace

Shared<sharded_store::ShardMap> ShardedStore::first_map(Ctx& ctx) {
  const auto all = ctx.peers();
  NodeSet shards(all.begin(), all.end());
  if (!ctx.config().shards.empty()) shards = set_intersection(shards, ctx.config().shards);
  const partitioner::Placement placement(ctx.config().method, shards);
  return Shared(sharded_store::ShardMap{1, shards.empty() ? kNobody : shards.front(), placement, placement,
                                        keys_by_node(placement, ctx.config().keys)});
}

void ShardedStore::tell_of_strangers(Ctx& ctx) {
  const auto all = ctx.peers();
  if (all.front() != ctx.self()) return;  // Once is enough.
  const NodeSet running(all.begin(), all.end());
  for (const NodeId node : ctx.config().shards)
    if (!contains(running, node)) ctx.mark(sharded_store::NoStore{node});
}

void ShardedStore::adopt(Ctx& ctx, const Shared<sharded_store::ShardMap>& map) {
  if (map->epoch <= durable.map->epoch) return;
  const bool has_missed_some = map->epoch > durable.map->epoch + 1;
  durable.map = map;
  durable.received = handed_over_ = 0;
  received_from_.clear();
  has_shard_ = map->now.has(ctx.self());
  if (has_missed_some && map->before.has(ctx.self())) {
    // Only a shard that has lost its disk misses a change: nobody has anything for it, nor it for others.
    std::erase_if(durable.entries, [&](const auto& entry) { return owner_of(entry.first) != ctx.self(); });
    return;
  }
  durable.awaited = has_shard_ ? others_of(map->before, ctx.self()) : NodeSet{};
  durable.owed = map->before.has(ctx.self()) ? others_of(map->now, ctx.self()) : NodeSet{};
  hand_over(ctx);
  tell_if_settled(ctx);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::MapIs& told) {
  const bool is_known = told.map->epoch == durable.map->epoch;
  adopt(ctx, told.map);
  // The keeper asks again: what this node had told it is lost.
  if (is_known && from == durable.map->keeper) tell_if_settled(ctx);
  // A node that has lost its disk awaits keys that it has already got.
  if (told.awaits_batch && told.map->epoch <= durable.map->epoch && !contains(durable.owed, from))
    ctx.send(from, sharded_store::Batch{.map = told.map, .number = ++durable.batches, .is_last = true});
}

/// Until a key's old shard has said that nothing more comes, only keys that have come are known.
bool ShardedStore::has_come(std::int64_t key) const {
  if (durable.awaited.empty() || durable.entries.count(key) != 0) return true;
  return !contains(durable.awaited, durable.map->before.node_of(partitioner::product_name(key)));
}

void ShardedStore::hand_over(Ctx& ctx) {
  outgoing_.clear();
  for (const NodeId to : durable.owed) outgoing_[to];
  if (outgoing_.empty()) return;
  for (const auto& [key, entry] : durable.entries)
    if (const auto out = outgoing_.find(owner_of(key)); out != outgoing_.end())
      out->second.keys.push_back(key);
  for (const NodeId to : durable.owed) send_batch(ctx, to);
}

void ShardedStore::send_batch(Ctx& ctx, NodeId to) {
  Outgoing& out = outgoing_.at(to);
  out.patience = std::max(out.patience, ctx.config().retry);
  out.is_repeated = out.number != 0;
  if (out.is_repeated) {
    // It may still be on its way over a slow line, which must not fill up with copies.
    out.patience *= 2;
  } else {
    out.number = ++durable.batches;
    out.since = ctx.now();
    const std::size_t count = std::min<std::size_t>(ctx.config().batch, out.keys.size());
    out.under_way.assign(out.keys.end() - static_cast<std::ptrdiff_t>(count), out.keys.end());
    out.keys.resize(out.keys.size() - count);
  }
  sharded_store::Batch batch{.map = durable.map,
                             .number = out.number,
                             .is_last = out.keys.empty(),
                             .keys = static_cast<std::uint32_t>(out.under_way.size()),
                             .value_size = ctx.config().value_size};
  batch.entries.reserve(out.under_way.size());
  for (const std::int64_t key : out.under_way) batch.entries.push_back({key, durable.entries.at(key)});
  ctx.send(to, batch);
  ctx.arm(Timer::batch, out.patience, to);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::Batch& batch) {
  adopt(ctx, batch.map);
  ctx.send(from, sharded_store::BatchOk{batch.number});
  if (batch.map->epoch < durable.map->epoch || !contains(durable.awaited, from)) return;
  // What is here has come before, and may have been written since.
  std::int64_t received = 0;
  for (const sharded_store::KeyedEntry& moved : batch.entries)
    received += durable.entries.try_emplace(moved.key, moved.entry).second ? 1 : 0;
  durable.received += static_cast<std::uint64_t>(received);
  received_from_[from] += static_cast<std::uint64_t>(received);
  if (received != 0) ctx.add(0, received);
  if (batch.is_last) erase(durable.awaited, from);
  take_waiting(ctx);
  tell_if_settled(ctx);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::BatchOk& ok) {
  const auto out = outgoing_.find(from);
  if (out == outgoing_.end() || out->second.number != ok.number) return;
  for (const std::int64_t key : out->second.under_way) handed_over_ += durable.entries.erase(key);
  // How long one takes is known only if it was sent once: else the answer may be to any of its copies.
  if (!out->second.is_repeated) out->second.patience = 2 * (ctx.now() - out->second.since);
  out->second.number = 0;
  if (!out->second.keys.empty()) return send_batch(ctx, from);
  ctx.disarm(Timer::batch, from);
  outgoing_.erase(out);
  erase(durable.owed, from);
  tell_if_settled(ctx);
}

void ShardedStore::take_waiting(Ctx& ctx) {
  for (auto waits = waiting_.begin(); waits != waiting_.end();) {
    if (!has_come(waits->first)) {
      ++waits;
      continue;
    }
    const std::vector<Job> jobs = std::move(waits->second);
    waits = waiting_.erase(waits);
    for (const Job& job : jobs) {
      const auto scope = ctx.take(kKey, job.id, {job.ask.key});
      accept(ctx, job);
    }
  }
}

void ShardedStore::tell_if_settled(Ctx& ctx) {
  const sharded_store::ShardMap& map = *durable.map;
  const bool concerns = map.now.has(ctx.self()) || map.before.has(ctx.self());
  if (concerns && durable.awaited.empty() && durable.owed.empty())
    ctx.send(map.keeper, sharded_store::Settled{map.epoch, durable.received});
}

void ShardedStore::begin_wish(Ctx& ctx, bool has_shard) {
  if (durable.map->keeper == kNobody)
    return ctx.mark(sharded_store::Unchanged{ctx.self()}, {say(kNobodyHasOne)});
  if (has_shard) ctx.mark(sharded_store::AskShard{});
  else ctx.mark(sharded_store::AskLeave{});
  wishes_shard_ = has_shard;
  ++durable.wishes;
  tell_wish(ctx);
}

void ShardedStore::tell_wish(Ctx& ctx) {
  ctx.send(durable.map->keeper, sharded_store::Wish{durable.wishes, wishes_shard_});
  ctx.arm(Timer::wish, ctx.config().retry);
}

void ShardedStore::on_message(Ctx& ctx, NodeId, const sharded_store::WishOk&) { ctx.disarm(Timer::wish); }

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::Wish& wish) {
  ctx.send(from, sharded_store::WishOk{});
  std::uint64_t& heard = durable.heard[from];
  if (wish.number <= heard) return;
  heard = wish.number;
  durable.changes.push_back({from, wish.has_shard, ctx.cause()});
  if (durable.unsettled.empty()) change(ctx);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::Settled& settled) {
  if (settled.epoch != durable.map->epoch || !contains(durable.unsettled, from)) return;
  erase(durable.unsettled, from);
  durable.moved += settled.received;
  if (!durable.unsettled.empty()) return;
  ctx.disarm(Timer::keeper);
  ctx.add(2, std::max(Duration{0}, ctx.wall() - durable.changed_at));
  ctx.mark(sharded_store::Resharded{durable.moved}, {{}, {durable.changed}});
  change(ctx);
}

/// The keeper makes the next change that changes anything.
void ShardedStore::change(Ctx& ctx) {
  while (!durable.changes.empty()) {
    const auto [node, takes, heard] = durable.changes.front();
    durable.changes.pop_front();
    sharded_store::ShardMap map = *durable.map;
    const Text* const why_not = map.now.has(node) == takes              ? &(takes ? kHasOne : kHasNone)
                                : !takes && map.now.nodes().size() == 1 ? &kIsLast
                                                                        : nullptr;
    if (why_not != nullptr) {
      ctx.mark(sharded_store::Unchanged{node}, {say(*why_not), {heard}});
      continue;
    }
    ++map.epoch;
    map.before = map.now;
    if (takes) map.now.add(node);
    else map.now.remove(node);
    durable.unsettled = set_union(others_of(map.before, kNobody), others_of(map.now, kNobody));
    durable.moved = 0;
    map.keys = keys_by_node(map.now, ctx.config().keys);
    const auto shards = static_cast<std::uint32_t>(map.now.nodes().size());
    durable.changed = ctx.cause();
    durable.changed_at = ctx.wall();
    if (takes) ctx.mark(sharded_store::Grow{node, shards}, {{}, {heard}});
    else ctx.mark(sharded_store::Shrink{node, shards}, {{}, {heard}});
    const Shared shared(std::move(map));
    for (const NodeId other : durable.unsettled)
      if (other != ctx.self()) ctx.send(other, sharded_store::MapIs{shared});
    ctx.arm(Timer::keeper, ctx.config().retry);
    return adopt(ctx, shared);
  }
}

}  // namespace netsplit
