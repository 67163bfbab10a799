#include "sim/protocols/sharded_store/sharded_store.hpp"

#include <algorithm>

#include "sim/protocols/partitioner/letters.hpp"

namespace netsplit {

static_assert(Protocol<ShardedStore>);

namespace {

/// Whether the write is done already: sent again, or replaced at once by a later one of the same client,
/// which had begun before this one was answered.
bool is_done(sharded_store::Entry& entry, NodeId client, OperationId operation) {
  const auto last = std::lower_bound(
      entry.writes.begin(), entry.writes.end(), client,
      [](const sharded_store::LastWrite& write, NodeId node) { return write.client < node; });
  if (last == entry.writes.end() || last->client != client) {
    entry.writes.insert(last, {client, operation});
    return false;
  }
  if (operation <= last->operation) return true;
  last->operation = operation;
  return false;
}

}  // namespace

NodeId ShardedStore::owner_of(std::int64_t key) const {
  return durable.map->now.node_of(partitioner::product_name(key));
}

void ShardedStore::on_start(Ctx& ctx) {
  if (durable.map->epoch == 0) {
    durable.map = first_map(ctx);
    tell_of_strangers(ctx);
    for (std::int64_t key = 0; key < std::int64_t{ctx.config().keys}; ++key)
      if (owner_of(key) == ctx.self()) durable.entries[key];
  }
  self_ = ctx.self();
  has_shard_ = durable.map->now.has(ctx.self());
  hand_over(ctx);
  if (!durable.unsettled.empty()) ctx.arm(Timer::keeper, ctx.config().retry);
  ctx.arm_every(Timer::second, std::chrono::seconds{1});
}

void ShardedStore::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::served: return serve(ctx);
    case Timer::batch: return send_batch(ctx, subject.node());
    case Timer::wish: return tell_wish(ctx);
    case Timer::keeper:
      for (const NodeId node : durable.unsettled) ctx.send(node, sharded_store::MapIs{durable.map});
      return ctx.arm(Timer::keeper, ctx.config().retry);
    case Timer::second:
      if (has_shard_) ctx.measure(2, static_cast<std::int64_t>(served_ - served_before_));
      served_before_ = served_;
      for (const NodeId node : durable.awaited)
        if (!received_from_.contains(node)) ctx.send(node, sharded_store::MapIs{durable.map, true});
  }
}

void ShardedStore::on_message(Ctx& ctx, NodeId client, const Put& put) {
  route(ctx, {.client = client,
              .operation = put.operation,
              .key = put.key,
              .value = put.value,
              .call = RegisterCall::put,
              .hops = static_cast<std::uint8_t>(client == ctx.self() ? 0 : 1)});
}

void ShardedStore::on_message(Ctx& ctx, NodeId client, const Get& get) {
  route(ctx, {.client = client,
              .operation = get.operation,
              .key = get.key,
              .call = RegisterCall::get,
              .hops = static_cast<std::uint8_t>(client == ctx.self() ? 0 : 1)});
}

void ShardedStore::route(Ctx& ctx, sharded_store::Ask ask) {
  const NodeId owner = owner_of(ask.key);
  if (owner == kNobody) return;
  ask.epoch = durable.map->epoch;
  if (owner == ctx.self()) return accept(ctx, {owner, ask, ctx.now()});
  ++ask.hops;
  ctx.send(owner, ask);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::Ask& ask) {
  const std::uint32_t epoch = durable.map->epoch;
  if (ask.epoch > epoch) return ctx.send(from, sharded_store::WhichMap{ask});
  if (owner_of(ask.key) != ctx.self()) {
    ctx.add(1, 1);
    return ctx.send(from, sharded_store::Elsewhere{ask, durable.map});
  }
  if (ask.epoch < epoch) ctx.send(from, sharded_store::MapIs{durable.map});
  accept(ctx, {from, ask, ctx.now()});
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::Elsewhere& elsewhere) {
  adopt(ctx, elsewhere.map);
  sharded_store::Ask ask = elsewhere.ask;
  if (elsewhere.map->epoch <= ask.epoch) {  // No newer map will help: they contradict each other.
    if (!has_disagreed_) ctx.mark(sharded_store::Disagree{from});
    has_disagreed_ = true;
    return ctx.send(ask.client, NotPrimary{ask.operation});
  }
  ++ask.hops;
  route(ctx, ask);
}

void ShardedStore::on_message(Ctx& ctx, NodeId from, const sharded_store::WhichMap& which) {
  ctx.send(from, sharded_store::MapIs{durable.map});
  sharded_store::Ask ask = which.ask;
  ++ask.hops;
  route(ctx, ask);
}

void ShardedStore::accept(Ctx& ctx, Job job) {
  job.id = ++accepted_;
  if (!has_come(job.ask.key)) {
    ctx.wait(kKey, job.id, {job.ask.key});
    return waiting_[job.ask.key].push_back(job);
  }
  ctx.wait(kWorker, job.id);
  line_.push_back(job);
  if (!busy_) begin(ctx);
}

void ShardedStore::begin(Ctx& ctx) {
  busy_ = true;
  const auto scope = ctx.take(kWorker, line_.front().id);
  ctx.measure(0, ctx.now() - line_.front().since);
  ctx.arm(Timer::served, ctx.work(draw(ctx.config().service, ctx.random().unit())));
}

void ShardedStore::serve(Ctx& ctx) {
  const Job job = line_.front();
  line_.pop_front();
  busy_ = false;
  ctx.release(kWorker, job.id);
  if (!line_.empty()) begin(ctx);
  const sharded_store::Ask& ask = job.ask;
  if (owner_of(ask.key) != ctx.self()) {  // It has moved while the request was in the line.
    if (job.router == ctx.self()) return route(ctx, ask);
    return ctx.send(job.router, sharded_store::Elsewhere{ask, durable.map});
  }
  // It may have gone and be on its way back, if the line is long.
  if (!has_come(ask.key)) return accept(ctx, job);
  sharded_store::Entry& entry = durable.entries[ask.key];
  ++entry.asked;
  ++served_;
  const bool writes = ask.call == RegisterCall::put && !is_done(entry, ask.client, ask.operation);
  if (writes) entry.value = ask.value;
  answer(ctx, job.router, {ask.client, ask.operation, entry.value, ask.call, ask.hops});
}

void ShardedStore::answer(Ctx& ctx, NodeId router, const sharded_store::Answer& answer) {
  if (router == ctx.self()) return on_message(ctx, router, answer);
  sharded_store::Answer sent = answer;
  ++sent.hops;
  ctx.send(router, sent);
}

void ShardedStore::on_message(Ctx& ctx, NodeId, const sharded_store::Answer& answer) {
  ctx.measure(1, answer.hops + (answer.client == ctx.self() ? 0 : 1));
  if (answer.call == RegisterCall::put) ctx.send(answer.client, PutOk{answer.operation});
  else ctx.send(answer.client, GetOk{answer.operation, answer.value});
}

namespace protocols {
ProtocolInfo sharded_store() { return describe<ShardedStore>(); }
}  // namespace protocols

}  // namespace netsplit
