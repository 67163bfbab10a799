// The parameters of Patroni, their checks, and what an agent shows.

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/patroni/patroni.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"

namespace netsplit::patroni {
namespace {

constexpr Duration kLeastTtl = std::chrono::seconds{20}, kLeastLoop = std::chrono::seconds{1},
                   kLeastRetry = std::chrono::seconds{3};

}  // namespace

void Patroni::Config::fields(Fields<Config>& f) {
  f("ttl", &Config::ttl,
    {"time after the last renewal at which the leader key expires",
     "tiempo desde la última renovación hasta que caduca la clave de líder"})
      .at_least(std::chrono::seconds{1})
      .may_raise()
      .reviewed();
  f("loop-wait", &Config::loop_wait,
    {"time between two loops of the agent", "tiempo entre dos ciclos del agente"})
      .at_least(std::chrono::seconds{1})
      .may_lower()
      .may_become("10s")
      .reviewed();
  f("retry-timeout", &Config::retry_timeout,
    {"time without an answer from the store after which the agent stops its primary",
     "tiempo sin respuesta del almacén tras el que el agente para su primario"})
      .at_least(std::chrono::seconds{1})
      .may_raise()
      .may_become("10s")
      .reviewed();
  f("primary-start-timeout", &Config::primary_start_timeout,
    {"how long the leader keeps its key while its server does not run",
     "cuánto conserva el líder su clave mientras su servidor no funciona"})
      .synonyms("master-start-timeout")
      .may_lower()
      .may_become("0s");
  f("maximum-lag-on-failover", &Config::maximum_lag_on_failover,
    {"a replica that lacks more log than this is not promoted",
     "no se promueve una réplica a la que le falte más registro que esto"})
      .may_raise();
  f("wal-per-write", &Config::wal_per_write,
    {"the log that one write of a client stands for", "el registro que ocupa una escritura de un cliente"})
      .at_least(1);
  f("synchronous-mode", &Config::synchronous_mode,
    {"writes wait for a named replica, and only that replica may be promoted",
     "las escrituras esperan a una réplica designada, y solo esa puede promoverse"})
      .compared()
      .may_become("true")
      .reviewed();
  f("synchronous-mode-strict", &Config::synchronous_mode_strict,
    {"writes also wait while no replica is left",
     "las escrituras también esperan mientras no quede ninguna réplica"})
      .may_become("true")
      .reviewed();
  f("synchronous-node-count", &Config::synchronous_node_count,
    {"the number of synchronous replicas", "el número de réplicas síncronas"})
      .at_least(1)
      .may_raise()
      .reviewed();
  f("failsafe-mode", &Config::failsafe_mode,
    {"a primary continues without the store while all other agents answer",
     "un primario sigue sin el almacén mientras respondan todos los demás agentes"})
      .may_become("true")
      .reviewed();
  f("use-pg-rewind", &Config::use_pg_rewind,
    {"a former primary drops its own writes, and follows the new one",
     "un antiguo primario descarta sus propias escrituras y sigue al nuevo"})
      .may_become("true");
  f("watchdog", &Config::watchdog,
    {"a watchdog stops the primary 5 s before the leader key can expire",
     "un watchdog para el primario 5 s antes de que pueda caducar la clave de líder"})
      .may_become("true")
      .reviewed();
  f("nofailover", &Config::nofailover,
    {"the server of this agent is never promoted", "el servidor de este agente nunca se promueve"});
  f("quorum-commit", &Config::quorum_commit,
    {"with synchronous-mode, any replicas can confirm a write, as with synchronous_mode: quorum",
     "con synchronous-mode, cualquier réplica puede confirmar una escritura, como con synchronous_mode: quorum"})
      .may_become("true,false")
      .reviewed();
  f("synchronous-commit", &Config::synchronous_commit,
    {"false: writes wait for no replica, as with synchronous_commit local or off",
     "false: las escrituras no esperan a ninguna réplica, como con synchronous_commit en local u off"})
      .may_become("true")
      .reviewed();
  f("adjusts-timers", &Config::adjusts_timers,
    {"the agent corrects timers that break Patroni's rule, as since version 3.2",
     "el agente corrige los plazos que incumplen la regla de Patroni, como desde la versión 3.2"});
  f("check-timeline", &Config::check_timeline,
    {"a server that has missed the last promotion is not promoted",
     "no se promueve un servidor que no haya seguido la última promoción"})
      .may_become("true");
  f("failsafe-allowed", &Config::failsafe_allowed,
    {"false: the agent denies the calls of the failsafe mode, as if its restapi.allowlist lacked the other servers",
     "false: el agente deniega las llamadas del modo failsafe, como si en su restapi.allowlist faltaran los demás servidores"})
      .may_become("true");
}

/// Source: config.py, _validate_and_adjust_timeouts.
Patroni::Config::Timers Patroni::Config::timers() const {
  if (!adjusts_timers) return {ttl, loop_wait, retry_timeout};
  Timers used{std::max(ttl, kLeastTtl), loop_wait, std::max(retry_timeout, kLeastRetry)};
  if (kLeastLoop + 2 * used.retry_timeout > used.ttl)
    return {used.ttl, kLeastLoop, std::chrono::floor<std::chrono::seconds>((used.ttl - kLeastLoop) / 2)};
  used.loop_wait = std::min(used.loop_wait, used.ttl - 2 * used.retry_timeout);
  return used;
}

std::vector<UserText> Patroni::refuse(const Config&, const Surroundings& around) {
  constexpr Text kNoKeyStore{
      "it needs a store for its leader key. Add a group such as \"etcd\": {{\"count\": 3, \"stack\": [\"raft\", \"lease-store\"]}}",
      "necesita un almacén para su clave de líder. Añada un grupo como \"etcd\": {{\"count\": 3, \"stack\": [\"raft\", \"lease-store\"]}}"},
      kSharesStore{"put raft and lease-store into a group of their own. It may have the same \"host\"",
                   "ponga raft y lease-store en un grupo aparte. Puede tener el mismo \"host\""},
      kManyAgents{"a cluster can have at most {} agents", "un clúster admite como mucho {} agentes"};
  std::vector<UserText> errors = admin::misplaced(around, true);
  if (around.deployment->nodes_serving(leased_keys::Port::name) == 0) errors.push_back(say(kNoKeyStore));
  for (const NodeId node : around.deployment->groups())
    if (around.deployment->serves(node, leased_keys::Port::name) &&
        (node == around.first || around.deployment->serves(node, admin::Port::name)))
      errors.push_back(say(kSharesStore));
  if (around.nodes > kMostAgents) errors.push_back(say(kManyAgents, kMostAgents));
  return errors;
}

std::vector<UserText> Patroni::advise_on_timers(const Config& config) {
  constexpr Text kShortTtl{
      "Patroni requires loop_wait + 2 × retry_timeout ≤ ttl. Raise ttl to {}, or lower the other two",
      "Patroni exige loop_wait + 2 × retry_timeout ≤ ttl. Suba ttl a {} o baje los otros dos"},
      kBelowLeast{
          "since version 3.2, Patroni needs a ttl of at least 20 s and a retry_timeout of at least 3 s. Raise them",
          "desde la versión 3.2, Patroni exige un ttl de al menos 20 s y un retry_timeout de al menos 3 s. Súbalos"},
      kAdjusted{
          "{}. Until then, Patroni and this run use ttl = {}, loop_wait = {} and retry_timeout = {}",
          "{}. Mientras tanto, Patroni y esta ejecución usan ttl = {}, loop_wait = {} y retry_timeout = {}"};
  const Duration least = config.loop_wait + 2 * config.retry_timeout;
  if (config.ttl >= std::max(least, kLeastTtl) && config.retry_timeout >= kLeastRetry) return {};
  const bool is_short = config.ttl < least && (least >= kLeastTtl || !config.adjusts_timers);
  const UserText flaw = is_short ? say(kShortTtl, duration_text(least)) : say(kBelowLeast);
  if (!config.adjusts_timers) return {flaw};
  const Config::Timers used = config.timers();
  return {say(kAdjusted, flaw, duration_text(used.ttl), duration_text(used.loop_wait),
              duration_text(used.retry_timeout))};
}

std::vector<UserText> Patroni::advise(const Config& config, const Surroundings&) {
  constexpr Text kNeedsMode{"{} alone has no effect; set synchronous-mode too",
                            "{} no tiene efecto por sí solo; active también synchronous-mode"};
  std::vector<UserText> advice = advise_on_timers(config);
  if ((config.synchronous_mode_strict || config.quorum_commit) && !config.synchronous_mode)
    advice.insert(advice.begin(),
                  say(kNeedsMode, config.quorum_commit ? "quorum-commit" : "synchronous-mode-strict"));
  return advice;
}

std::vector<Mismatch> Patroni::mismatches(const Config&, const Surroundings& around) {
  if (around.nodes < around.deployment->nodes_serving(admin::Port::name))
    return {{say(Text{"a server has no agent", "hay un servidor sin agente"}),
             say(Text{"run patroni on the host of each server",
                      "ejecute patroni en la máquina de cada servidor"})}};
  for (const NodeId node : around.deployment->groups())
    if (const auto* server = around.deployment->config<PrimaryReplica>(node);
        server != nullptr && !std::holds_alternative<primary_replica::Async>(server->replication))
      return {{say(Text{"it overrides the parameter replication of its servers",
                        "anula el parámetro replication de sus servidores"}),
               say(Text{"set synchronous-mode instead", "use synchronous-mode en su lugar"})}};
  return {};
}

void Patroni::observe(Observed<Patroni>& o) {
  o.flag("has-key", [](const Patroni& p) { return p.has_key_; },
         {"it had the leader key in its last loop", "tenía la clave de líder en su último ciclo"})
      .spanish("con la clave");
  o.flag("in-failsafe", [](const Patroni& p) { return p.is_in_failsafe_; },
         {"it keeps its primary without the store", "mantiene su primario sin el almacén"})
      .spanish("en failsafe");
}

void Patroni::badge(const Patroni& self, Badge& b) {
  b.state(self.has_key_ ? Text{"has the key", "tiene la clave"} : Text{"agent", "agente"});
  // An answer of the store usually takes milliseconds.
  if (self.has_key_ && self.step_ == Step::asking_store &&
      b.now() - self.asked_store_ > std::chrono::milliseconds{500})
    return b.timer({{"retry_timeout", "retry_timeout"},
                    self.asked_store_,
                    self.asked_store_ + b.config<Config>().timers().retry_timeout});
  if (!self.has_store_) b.value({"key", "clave"}, Text{"no answer", "sin respuesta"});
  else b.value({"key", "clave"}, Value::set(self.leader() == kNobody ? NodeSet{} : NodeSet{self.leader()}));
}

}  // namespace netsplit::patroni
