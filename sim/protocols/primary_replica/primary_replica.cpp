// Clients: what the primary shows and acknowledges, and what a replica answers.

#include "sim/protocols/primary_replica/primary_replica.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace netsplit::primary_replica {
namespace {

/// Any of the absent replicas could have helped, so each one is a reason. The one that was lost last is the
/// main reason. Requires such a replica.
void miss_lost_standbys(Context<PrimaryReplica>& ctx, const Primary& own) {
  for (const auto& [replica, heard] : own.absent)
    if (replica != own.lost_standby) ctx.missing(replica, heard);
  ctx.missing(own.lost_standby, own.lost_heard);
}

}  // namespace

static_assert(Protocol<PrimaryReplica>);

void PrimaryReplica::on_configured(Ctx& ctx) {
  arm_signs_of_life(ctx);
  if (Primary* const own = primary()) return advance(ctx, *own);
  if (!ctx.config().rewinds || !std::exchange(stays_out_, false)) return;
  connect(ctx);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId client, const Put& put) {
  fence_if_expired(ctx);
  if (takes_writes() && has_good_replicas(ctx, *primary()))
    return write(ctx, *primary(), client, kNobody, put);
  if (is_connected() && ctx.config().forwards_writes) ctx.send(durable.follows, PassOn{client, put});
  else refuse(ctx, client, put.operation);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const PassOn& write) {
  fence_if_expired(ctx);
  if (takes_writes() && has_good_replicas(ctx, *primary()))
    this->write(ctx, *primary(), write.client, from, write.put);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId, const Passed& write) {
  Index& last = written_[write.client];
  last = std::max(last, write.index);
  ctx.send(write.client, PutOk{write.operation});
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId client, const Get& get) {
  const Reads reads = ctx.config().reads;
  fence_if_expired(ctx);
  if (!takes_writes()) {
    if (reads == Reads::primary || !is_running()) return refuse(ctx, client, get.operation);
    const auto own = written_.find(client);
    if (reads == Reads::own_writes && own != written_.end() && own->second > durable.log.committed()) {
      const Duration timeout = ctx.config().own_writes_timeout;
      if (timeout != Duration{0}) ctx.arm(Timer::own_writes, timeout, About{get.operation});
      ctx.wait(kOwnWrite, get.operation.value);
      return reading_.push_back({own->second, client, get});
    }
  }
  answer(ctx, client, get);
}

void PrimaryReplica::answer(Ctx& ctx, NodeId client, const Get& get) const {
  const auto& values = durable.log.registers().values;
  const auto found = values.find(get.key);
  ctx.read(kValue, {get.key});
  ctx.send(client, GetOk{get.operation, found == values.end() ? kUnwritten : found->second});
}

void PrimaryReplica::stop_reading(Ctx& ctx, OperationId operation) {
  const auto reading = std::find_if(reading_.begin(), reading_.end(),
                                    [&](const Reading& r) { return r.get.operation == operation; });
  if (reading == reading_.end()) return;
  refuse(ctx, reading->client, operation);
  ctx.release(kOwnWrite, operation.value);
  reading_.erase(reading);
}

void PrimaryReplica::refuse(Ctx& ctx, NodeId client, OperationId operation) const {
  ctx.decide(takes_writes() ? kReplicas : kRole);
  ctx.send(client, NotPrimary{operation, is_connected() ? durable.follows : kNobody});
}

// As the primary.

/// Redis compares whole seconds.
bool PrimaryReplica::has_good_replicas(Ctx& ctx, Primary& own) {
  const Config& config = ctx.config();
  if (config.min_replicas_to_write == 0 || config.min_replicas_max_lag == Duration{0}) return true;
  const auto is_good = [&](const auto& replica) {
    return std::chrono::floor<std::chrono::seconds>(ctx.now()) -
               std::chrono::floor<std::chrono::seconds>(replica.second.heard) <=
           config.min_replicas_max_lag;
  };
  const bool lacks =
      std::cmp_less(std::ranges::count_if(own.standbys, is_good), config.min_replicas_to_write);
  if (!std::exchange(own.refuses_writes, lacks) && lacks) {
    if (own.lost_standby != kNobody) miss_lost_standbys(ctx, own);
    for (const auto& replica : own.standbys)
      if (!is_good(replica)) ctx.missing(replica.first, replica.second.heard);
    ctx.mark(RefusesWrites{});
    ctx.wrote(kReplicas);
  }
  return !lacks;
}

void PrimaryReplica::write(Ctx& ctx, Primary& own, NodeId client, NodeId by, const Put& put) {
  const ReplicatedLog& log = durable.log;
  const bool is_new = !log.holds(client, put.operation);
  if (is_new) append({{durable.epoch, client, put.operation, put.oldest, put.key, put.value}, ctx.wall()});
  if (!own.waits) ctx.read(kReplicas);
  if (is_new) ctx.wrote(kValue, {put.key}, put.operation.value);
  if (const auto needs = static_cast<std::uint32_t>(ctx.records_causes() ? needed(ctx, own) : 0);
      needs != 0) {
    if (own.standbys.size() < needs) ctx.read(kReplicas);
    ctx.wait(kConfirmation, put.operation.value,
             {.has = static_cast<std::uint32_t>(own.standbys.size()), .needs = needs});
  }
  const auto waiting = std::find_if(own.waiting.begin(), own.waiting.end(),
                                    [&](const Waiting& w) { return w.operation == put.operation; });
  if (waiting == own.waiting.end()) own.waiting.push_back({log.last(), put.operation, client, by, ctx.now()});
  else waiting->by = by;
  if (is_new) {
    const Duration delay = ctx.config().flush_delay;
    ++durable.unflushed;
    if (delay == Duration{0}) flush(ctx);
    else if (durable.unflushed == 1) ctx.arm(Timer::flush, delay);
  }
  advance(ctx, own);
}

void PrimaryReplica::advance(Ctx& ctx, Primary& own) {
  const auto* const semi = durable.waits_for ? nullptr : std::get_if<SemiSync>(&ctx.config().replication);
  const bool shows_at_once = ctx.config().engine == Engine::redis ||
                             (semi != nullptr && semi->wait_point == WaitPoint::after_commit);
  const Index confirmed = this->confirmed(ctx, own);
  durable.log.commit(shows_at_once ? durable.log.last() : confirmed);
  tell_lack(ctx, own);
  while (!own.waiting.empty() && own.waiting.front().index <= confirmed) {
    acknowledge(ctx, own.waiting.front());
    own.waiting.pop_front();
  }
  if (semi == nullptr || own.waiting.empty() || own.is_timed) return;
  own.is_timed = true;
  ctx.arm(Timer::late, own.waiting.front().since + semi->timeout - ctx.now());
}

void PrimaryReplica::acknowledge(Ctx& ctx, const Waiting& waiting) const {
  const auto scope = ctx.take(kConfirmation, waiting.operation.value);
  ctx.measure(2, ctx.now() - waiting.since);
  const bool is_alone = std::ranges::none_of(
      standbys(), [&](const auto& replica) { return replica.second.received >= waiting.index; });
  if (is_alone) ctx.add(0, 1);
  ctx.acknowledge(waiting.operation, durable.epoch.number);
  if (waiting.by == kNobody) ctx.send(waiting.client, PutOk{waiting.operation});
  else ctx.send(waiting.by, Passed{waiting.client, waiting.operation, waiting.index});
}

std::size_t PrimaryReplica::needed(Ctx& ctx, const Primary& own) const {
  if (durable.waits_for) return durable.waits_for->is_ignored ? 0 : durable.waits_for->count;
  const Config& config = ctx.config();
  if (const auto* const semi = std::get_if<SemiSync>(&config.replication))
    return own.waits ? semi->replicas : 0;
  const auto* const sync = std::get_if<Sync>(&config.replication);
  if (sync == nullptr) return 0;
  return sync->replicas == 0 ? ctx.peers().size() - 1 : sync->replicas;
}

std::vector<Index> PrimaryReplica::confirmations(Ctx& ctx) const {
  const auto* const sync = std::get_if<Sync>(&ctx.config().replication);
  std::vector<Index> has;
  for (const auto& [node, replica] : standbys()) {
    if (durable.waits_for && !durable.waits_for->replicas.empty() &&
        !contains(durable.waits_for->replicas, node))
      continue;
    if (sync == nullptr || replica.received >= replica.missed)
      has.push_back(sync != nullptr && sync->until == Until::applied ? replica.applied : replica.received);
  }
  return has;
}

Index PrimaryReplica::confirmed(Ctx& ctx, const Primary& own) const {
  const std::size_t needed = this->needed(ctx, own);
  if (needed == 0) return durable.log.last();
  std::vector<Index> has = confirmations(ctx);
  if (has.size() < needed) return {};
  // They stand in the order of the file.
  const auto* const sync = std::get_if<Sync>(&ctx.config().replication);
  if (sync != nullptr && sync->chosen == Chosen::first) has.resize(needed);
  std::sort(has.begin(), has.end(), std::greater<>());
  return has[needed - 1];
}

void PrimaryReplica::tell_lack(Ctx& ctx, Primary& own) {
  const std::size_t needed = this->needed(ctx, own);
  const bool lacks = own.standbys.size() < needed;
  if (lacks && !own.lacks_replicas && !own.waiting.empty()) {
    own.lacks_replicas = true;
    Because because;
    if (own.lost_standby != kNobody) miss_lost_standbys(ctx, own);
    else if (own.since != kNoEvent) because.causes.push_back(own.since);
    ctx.mark(LacksReplicas{own.standbys.size(), needed}, because);
    ctx.wrote(kReplicas);
  } else if (!lacks && own.lacks_replicas) {
    own.lacks_replicas = false;
    ctx.mark(HasReplicas{own.waiting.size()});
  }
}

/// All writes wait equally long: the first one is the first to be late. Source: ReplSemiSyncMaster::commitTrx
/// in MySQL's semisync_source.cc; one late write switches the waiting off for all.
void PrimaryReplica::stop_waiting_if_late(Ctx& ctx) {
  if (primary() == nullptr) return;
  Primary& own = *primary();
  own.is_timed = false;
  const auto* const semi = durable.waits_for ? nullptr : std::get_if<SemiSync>(&ctx.config().replication);
  if (semi == nullptr || own.waiting.empty()) return;
  if (ctx.config().engine == Engine::redis) {
    // WAIT only reports that the replicas lack the write.
    const Peers listeners = ctx.peers<RegisterErrors>();
    for (; !own.waiting.empty() && ctx.now() - own.waiting.front().since >= semi->timeout;
         own.waiting.pop_front()) {
      const Waiting& late = own.waiting.front();
      ctx.release(kConfirmation, late.operation.value);
      if (std::binary_search(listeners.begin(), listeners.end(), late.client))
        ctx.send(late.client, RegisterUnavailable{late.operation});
    }
  } else if (ctx.now() - own.waiting.front().since >= semi->timeout) {
    own.waits = false;
    if (std::exchange(own.lacks_replicas, false) && own.lost_standby != kNobody) miss_lost_standbys(ctx, own);
    else if (!own.standbys.empty()) ctx.missing(own.standbys.begin()->first, own.waiting.front().since);
    ctx.mark(FellBack{own.waiting.size()});
    ctx.wrote(kReplicas);
  }
  advance(ctx, own);
}

/// Source: ReplSemiSyncMaster::try_switch_on.
void PrimaryReplica::wait_again_if_caught_up(Ctx& ctx, Primary& own) {
  if (own.waits) return;
  own.waits = true;
  if (confirmed(ctx, own) < durable.log.last()) own.waits = false;
  else ctx.mark(WaitsAgain{});
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const Received& received) {
  Standbys* const connected = own_standbys();
  if (connected == nullptr || !connected->contains(from)) return;
  Standby& replica = connected->at(from);
  replica.received = received.received;
  replica.applied = received.applied;
  replica.heard = ctx.now();
  ctx.measure(1, static_cast<std::int64_t>(durable.log.last().value - received.applied.value));
  if (state() == admin::State::stopping) return finish_halt(ctx);
  wait_again_if_caught_up(ctx, *primary());
  advance(ctx, *primary());
}

}  // namespace netsplit::primary_replica

namespace netsplit::protocols {
ProtocolInfo primary_replica() { return describe<PrimaryReplica>(); }
}  // namespace netsplit::protocols
