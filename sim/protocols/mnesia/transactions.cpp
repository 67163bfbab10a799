// A write locks its row on all loaded replicas that run, and then commits on them.

#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/protocols/mnesia/mnesia.hpp"

namespace netsplit::mnesia {

void Mnesia::on_message(Ctx& ctx, NodeId client, const Get& get) const {
  if (phase_ != Phase::loaded) {
    ctx.decide(kLoaded);
    return ctx.send(client, NotPrimary{get.operation});
  }
  const auto row = durable.table.rows.find(get.key);
  ctx.read(kValue, {get.key});
  ctx.send(client, GetOk{get.operation, row == durable.table.rows.end() ? kUnwritten : row->second});
}

void Mnesia::on_message(Ctx& ctx, NodeId client, const Put& put) {
  if (phase_ != Phase::loaded) {
    ctx.decide(kLoaded);
    return ctx.send(client, NotPrimary{put.operation});
  }
  if (transactions_.try_emplace(put.operation, Transaction{client, put.key, put.value}).second)
    advance(ctx, put.operation);
}

void Mnesia::advance(Ctx& ctx, OperationId write) {
  Transaction& open = transactions_.at(write);
  const NodeSet all = replicas();
  const bool is_dirty = ctx.config().access == Access::dirty;
  const bool aborts = !is_dirty && ctx.config().majority && 2 * all.size() <= ctx.peers().size();
  const auto next =
      open.asked == kNobody ? all.begin() : std::upper_bound(all.begin(), all.end(), open.asked);
  if (!is_dirty && !aborts && next != all.end()) return send(ctx, open.asked = *next, Lock{write, open.key});
  if (!std::exchange(lacks_majority_, aborts) && aborts) {
    Because because{say(NoMajority::because)};
    for (const auto& [peer, mark] : durable.down) because.marks.push_back(mark);
    ctx.mark(NoMajority{}, because);
    ctx.wrote(kMajority);
  }
  const Finish finish{write, open.key, open.value, !aborts};
  const NodeId client = open.client;
  transactions_.erase(write);
  if (aborts) ctx.decide(kMajority);
  else ctx.wrote(kValue, {finish.key}, write.value);
  for (const auto& [peer, phase] : peers_) send(ctx, peer, finish);
  aborts ? ctx.send(client, NotPrimary{write}) : ctx.send(client, PutOk{write});
  on(ctx, self_, finish);
}

void Mnesia::on(Ctx& ctx, NodeId from, const Lock& lock) {
  std::vector<Locker>& lockers = locks_[lock.key];
  lockers.push_back({from, lock.write});
  ctx.wait(kRowLock, lock.write.value, {.key = lock.key});
  if (lockers.size() > 1) return;
  const auto scope = ctx.take(kRowLock, lock.write.value, {.key = lock.key});
  send(ctx, from, Granted{lock.write});
}

void Mnesia::on(Ctx& ctx, NodeId from, const Granted& granted) {
  if (const auto open = transactions_.find(granted.write);
      open != transactions_.end() && open->second.asked == from)
    advance(ctx, granted.write);
}

void Mnesia::on(Ctx& ctx, NodeId from, const Finish& finish) {
  if (finish.commits && phase_ == Phase::loaded) apply(ctx, finish);
  else if (finish.commits && source_ != kNobody) held_.push_back(finish);
  unlock(ctx, finish.key, {from, finish.write});
}

/// A client may have sent its write to several nodes.
void Mnesia::apply(Ctx& ctx, const Finish& write) {
  if (contains(durable.table.writes, write.write)) return;
  insert(durable.table.writes, write.write);
  durable.table.rows[write.key] = write.value;
  ctx.copied(kValue, {write.key}, write.write.value);
  ctx.count_copies(write.write, 1);
}

void Mnesia::unlock(Ctx& ctx, std::int64_t key, const Locker& locker) {
  std::vector<Locker>& lockers = locks_[key];
  const bool was_holder = !lockers.empty() && lockers.front() == locker;
  if (std::erase(lockers, locker) > 0) ctx.release(kRowLock, locker.write.value);
  for (WantedCopy& copy : copies_) std::erase(copy.after, locker);
  send_copies(ctx);
  if (lockers.empty()) {
    locks_.erase(key);
  } else if (was_holder) {
    const auto scope = ctx.take(kRowLock, lockers.front().write.value, {.key = key});
    send(ctx, lockers.front().node, Granted{lockers.front().write});
  }
}

void Mnesia::on(Ctx& ctx, NodeId from, const AskTable&) {
  if (phase_ != Phase::loaded) return;
  copies_.push_back({from, {}});
  for (const auto& [key, lockers] : locks_) copies_.back().after.push_back(lockers.front());
  send_copies(ctx);
}

void Mnesia::send_copies(Ctx& ctx) {
  std::erase_if(copies_, [&](const WantedCopy& copy) {
    if (copy.after.empty()) send(ctx, copy.node, durable.table);
    return copy.after.empty();
  });
}

void Mnesia::release_node(Ctx& ctx, NodeId peer) {
  std::erase_if(copies_, [&](const WantedCopy& copy) { return copy.node == peer; });
  for (const auto locks = locks_; const auto& [key, lockers] : locks)
    for (std::size_t i = lockers.size(); i-- > 0;)
      if (lockers[i].node == peer) unlock(ctx, key, lockers[i]);
  for (const auto transactions = transactions_; const auto& [write, open] : transactions) {
    if (open.asked != peer) continue;
    // This begins an attempt to connect, which can succeed if the cut ends soon.
    send(ctx, peer, Finish{write, open.key});
    advance(ctx, write);
  }
}

}  // namespace netsplit::mnesia
