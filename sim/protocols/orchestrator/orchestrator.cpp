#include "sim/protocols/orchestrator/orchestrator.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<Orchestrator>);

namespace {

constexpr Text kImpatient{
    "patience {} is too short for two polls {} apart: one lost answer makes the primary look dead. "
    "Write at least {}",
    "patience {} no alcanza para dos sondeos separados por {}: basta perder una respuesta para dar "
    "por caído al primario. Escriba al menos {}"};

constexpr Text kJustFailedOver{"it replaced another primary less than {} ago",
                               "reemplazó a otro primario hace menos de {}"};
constexpr Text kIsHeard{"a replica's connection to that primary has not timed out",
                        "la conexión de una réplica con ese primario aún no ha caducado"};
constexpr Text kNobodyAnswers{"no replica answers either", "tampoco responde ninguna réplica"};
constexpr Text kTooFarBehind{"no replica that answers is up to date",
                             "ninguna réplica que responda está al día"};

/// A later epoch counts more than many writes of an earlier one.
auto how_far(const failover::Status& status) {
  return std::tuple(status.epoch, status.owner, status.received);
}

}  // namespace

void Orchestrator::Config::fields(Fields<Config>& f) {
  f("ask-every", &Config::ask_every,
    {"time between two polls of all servers", "tiempo entre dos sondeos de todos los servidores"})
      .at_least(std::chrono::microseconds{1})
      .may_lower();
  f("patience", &Config::patience,
    {"time without an answer after which a primary is replaced",
     "tiempo sin respuesta tras el que se reemplaza a un primario"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("fences", &Config::fences,
    {"whether a primary stops accepting writes after that time without contact with the orchestrator; "
     "otherwise it is replaced only when the replicas also lose contact with it",
     "si un primario deja de aceptar escrituras tras ese tiempo sin contacto con el orquestador; si "
     "no, solo se le reemplaza cuando las réplicas también pierden el contacto con él"})
      .may_become("true");
  f("most-behind", &Config::most_behind,
    {"maximum number of writes that a promoted replica may lack, compared with the primary's last "
     "report; 0: no limit",
     "máximo de escrituras que le pueden faltar a la réplica promovida, respecto al último informe "
     "del primario; 0: sin límite"})
      .may_raise();
  f("recovery-period-block", &Config::recovery_period_block,
    {"minimum time between two failovers", "tiempo mínimo entre dos relevos"})
      .may_raise();
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
}

std::vector<UserText> Orchestrator::advise_on_place(const Surroundings& around) {
  constexpr Text kOnPrimary{
      "it runs only on the primary, so it fails with the node that it should replace",
      "solo se ejecuta en el primario, así que cae junto con el nodo al que debería sustituir"};
  constexpr Text kOwnNode{"give it a node of its own", "póngalo en un nodo aparte"};
  constexpr Text kSeveral{
      "{} nodes run it, but orchestrators do not vote, so they can undo each other's failovers for ever",
      "lo ejecutan {} nodos, pero los orquestadores no votan, así que cada uno puede deshacer sin fin las conmutaciones de los demás"};
  constexpr Text kOnlyOne{"run it on one node; for Redis, use the protocol sentinel",
                          "póngalo en un solo nodo; para Redis, use el protocolo sentinel"};
  const Deployment& deployment = *around.deployment;
  const auto has_one_too = [&](NodeId node) { return node > around.first && deployment.runs(node, name); };
  if (around.nodes > 1 && std::ranges::none_of(deployment.groups(), has_one_too))
    return {with_remedy(say(kSeveral, around.nodes), say(kOnlyOne))};
  for (const NodeId node : deployment.groups()) {
    if (!deployment.serves(node, failover::Port::name)) continue;
    if (around.nodes == 1 && node == around.first) return {with_remedy(say(kOnPrimary), say(kOwnNode))};
    break;
  }
  return {};
}

std::vector<UserText> Orchestrator::advise(const Config& config, const Surroundings& around) {
  std::vector<UserText> advice;
  if (around.deployment != nullptr) advice = advise_on_place(around);
  if (const Duration least = 2 * config.ask_every; config.patience < least)
    advice.push_back(say(kImpatient, duration_text(config.patience), duration_text(config.ask_every),
                         duration_text(least)));
  return advice;
}

void Orchestrator::on_start(Ctx& ctx) {
  started_ = ctx.now();
  rhythm_ = ctx.config().ask_every;
  ctx.arm_every(Timer::ask, first_period(ctx, ctx.config().phase, rhythm_), rhythm_, {});
  ask_all(ctx);
}

void Orchestrator::on_configured(Ctx& ctx) {
  if (std::exchange(rhythm_, ctx.config().ask_every) != ctx.config().ask_every)
    ctx.arm_every(Timer::ask, ctx.config().ask_every);
}

void Orchestrator::on_timer(Ctx& ctx, Timer timer) {
  const NodeId primary = durable.primary;
  const bool is_silent = primary != kNobody && ctx.now() - heard_primary() >= ctx.config().patience;
  if (timer == Timer::patience) {
    if (is_silent) fail_over(ctx, true);
    if (durable.primary != primary) ask_all(ctx);
    return;
  }
  if (is_silent) fail_over(ctx);
  else holds_back_.clear();
  ask_all(ctx);
}

LocalTime Orchestrator::heard_primary() const {
  const auto found = servers_.find(durable.primary);
  return found == servers_.end() ? started_ : found->second.heard;
}

void Orchestrator::ask_all(Ctx& ctx) {
  for (auto& [node, server] : servers_) server.answered_before = std::exchange(server.answers, false);
  for (const NodeId server : ctx.peers<failover::Port>()) ask(ctx, server);
}

/// The primary's lease is counted from when it spoke, and patience from when that was heard: the lease ends
/// first.
void Orchestrator::ask(Ctx& ctx, NodeId server) const {
  failover::Ask question{ctx.config().fences};
  const auto found = servers_.find(server);
  if (found != servers_.end()) question.since = found->second.status.now;
  if (durable.primary == kNobody || durable.primary == server) question.lease = ctx.config().patience;
  ctx.send(server, question);
}

void Orchestrator::on_message(Ctx& ctx, NodeId from, const failover::Status& status) {
  servers_[from] = {status, ctx.now(), true};
  if (durable.primary == kNobody && status.is_primary) durable.primary = from;
  // Patroni's leader key expires one ttl after its last renewal. Orchestrator acts only at a poll.
  if (from == durable.primary && ctx.config().fences) {
    ctx.arm(Timer::patience, ctx.config().patience);
    failover::Ask renewal{true};
    renewal.since = status.now;
    renewal.lease = ctx.config().patience;
    renewal.only_renews = true;
    ctx.send(from, renewal);
  }
  if (from != durable.primary || !status.is_primary) return put_in_place(ctx, from);
  for (const auto& [server, known] : servers_)
    if (known.answers) put_in_place(ctx, server);
}

void Orchestrator::put_in_place(Ctx& ctx, NodeId server) const {
  const auto primary = servers_.find(durable.primary);
  if (primary == servers_.end()) return;
  const failover::Status& status = servers_.at(server).status;
  ctx.follow(durable.decision);
  if (server == durable.primary) {
    if (!status.is_primary) ctx.send(server, failover::Promote{});
  } else if (primary->second.status.is_primary && status.follows != durable.primary) {
    ctx.send(server, failover::Follow{durable.primary});
  }
}

void Orchestrator::fail_over(Ctx& ctx, bool is_poll_open) {
  const Config& config = ctx.config();
  // Source: Orchestrator's RecoveryPeriodBlockSeconds, against flapping.
  if (durable.failed_over && ctx.wall() - *durable.failed_over < config.recovery_period_block)
    return hold_back(ctx, say(kJustFailedOver, duration_text(config.recovery_period_block)));
  const NodeId old = durable.primary;
  const Server* best = nullptr;
  NodeId candidate = kNobody;
  for (const auto& [node, server] : servers_) {
    if (node == old || !(server.answers || (is_poll_open && server.answered_before))) continue;
    // Source: Orchestrator's UnreachableMaster. A primary that its replicas hear lives.
    if (!config.fences && server.status.hears && server.status.follows == old)
      return hold_back(ctx, say(kIsHeard));
    if (best != nullptr && how_far(server.status) <= how_far(best->status)) continue;
    best = &server;
    candidate = node;
  }
  if (best == nullptr) return hold_back(ctx, say(kNobodyAnswers));
  // Source: Patroni's maximum_lag_on_failover.
  const auto known = servers_.find(old);
  if (config.most_behind != 0 && known != servers_.end() &&
      known->second.status.received > best->status.received + config.most_behind)
    return hold_back(ctx, say(kTooFarBehind));
  holds_back_.clear();
  ctx.missing(old, heard_primary());
  ctx.mark(FailsOver{old, candidate, best->status.received});
  durable.decision = ctx.last_mark();
  ctx.send(candidate, failover::Promote{});
  durable.primary = candidate;
  durable.failed_over = ctx.wall();
}

void Orchestrator::hold_back(Ctx& ctx, const UserText& why) {
  if (std::exchange(holds_back_, why.en) == why.en) return;
  ctx.missing(durable.primary, heard_primary());
  ctx.mark(HoldsBack{durable.primary}, {.says = why});
}

void Orchestrator::observe(Observed<Orchestrator>& o) {
  o.nodes(
      "leader",
      [](const Orchestrator& one) {
        return one.durable.primary == kNobody ? NodeSet{} : NodeSet{one.durable.primary};
      },
      {"the current or designated primary", "el primario actual o designado"}, Belief::leader);
}

void Orchestrator::views(Views<Orchestrator>& v) {
  v.table("servers", {"the last report of each server", "el último informe de cada servidor"})
      .column("server", ValueType::nodes, {"the server", "el servidor"})
      .column("follows", ValueType::nodes,
              {"the server that it follows; itself if it is a primary",
               "el servidor al que sigue; él mismo si es primario"})
      .column("received", ValueType::number,
              {"writes that the server has", "escrituras que tiene el servidor"})
      .column("answers", ValueType::flag,
              {"the server answered the last poll", "el servidor respondió al último sondeo"})
      .rows([](const Orchestrator& one, ViewRows& rows) {
        for (const auto& [node, server] : one.servers_)
          rows.add(node, server.status.follows, server.status.received, server.answers);
      });
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo orchestrator() { return describe<Orchestrator>(); }
}  // namespace netsplit::protocols
