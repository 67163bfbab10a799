// Who leads: a node does what it is told, and a lease ends by itself.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"

namespace netsplit::primary_replica {

void PrimaryReplica::on_start(Ctx& ctx) {
  arm_signs_of_life(ctx);
  if (durable.supervisor != kNobody) become_halted();
  else recover(ctx);
}

void PrimaryReplica::recover(Ctx& ctx) {
  if (!ctx.config().appendonly) {
    if (const std::uint64_t count = durable.log.last().value; count != 0) ctx.mark(StartsEmpty{count});
    durable.log = {};
    durable.times.clear();
    durable.unflushed = 0;
  }
  forget_unflushed(ctx);
  // PostgreSQL does not start without its data. Its manager or an operator must copy the new primary.
  const bool awaits_copy =
      durable.follows == kNobody && ctx.self() == ctx.peers().front() && ctx.has_restarted() &&
      ctx.config().engine == Engine::sql &&
      std::any_of(ctx.peers<admin::Reports>().begin(), ctx.peers<admin::Reports>().end(),
                  [&](NodeId manager) {
                    return !ctx.host_of(manager).empty() && ctx.host_of(manager) == ctx.host_of(ctx.self());
                  });
  const bool has_followed = durable.follows != kNobody;
  if (!has_followed) {
    durable.follows = ctx.peers().front();
    durable.epoch = {1, durable.follows};
  }
  is_detached_ = durable.supervisor != kNobody || awaits_copy;
  if (durable.follows != ctx.self() || is_detached_) {
    become_replica(ctx, has_followed);
    connect(ctx);
    return apply(ctx);
  }
  // An empty Redis draws a new replication id. Only the clock can tell it from the id before the loss.
  if (ctx.config().engine == Engine::redis && durable.log.last() == Index{})
    durable.epoch.number += static_cast<std::uint32_t>((ctx.now() - LocalTime{}) / std::chrono::seconds{1});
  // It was the primary, and goes on as one. What is in its log counts, though nobody may have confirmed it.
  durable.log.commit(durable.log.last());
  become_primary(ctx, durable.is_leased);
}

void PrimaryReplica::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::alive: return send_signs_of_life(ctx);
    case Timer::connect: return connect(ctx);
    case Timer::late: return stop_waiting_if_late(ctx);
    case Timer::lease: return fence_if_expired(ctx);
    case Timer::flush: return flush(ctx);
    case Timer::own_writes: return stop_reading(ctx, subject.operation());
    case Timer::apply: return end_apply(ctx);
    case Timer::copy: return send_copies(ctx);
    case Timer::start: return finish_launch(ctx);
    case Timer::watchdog:
      return halt(
          ctx, {},
          {"its agent has not fed the watchdog in time", "su agente no ha renovado el watchdog a tiempo"});
  }
}

void PrimaryReplica::promote(Ctx& ctx) {
  if (replica() == nullptr) return;
  close_log(ctx);
  become_promoting();
  is_detached_ = false;
  applying_.clear();
  ctx.disarm(Timer::connect);
  ctx.disarm(Timer::apply);
  apply(ctx);
}

/// It has applied all that it had received.
void PrimaryReplica::lead(Ctx& ctx) {
  durable.follows = ctx.self();
  durable.epoch = {std::max(durable.epoch.number, durable.spent_epoch) + 1, ctx.self()};
  become_primary(ctx, durable.is_leased && leased_until_ <= ctx.now());
  if (durable.is_leased && takes_writes()) ctx.arm(Timer::lease, leased_until_ - ctx.now());
  for (const Reading& reading : reading_) answer(ctx, reading.client, reading.get);
  reading_.clear();
  ctx.mark(Promoted{durable.log.last().value, durable.epoch.number});
  if (durable.supervisor != kNobody) admin::reply(ctx, durable.supervisor, admin::Ready{});
}

void PrimaryReplica::end_copies(Ctx& ctx) {
  if (primary() == nullptr) return;
  for (const auto& [replica, agreed] : std::exchange(primary()->copying, {})) ctx.close(replica, kLogLane);
}

void PrimaryReplica::close_log(Ctx& ctx) {
  for (const auto& [node, replica] : standbys()) ctx.close(node, kLogLane);
  if (Standbys* const connected = own_standbys()) connected->clear();
  end_copies(ctx);
  if (durable.follows != ctx.self()) ctx.close(durable.follows, kLogLane);
  if (Replica* const own = replica()) own->link = Replica::Link::none;
}

/// The clients of waiting writes hear nothing: whether those writes survive is not known here.
void PrimaryReplica::end_sessions(Ctx& ctx) {
  if (Primary* const own = primary())
    for (const Waiting& waiting : std::exchange(own->waiting, {}))
      ctx.release(kConfirmation, waiting.operation.value);
  ctx.wrote(kRole);
  written_.clear();
  reading_.clear();
}

void PrimaryReplica::follow(Ctx& ctx, NodeId primary) {
  if (primary == ctx.self() || (primary == durable.follows && !is_detached_) || !is_running()) return;
  if (state() == admin::State::primary) {
    ctx.mark(Demoted{primary});
    ctx.disarm(Timer::flush);
    durable.unflushed = 0;
  }
  close_log(ctx);
  end_sessions(ctx);
  durable.follows = primary;
  stays_out_ = is_detached_ = false;
  become_replica(ctx, true);
  connect(ctx);
}

void PrimaryReplica::on_command(Ctx& ctx, const failover::Follow& order) {
  const Peers servers = ctx.peers();
  // The check of the model warns about any other node.
  if (std::binary_search(servers.begin(), servers.end(), order.primary)) follow(ctx, order.primary);
}
void PrimaryReplica::on_message(Ctx& ctx, NodeId, const failover::Follow& order) {
  follow(ctx, order.primary);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const failover::Ask& ask) {
  if (!is_running()) return;
  durable.is_leased = ask.fences;
  asked_by_ = from;
  asked_at_ = ctx.now();
  if (ask.lease > Duration{0})
    leased_until_ = std::max(leased_until_, ask.since.value_or(ctx.now()) + ask.lease);
  if (Primary* const own = primary()) {
    if (!ask.fences) own->is_fenced = false;
    else if (leased_until_ > ctx.now()) {
      own->is_fenced = false;
      ctx.arm(Timer::lease, leased_until_ - ctx.now());
    }
  }
  if (ask.only_renews) return;
  const bool hears = is_streaming() && ctx.now() - replica()->heard < ctx.config().silence;
  ctx.send(from, failover::Status{primary() != nullptr, durable.follows, hears, durable.epoch.number,
                                  durable.epoch.owner, durable.log.last().value, ctx.now()});
}

/// After a pause clients are heard before the timer is.
void PrimaryReplica::fence_if_expired(Ctx& ctx) {
  if (!takes_writes() || !durable.is_leased || leased_until_ > ctx.now()) return;
  primary()->is_fenced = true;
  if (asked_by_ != kNobody) ctx.missing(asked_by_, asked_at_);
  ctx.mark(Fenced{});
}

}  // namespace netsplit::primary_replica
