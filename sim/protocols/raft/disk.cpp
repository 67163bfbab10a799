// The disk. One sync runs at a time, and covers all writes before its beginning. As in etcd, no message
// leaves while a sync runs, so a slow disk also delays heartbeats.
#include "sim/base/say.hpp"
#include "sim/protocols/raft/raft.hpp"

namespace netsplit::raft {
namespace {

/// The jobs of the disk lie above those of operations. The sync itself is the first one.
constexpr std::uint64_t kSyncJob = std::uint64_t{1} << 62U;

}  // namespace

Persistent Raft::recover(Ctx& ctx) const {
  if (server().self() == kNobody) {
    const Config& config = ctx.config();
    const NodeSet voters =
        config.voters.empty() ? NodeSet(ctx.peers().begin(), ctx.peers().end()) : config.voters;
    return {.log = Log({.configuration = {set_difference(voters, config.learners), config.learners}})};
  }
  if (ctx.has_host_survived()) return server().persistent();
  Persistent state{durable.synced.term, durable.synced.vote, durable.synced.commit, server().log()};
  state.log.truncate(durable.synced.last);
  return state;
}

Synced Raft::written() const {
  const Persistent& state = server().persistent();
  return {state.term, state.vote, state.commit, state.log.last().index};
}

/// A new commit index alone is not worth a sync.
bool Raft::has_unsynced_writes() const {
  const Synced now = written();
  return now.term != durable.synced.term || now.vote != durable.synced.vote ||
         now.last != durable.synced.last;
}

/// Figure 2: the state is on disk before the server answers.
bool Raft::needs_sync(Ctx& ctx, NodeId to, const Message& message) const {
  if (to == ctx.self()) return true;
  if (std::holds_alternative<RequestVote>(message)) return written().last != durable.synced.last;
  const bool is_answer =
      std::holds_alternative<Vote>(message) ||
      (std::holds_alternative<Appended>(message) && ctx.config().bug != Bug::answers_before_sync);
  return is_answer && has_unsynced_writes();
}

void Raft::send(Ctx& ctx, NodeId to, Message message) {
  if (!syncing_ && !needs_sync(ctx, to, message)) return transmit(ctx, to, message);
  outbox_.push_back({to, std::move(message), kSyncJob + ++last_job_});
  ctx.wait(kDisk, outbox_.back().job);
}

void Raft::begin_sync(Ctx& ctx) {
  syncing_ = written();
  covered_ = outbox_.size();
  const auto scope = ctx.take(kDisk, kSyncJob);
  const Duration takes = ctx.work(ctx.config().sync);
  ctx.arm(Timer::sync, takes);
  constexpr Text kDiskIsSlow{"the disk is slow", "el disco es lento"};
  if (server().is_leader() && takes + ctx.config().heartbeat >= ctx.config().election_timeout)
    ctx.mark(SlowSync{takes}, {.says = say(kDiskIsSlow), .causes = {ctx.cause()}});
}

void Raft::end_sync(Ctx& ctx, Host& host) {
  durable.synced = *std::exchange(syncing_, std::nullopt);
  ctx.release(kDisk, kSyncJob);
  std::vector<Outgoing> waiting = std::exchange(outbox_, {});
  outbox_.reserve(waiting.size());
  // Its own answers come last. They cause further messages, which must not overtake the waiting ones.
  for (const bool is_own : {false, true})
    for (std::size_t i = 0; i < waiting.size(); ++i) {
      Outgoing& one = waiting[i];
      if ((one.to == ctx.self()) != is_own) continue;
      if (i >= covered_ && needs_sync(ctx, one.to, one.message)) {
        outbox_.push_back({one.to, std::move(one.message), one.job});
        continue;
      }
      const auto scope = ctx.take(kDisk, one.job);
      ctx.release(kDisk, one.job);
      if (is_own)
        std::visit([&](const auto& own) { durable.server.receive(host, one.to, own); }, one.message);
      else transmit(ctx, one.to, one.message);
    }
}

/// The server is about to remove the entries after `kept`. The removal reaches the disk at once.
void Raft::drop_entries(Ctx& ctx, Index kept) {
  const auto shorten = [&](Synced& synced) {
    synced.last = std::min(synced.last, kept);
    synced.commit = std::min(synced.commit, kept);
  };
  shorten(durable.synced);
  if (syncing_) shorten(*syncing_);

  const Log& log = server().log();
  ctx.wrote(kTail);
  for (Index index = kept + 1; ctx.records_causes() && index <= log.last().index; ++index) {
    if (!log.at(index).has_command()) continue;
    const auto scope = ctx.resume(log.at(index).command.operation.value);
    ctx.decide(kTail);
  }
  const Prefix committed = durable.evidence.committed;
  if (kept < committed.index && !committed.is_missing_in(log))
    durable.evidence.dropped = {kept + 1, log.at(kept + 1).digest};
  for (Index index = kept + 1; index <= committed.index && !committed.is_missing_in(log); ++index)
    if (log.at(index).has_command()) ctx.indicate(consensus::Overwritten{log.at(index).command});
  if (applied_ <= kept) return;
  applied_ = log.snapshot().last.index;
  ctx.indicate(consensus::LoadImage{log.snapshot().image});
}

}  // namespace netsplit::raft
