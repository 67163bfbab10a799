// What an agent does with the content of the store and the state of its server. Source: Patroni, ha.py.

#include "sim/base/check.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/patroni/patroni.hpp"

namespace netsplit::patroni {
namespace {

constexpr Duration kWatchdogMargin = std::chrono::seconds{5};  // watchdog.safety_margin

constexpr Text kWithoutStore{"its leader key may expire", "su clave de líder puede caducar"},
    kNotAllAnswer{"it reaches neither the store nor all other agents",
                  "no alcanza ni el almacén ni a todos los demás agentes"},
    kWithoutKey{"it does not have the leader key", "no tiene la clave de líder"},
    kSlowStart{"its server has not started within primary-start-timeout",
               "su servidor no ha arrancado dentro de primary-start-timeout"},
    kBlankDisk{"its server has no copy of the database", "su servidor no tiene copia de la base de datos"},
    kNotSynchronous{"its server was not a synchronous replica", "su servidor no era una réplica síncrona"},
    kFormerName{"the store lists only its former name as leader or synchronous replica",
                "el almacén solo tiene su nombre anterior como líder o réplica síncrona"},
    kOldTimeline{"another server was promoted meanwhile", "entretanto se promovió otro servidor"},
    kBehindTimeline{"check-timeline is on, and its server has not followed the last primary",
                    "check-timeline está activo, y su servidor no ha seguido al último primario"},
    kNoFailoverTag{"it has the tag nofailover", "tiene la etiqueta nofailover"},
    kUnknownToLeader{"the last leader did not list it for the failsafe mode",
                     "el último líder no lo incluyó en la lista del modo failsafe"},
    kLagging{
        "its server is {0} {0:write|writes} behind the leader's last stored position, which exceeds maximum-lag-on-failover",
        "su servidor va {0} {0:escritura|escrituras} por detrás de la última posición que guardó el líder, más de lo que permite maximum-lag-on-failover"};

}  // namespace

std::int64_t Patroni::bits_of(const NodeSet& agents, const Ctx& ctx) {
  const Peers all = ctx.peers();
  std::int64_t bits = 0;
  for (std::size_t i = all.size(); i-- > 0;) bits = 2 * bits + (contains(agents, all[i]) ? 1 : 0);
  return bits;
}

NodeSet Patroni::agents_in(std::int64_t bits, const Ctx& ctx) {
  const Peers all = ctx.peers();
  NodeSet agents;
  for (std::size_t i = 0; i < all.size(); ++i, bits /= 2)
    if (bits % 2 != 0) agents.push_back(all[i]);
  return agents;
}

NodeSet Patroni::strangers_to(Key key) const {
  NodeSet agents;
  for (const leased_keys::Renaming& each : content_.renamings)
    if (content_.keys[key].revision != 0 && each.revision > content_.keys[key].revision)
      insert(agents, each.client);
  return agents;
}

void Patroni::feed_watchdog(Ctx& ctx, bool is_leading) const {
  const Config& config = ctx.config();
  const Duration ttl = config.timers().ttl;
  order(ctx, admin::Supervise{config.use_pg_rewind, config.watchdog && is_leading
                                                        ? std::max(ttl - kWatchdogMargin, ttl / 2)
                                                        : Duration{0}});
}

void Patroni::decide(Ctx& ctx) {
  if (!has_store_) return act_without_store(ctx);
  if (has_key_ || !report_.is_primary()) feed_watchdog(ctx, has_key_ && report_.is_running());
  if (report_.state == admin::State::stopping) return sleep(ctx);
  if (!report_.is_running()) {
    const bool is_news = !down_since_;
    down_since_ = down_since_.value_or(ctx.now());
    if (report_.state == admin::State::stopped) order(ctx, admin::Launch{});
    const bool is_late = ctx.now() - *down_since_ >= ctx.config().primary_start_timeout;
    if (is_news && has_key_ && !is_late) ctx.mark(KeepsKey{server_});
    return has_key_ && is_late && content_.clients.size() > 1 ? release(ctx, kSlowStart) : sleep(ctx);
  }
  down_since_.reset();
  has_yielded_ = has_yielded_ && leader() == kNobody;
  if (has_key_) return lead(ctx);
  if (leader() != kNobody) return follow(ctx, named_leader());
  // Only the primary may initialise the store.
  const bool holds_back = ctx.now() < failsafe_until_ || (!is_initialised() && !report_.was_primary);
  if (!holds_back || report_.is_primary()) return race(ctx);
  sleep(ctx);
  if (ctx.now() < failsafe_until_ && !std::exchange(has_yielded_, true)) ctx.mark(YieldsToFailsafe{server_});
}

void Patroni::act_without_store(Ctx& ctx) {
  if (!report_.is_primary()) return sleep(ctx);
  if (const NodeSet listed = agents_in(content_.keys[kFailsafe].value, ctx);
      ctx.config().failsafe_mode && contains(listed, ctx.self()))
    return call_agents(ctx, Step::calling_failsafe, listed);
  demote(ctx, {.says = say(kWithoutStore), .marks = {lost_store_}});
}

void Patroni::demote(Ctx& ctx, const Because& because) {
  CHECK(!has_key_, "an agent with the leader key releases it instead");
  ctx.mark(Demotes{server_}, because);
  feed_watchdog(ctx, false);
  order(ctx, admin::Halt{.is_clean = !has_store_, .restarts = true});
  is_in_failsafe_ = false;
  sleep(ctx);
}

void Patroni::finish_calls(Ctx& ctx) {
  CHECK(step_ == Step::racing || step_ == Step::calling_failsafe, "only these steps call other agents");
  const NodeSet silent = std::exchange(pending_, {});
  for (const NodeId agent : silent) admin::hang_up(ctx, agent);
  if (step_ == Step::racing) {
    const UserText why = objection_.empty() ? lack_of_votes(ctx) : objection_;
    return why.empty() ? ask_store(ctx, {leased_keys::Verb::acquire, kLeader}) : abstain(ctx, why, objector_);
  }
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
  if (report_.is_blank && is_initialised()) return kBlankDisk;
  // With quorum commit, any server may collect the votes.
  const RaceRule rule = race_rule(ctx);
  const bool is_named =
      rule.leader == kNobody || rule.leader == ctx.self() || contains(rule.voters, ctx.self());
  if (ctx.config().has_quorum()) return {};
  if (!is_named) return kNotSynchronous;
  return rule.leader != kNobody && contains(strangers_to(kSync), ctx.self()) ? kFormerName : Text{};
}

void Patroni::race(Ctx& ctx) {
  CHECK(has_store_ && leader() == kNobody && report_.is_running(),
        "only a running server races, for a free key");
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
  const NodeSet listed = agents_in(config.failsafe_mode ? content_.keys[kFailsafe].value : 0, ctx);
  if (!listed.empty() && !contains(set_difference(listed, strangers_to(kFailsafe)), ctx.self()))
    return abstain(ctx, say(kUnknownToLeader));
  if (const std::int64_t lag = content_.keys[kPosition].value - static_cast<std::int64_t>(report_.position);
      lag > config.maximum_lag_on_failover.count / config.wal_per_write.count)
    return abstain(ctx, say(kLagging, lag));
  if (config.check_timeline && report_.epoch < content_.keys[kTimeline].value)
    return abstain(ctx, say(kBehindTimeline));
  NodeSet rivals = set_union(set_union(members_, content_.clients), listed);
  if (const RaceRule rule = race_rule(ctx); rule.leader != kNobody)
    rivals = set_intersection(rivals, electors(rule));
  votes_ = {ctx.self()};
  call_agents(ctx, Step::racing, rivals);
}

void Patroni::abstain(Ctx& ctx, const UserText& why, NodeId rival) {
  // Another rule may take over while the refusal lasts.
  const bool is_new_reason = std::exchange(abstained_for_, why) != why;
  if (!std::exchange(has_abstained_, true) || is_new_reason) {
    Because because{.says = why, .marks = {race_}};
    if (contains(set_union(strangers_to(kSync), strangers_to(kFailsafe)), ctx.self()))
      because.marks.insert(because.marks.begin(), new_name_);
    ctx.mark(Abstains{server_, admin::server_of(ctx, rival)}, because);
  }
  follow(ctx, kNobody);
}

void Patroni::follow(Ctx& ctx, NodeId leader) {
  if (report_.is_primary()) return demote(ctx, {say(kWithoutKey), {ctx.cause()}});
  if (const NodeId primary = admin::server_of(ctx, leader); primary != report_.follows)
    order(ctx, admin::Replicate{primary});
  // Only quorum commit reads the tags of other agents.
  if (const NodeSet tagged = agents_in(content_.keys[kNoFailover].value, ctx);
      ctx.config().has_quorum() && leader != kNobody &&
      contains(tagged, ctx.self()) != ctx.config().nofailover)
    return void(store(ctx, kNoFailover, content_.keys[kNoFailover].value ^ bits_of({ctx.self()}, ctx)));
  sleep(ctx);
}

void Patroni::release(Ctx& ctx, const Text& why) {
  ctx.mark(Releases{}, {say(why), {ctx.cause()}});
  if (report_.is_primary()) order(ctx, admin::Halt{.restarts = true});
  ask_store(ctx, {leased_keys::Verb::revoke});
}

bool Patroni::store(Ctx& ctx, Key key, std::int64_t value) {
  // The same agents may have other names by now.
  const bool has_names = value != 0 && (key == kSync || key == kFailsafe);
  if (content_.keys[key].value == value && (!has_names || strangers_to(key).empty())) return false;
  ask_store(ctx, {leased_keys::Verb::put_if, key, value, content_.keys[key].revision});
  return true;
}

/// Each write to the store returns here, until nothing is left to write.
void Patroni::lead(Ctx& ctx) {
  CHECK(has_store_ && has_key_, "only the holder of the leader key promotes its server");
  if (const Text why = unfitness(ctx); !why.empty()) return release(ctx, why);
  if (report_.state == admin::State::promoting) return sleep(ctx);
  if (!report_.is_primary()) {
    if (prepare_promotion(ctx)) return;
    order(ctx, admin::BecomePrimary{});
    report_.state = admin::State::promoting;
    return sleep(ctx);
  }
  if (std::exchange(report_.is_blank, false)) order(ctx, report_.waits_for);
  if (store(ctx, kTimeline, report_.epoch) ||
      store(ctx, kPosition, static_cast<std::int64_t>(report_.position)) ||
      store(ctx, kFailsafe, ctx.config().failsafe_mode ? bits_of(content_.clients, ctx) : 0) ||
      (ctx.config().has_quorum() ? adjust_quorum(ctx) : choose_replicas(ctx)))
    return;
  sleep(ctx);
}

}  // namespace netsplit::patroni
