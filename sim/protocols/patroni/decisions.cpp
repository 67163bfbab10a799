// What an agent does with the content of the store and the state of its server. Source: Patroni, ha.py.

#include "sim/base/say.hpp"
#include "sim/protocols/patroni/patroni.hpp"

namespace netsplit::patroni {
namespace {

constexpr Duration kWatchdogMargin = std::chrono::seconds{5};  // watchdog.safety_margin
constexpr Duration kReplicaWait = std::chrono::seconds{2};     // process_sync_replication

constexpr Text kWithoutStore{"its leader key may expire", "su clave de líder puede caducar"},
    kNotAllAnswer{"it reaches neither the store nor all other agents",
                  "no alcanza ni el almacén ni a todos los demás agentes"},
    kWithoutKey{"it does not have the leader key", "no tiene la clave de líder"},
    kSlowStart{"its server has not started within primary-start-timeout",
               "su servidor no ha arrancado dentro de primary-start-timeout"},
    kBlankDisk{"its server has no copy of the database", "su servidor no tiene copia de la base de datos"},
    kNotSynchronous{"its server was not a synchronous replica", "su servidor no era una réplica síncrona"},
    kOldTimeline{"another server was promoted meanwhile", "entretanto se promovió otro servidor"},
    kNoFailoverTag{"it has the tag nofailover", "tiene la etiqueta nofailover"},
    kUnknownToLeader{"the last leader did not list it for the failsafe mode",
                     "el último líder no lo incluyó en la lista del modo failsafe"},
    kLagging{"its server lacks {} writes, which exceeds maximum-lag-on-failover",
             "a su servidor le faltan {} escrituras, más de lo que permite maximum-lag-on-failover"};

std::int64_t bits_of(const NodeSet& agents, const Peers& all) {
  std::int64_t bits = 0;
  for (std::size_t i = all.size(); i-- > 0;) bits = 2 * bits + (contains(agents, all[i]) ? 1 : 0);
  return bits;
}

NodeSet agents_in(std::int64_t bits, const Peers& all) {
  NodeSet agents;
  for (std::size_t i = 0; i < all.size(); ++i, bits /= 2)
    if (bits % 2 != 0) agents.push_back(all[i]);
  return agents;
}

/// Those of the agents that have one of these servers.
NodeSet with_server_in(NodeSet agents, const NodeSet& servers, const Patroni::Ctx& ctx) {
  std::erase_if(agents, [&](NodeId agent) { return !contains(servers, admin::server_of(ctx, agent)); });
  return agents;
}

admin::WaitFor waiting_for(const NodeSet& agents, const Patroni::Ctx& ctx) {
  const bool is_strict = ctx.config().synchronous_mode && ctx.config().synchronous_mode_strict;
  admin::WaitFor order{.count = std::max(static_cast<std::uint32_t>(agents.size()), is_strict ? 1U : 0U)};
  for (const NodeId agent : agents) insert(order.replicas, admin::server_of(ctx, agent));
  return order;
}

}  // namespace

Patroni::SyncState Patroni::sync_state(const Ctx& ctx) const {
  const std::int64_t value = ctx.config().synchronous_mode ? content_.keys[kSync].value : 0;
  return {agents_in(value >> kMostAgents, ctx.peers()), agents_in(value, ctx.peers())};
}

void Patroni::feed_watchdog(Ctx& ctx, bool is_leading) const {
  const Config& config = ctx.config();
  order(ctx,
        admin::Supervise{config.use_pg_rewind, config.watchdog && is_leading
                                                   ? std::max(config.ttl - kWatchdogMargin, config.ttl / 2)
                                                   : Duration{0}});
}

void Patroni::decide(Ctx& ctx) {
  if (!has_store_) return act_without_store(ctx);
  if (has_key_ || !report_.is_primary()) feed_watchdog(ctx, has_key_ && report_.is_running());
  if (report_.state == admin::State::stopping) return sleep(ctx);
  if (!report_.is_running()) {
    down_since_ = down_since_.value_or(ctx.now());
    if (report_.state == admin::State::stopped) order(ctx, admin::Launch{});
    const bool is_late = ctx.now() - *down_since_ >= ctx.config().primary_start_timeout;
    return has_key_ && is_late && content_.clients.size() > 1 ? release(ctx, kSlowStart) : sleep(ctx);
  }
  down_since_.reset();
  if (has_key_) return lead(ctx);
  if (leader() != kNobody) return follow(ctx, leader());
  // Only the primary may initialise the store.
  const bool holds_back =
      ctx.now() < failsafe_until_ || ctx.now() < races_from_ || (!is_initialised() && !report_.was_primary);
  return holds_back && !report_.is_primary() ? sleep(ctx) : race(ctx);
}

void Patroni::act_without_store(Ctx& ctx) {
  if (!report_.is_primary()) return sleep(ctx);
  if (const NodeSet listed = agents_in(content_.keys[kFailsafe].value, ctx.peers());
      ctx.config().failsafe_mode && contains(listed, ctx.self()))
    return call_agents(ctx, Step::calling_failsafe, listed);
  demote(ctx, {.says = say(kWithoutStore), .marks = {lost_store_}});
}

void Patroni::demote(Ctx& ctx, const Because& because) {
  ctx.mark(Demotes{server_}, because);
  feed_watchdog(ctx, false);
  order(ctx, admin::Halt{.is_clean = !has_store_, .restarts = true});
  is_in_failsafe_ = false;
  sleep(ctx);
}

void Patroni::finish_calls(Ctx& ctx) {
  const NodeSet silent = std::exchange(pending_, {});
  for (const NodeId agent : silent) admin::hang_up(ctx, agent);
  if (step_ == Step::racing)
    return objection_.empty() ? ask_store(ctx, {leased_keys::Verb::acquire, kLeader})
                              : abstain(ctx, objection_);
  if (!silent.empty() || !objection_.empty()) {
    for (const NodeId agent : silent) ctx.missing(agent, began_);
    return demote(ctx,
                  {.says = objection_.empty() ? say(kNotAllAnswer) : objection_, .marks = {lost_store_}});
  }
  if (!std::exchange(is_in_failsafe_, true))
    ctx.mark(StaysInFailsafe{}, {.says = say(StaysInFailsafe::because), .marks = {lost_store_}});
  feed_watchdog(ctx, true);
  sleep(ctx);
}

Text Patroni::unfitness(const Ctx& ctx) const {
  const SyncState sync = sync_state(ctx);
  if (report_.is_blank && is_initialised()) return kBlankDisk;
  if (!sync.leader.empty() && !contains(set_union(sync.leader, sync.replicas), ctx.self()))
    return kNotSynchronous;
  return {};
}

void Patroni::race(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!has_abstained_) {
    ctx.mark(Races{}, {say(Text{"no lease holds it", "ninguna concesión la mantiene"}), {ctx.cause()}});
    race_ = ctx.last_mark();
  }
  if (const Text why = unfitness(ctx); !why.empty()) return abstain(ctx, say(why));
  if (report_.is_primary())
    return report_.epoch < content_.keys[kTimeline].value
               ? abstain(ctx, say(kOldTimeline))
               : ask_store(ctx, {leased_keys::Verb::acquire, kLeader});
  if (config.nofailover) return abstain(ctx, say(kNoFailoverTag));
  const NodeSet listed = agents_in(config.failsafe_mode ? content_.keys[kFailsafe].value : 0, ctx.peers());
  if (!listed.empty() && !contains(listed, ctx.self())) return abstain(ctx, say(kUnknownToLeader));
  if (const std::int64_t lag = content_.keys[kPosition].value - static_cast<std::int64_t>(report_.position);
      lag > config.maximum_lag_on_failover.count / config.wal_per_write.count)
    return abstain(ctx, say(kLagging, lag));
  NodeSet rivals = set_union(set_union(members_, content_.clients), listed);
  if (const SyncState sync = sync_state(ctx); !sync.leader.empty())
    std::erase_if(rivals, [&](NodeId agent) {
      return !contains(sync.leader, agent) && !contains(sync.replicas, agent);
    });
  call_agents(ctx, Step::racing, rivals);
}

void Patroni::abstain(Ctx& ctx, const UserText& why) {
  if (!std::exchange(has_abstained_, true)) ctx.mark(admin::Abstains{}, {.says = why, .marks = {race_}});
  follow(ctx, kNobody);
}

void Patroni::follow(Ctx& ctx, NodeId leader) {
  if (report_.is_primary()) return demote(ctx, {say(kWithoutKey), {ctx.cause()}});
  if (const NodeId primary = admin::server_of(ctx, leader); primary != report_.follows)
    order(ctx, admin::Replicate{primary});
  sleep(ctx);
}

void Patroni::release(Ctx& ctx, const Text& why) {
  ctx.mark(Releases{}, {say(why), {ctx.cause()}});
  if (report_.is_primary()) order(ctx, admin::Halt{.restarts = true});
  races_from_ = ctx.now() + ctx.config().ttl;
  ask_store(ctx, {leased_keys::Verb::revoke});
}

bool Patroni::store(Ctx& ctx, Key key, std::int64_t value) {
  if (content_.keys[key].value == value) return false;
  ask_store(ctx, {leased_keys::Verb::put_if, key, value, content_.keys[key].revision});
  return true;
}

bool Patroni::store_replicas(Ctx& ctx, const NodeSet& agents) {
  return store(ctx, kSync,
               ctx.config().synchronous_mode
                   ? (bits_of({ctx.self()}, ctx.peers()) << kMostAgents) + bits_of(agents, ctx.peers())
                   : 0);
}

/// Each write to the store returns here, until nothing is left to write.
void Patroni::lead(Ctx& ctx) {
  if (const Text why = unfitness(ctx); !why.empty()) return release(ctx, why);
  if (report_.state == admin::State::promoting) return sleep(ctx);
  if (!report_.is_primary()) {
    if (store_replicas(ctx, {})) return;
    order(ctx, waiting_for({}, ctx));
    order(ctx, admin::BecomePrimary{});
    report_.state = admin::State::promoting;
    return sleep(ctx);
  }
  if (std::exchange(report_.is_blank, false)) order(ctx, report_.waits_for);
  if (store(ctx, kTimeline, report_.epoch) ||
      store(ctx, kPosition, static_cast<std::int64_t>(report_.position)) ||
      store(ctx, kFailsafe, ctx.config().failsafe_mode ? bits_of(content_.clients, ctx.peers()) : 0) ||
      choose_replicas(ctx))
    return;
  sleep(ctx);
}

/// A replica leaves the store before the server stops waiting for it. It enters the store when it has all
/// acknowledged writes.
bool Patroni::choose_replicas(Ctx& ctx) {
  const std::size_t wanted = ctx.config().synchronous_mode ? ctx.config().synchronous_node_count : 0;
  const NodeSet streaming = with_server_in(content_.clients, report_.replicas, ctx);
  NodeSet picked = with_server_in(streaming, report_.waits_for.replicas, ctx);
  picked.resize(std::min(picked.size(), wanted));
  if (store_replicas(ctx, with_server_in(picked, report_.current, ctx))) return true;
  for (const NodeSet& next : {with_server_in(streaming, report_.current, ctx), streaming})
    for (const NodeId agent : next)
      if (picked.size() < wanted) insert(picked, agent);
  const admin::WaitFor waits = waiting_for(picked, ctx);
  if (waits == report_.waits_for) return false;
  for (const NodeId replica : set_difference(report_.waits_for.replicas, waits.replicas)) {
    if (wanted == 0) break;
    ctx.missing(replica, began_ - ctx.config().ttl);
    ctx.mark(LosesReplica{replica});
  }
  if (!picked.empty()) ctx.mark(NamesReplicas{waits.replicas});
  order(ctx, waits);
  if (picked.empty() || ctx.now() >= next_loop_) return false;
  step_ = Step::awaiting_replica;
  ctx.arm(Timer::replica, kReplicaWait);
  return true;
}

}  // namespace netsplit::patroni
