// The orders of a failover manager, and the stop and start of the server's process.

#include "sim/base/say.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"

namespace netsplit::primary_replica {

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const admin::Inspect& call) {
  if (call.notice.epoch > notice_.epoch) notice_ = call.notice;
  admin::Report report{.state = state(),
                       .follows = is_detached_ ? kNobody : durable.follows,
                       .is_blank = durable.is_blank,
                       .was_primary = durable.follows == ctx.self(),
                       .epoch = durable.epoch.number,
                       .priority = ctx.config().replica_priority,
                       .position = flushed().value,
                       .run_id = ctx.uid(),
                       .waits_for = durable.waits_for.value_or(admin::WaitFor{}),
                       .notice = notice_};
  if (replica() != nullptr && !is_streaming()) report.link_down_for = ctx.now() - replica()->lost_primary;
  for (const auto& [node, replica] : standbys()) {
    if (replica.received < replica.missed || ctx.now() - replica.heard >= ctx.config().silence) continue;
    report.replicas.push_back(node);
    if (replica.received >= durable.log.committed()) report.current.push_back(node);
  }
  admin::reply(ctx, from, report);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId, const admin::Replicate& order) {
  if (durable.epoch.owner == ctx.self()) durable.spent_epoch = durable.epoch.number;
  if (order.primary != kNobody) return follow(ctx, order.primary);
  if (replica() == nullptr) return;
  is_detached_ = true;
  close_log(ctx);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const admin::Supervise& order) {
  durable.supervisor = from;
  if (!std::exchange(durable.may_rewind, order.rewinds) && order.rewinds) on_configured(ctx);
  if (order.watchdog > Duration{0}) ctx.arm(Timer::watchdog, order.watchdog);
  else ctx.disarm(Timer::watchdog);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId, const admin::WaitFor& order) {
  durable.is_blank = false;
  durable.waits_for = order;
  if (Primary* const own = primary()) advance(ctx, *own);
}

void PrimaryReplica::halt(Ctx& ctx, const admin::Halt& order, const Text& why) {
  if (state() == admin::State::stopped) return;
  if (!why.empty()) ctx.mark(Stopped{}, {say(why), {}});
  else if (is_running()) ctx.mark(Stopped{});
  if (order.is_clean) flush(ctx);
  for (const Timer timer : {Timer::flush, Timer::connect, Timer::apply, Timer::start, Timer::watchdog})
    ctx.disarm(timer);
  applying_.clear();
  end_sessions(ctx);
  // Sentinels are clients. Other managers also control the process through their connection.
  if (ctx.config().engine == Engine::redis)
    for (const NodeId manager : ctx.peers<admin::Reports>())
      ctx.close(manager, admin::lane_between(manager, ctx.self()));
  end_copies(ctx);
  become_stopping(order);
  finish_halt(ctx);
}

void PrimaryReplica::finish_halt(Ctx& ctx) {
  const auto is_behind = [&](const auto& replica) { return replica.second.received < flushed(); };
  const admin::Halt order = std::get<Stopping>(role_).order;
  if (order.is_clean && std::ranges::any_of(standbys(), is_behind)) return;
  close_log(ctx);
  become_halted();
  if (order.restarts) launch(ctx);
}

void PrimaryReplica::launch(Ctx& ctx) {
  if (state() != admin::State::stopped) return;
  become_starting();
  ctx.arm(Timer::start, ctx.work(ctx.config().start_time));
}

void PrimaryReplica::finish_launch(Ctx& ctx) {
  ctx.mark(Started{}, {say(Text{"its start has finished", "ha terminado de arrancar"}), {ctx.cause()}});
  recover(ctx);
  if (durable.supervisor != kNobody) admin::reply(ctx, durable.supervisor, admin::Ready{});
}

}  // namespace netsplit::primary_replica
