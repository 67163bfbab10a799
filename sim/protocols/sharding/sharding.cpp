#include "sim/protocols/sharding/sharding.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit::sharding {

static_assert(Protocol<Sharding>);

namespace {

constexpr Text kOneShard{
    "shard-of constant puts all entities into one shard, so one node has all of them. Remove it to "
    "spread them by name",
    "shard-of constant mete todas las entidades en un fragmento, así que un solo nodo las tiene "
    "todas. Quítelo, y se repartirán según su nombre"};
constexpr Text kFewShards{
    "{} shards on {} nodes: some nodes get none, and shards cannot be added later. Use ten shards "
    "for each planned node",
    "{} fragmentos en {} nodos: algún nodo se queda sin ninguno, y no se pueden añadir fragmentos "
    "después. Use diez fragmentos por cada nodo previsto"};
constexpr Text kTooFewRegions{
    "min-nr-of-members {0} waits for more regions than the {1} that can exist, so no entity ever "
    "starts. Use {1} at most",
    "min-nr-of-members {0} espera más regiones que las {1} que puede haber, así que nunca arranca "
    "ninguna entidad. Use {1} como mucho"};

}  // namespace

void ConstantRate::fields(Fields<ConstantRate>& f) {
  f("frequency", &ConstantRate::frequency, {"time between two batches", "tiempo entre dos tandas"})
      .at_least(std::chrono::milliseconds{1});
  f("number-of-entities", &ConstantRate::number_of_entities,
    {"entities started per batch", "entidades que arrancan en cada tanda"})
      .at_least(1);
}

void Settings::fields(Fields<Settings>& f) {
  using std::chrono::milliseconds;
  f("number-of-shards", &Settings::number_of_shards,
    {"number of shards; it must be the same on all nodes and never change",
     "número de fragmentos; debe ser el mismo en todos los nodos y no cambiar nunca"})
      .at_least(1)
      .at_most(1'000'000);
  f.word("shard-of", &Settings::shard_of, kShardRules, kShardRuleHelp);
  f("rebalancing", &Settings::rebalancing,
    {"how shards are rebalanced between regions", "cómo se reequilibran los fragmentos entre regiones"});
  f("rebalance-interval", &Settings::rebalance_interval,
    {"time between two checks of the shard balance",
     "tiempo entre dos comprobaciones del reparto de fragmentos"})
      .at_least(milliseconds{1})
      .tunable();
  f("role", &Settings::role,
    {"nodes that host entities; the others only forward messages; default: all",
     "nodos que alojan entidades; los demás solo reenvían mensajes; por defecto, todos"})
      .filters_peers();
  f("min-nr-of-members", &Settings::min_nr_of_members,
    {"regions that must exist before any shard is allocated; 0: the value of membership, or 1 with a role",
     "regiones que debe haber antes de asignar el primer fragmento; 0: el valor de membership, o 1 si hay role"});
  f("retry-interval", &Settings::retry_interval,
    {"time after which a region asks the coordinator again",
     "tras cuánto repite una región su petición al coordinador"})
      .at_least(milliseconds{1})
      .may_lower();
  f("buffer-size", &Settings::buffer_size,
    {"most messages that a region buffers while their destination is unknown",
     "máximo de mensajes que guarda una región mientras no conoce su destino"})
      .at_least(1)
      .may_raise();
  f("handoff-timeout", &Settings::handoff_timeout,
    {"a shard that has not left its region within this time stays there",
     "un fragmento que no ha dejado su región en este tiempo se queda en ella"})
      .at_least(milliseconds{1})
      .may_raise();
  f("shard-start-timeout", &Settings::shard_start_timeout,
    {"if a region does not confirm a shard within this time, the coordinator repeats the request",
     "si una región no confirma un fragmento en este tiempo, el coordinador repite la petición"})
      .at_least(milliseconds{1});
  f("remember-entities", &Settings::remember_entities,
    {"whether entities restart without a message when their shard gets a new region; this turns off "
     "automatic passivation",
     "si las entidades se reinician sin esperar un mensaje cuando su fragmento cambia de región; "
     "desactiva el paso automático a reposo"})
      .may_become("true");
  f.word(
      "remember-entities-store", &Settings::remember_entities_store, kRememberStores,
      {"with a journal below: eventsourced keeps the names of remembered entities in it, and the coordinator's table in "
       "replicated data; ddata keeps both in the journal",
       "con un diario por debajo: eventsourced guarda en él los nombres de las entidades recordadas, y la tabla del "
       "coordinador en datos replicados; ddata guarda ambas cosas en el diario"});
  f("entity-recovery-strategy", &Settings::entity_recovery_strategy,
    {"how remembered entities are started", "cómo se arrancan las entidades recordadas"});
  f("entity-restart-backoff", &Settings::entity_restart_backoff,
    {"a remembered entity that stopped by itself restarts after this time, or on its next message",
     "una entidad recordada que se detuvo sola se reinicia pasado este tiempo, o con su siguiente mensaje"});
  f("idle-timeout", &Settings::idle_timeout,
    {"an entity that gets no message for this long is passivated; 0: never. With active-entity-limit, "
     "the default of 120s also means never",
     "una entidad que lleva este tiempo sin mensajes pasa a reposo; 0: nunca. Con "
     "active-entity-limit, el valor por defecto (120s) también significa nunca"});
  f("active-entity-limit", &Settings::active_entity_limit,
    {"most active entities on a node, split equally among its shards; the least recently used are "
     "passivated. 0: no limit",
     "máximo de entidades activas en un nodo, a partes iguales entre sus fragmentos; pasan a reposo "
     "las que llevan más tiempo sin usarse. 0: sin límite"});
  f("removal-margin", &Settings::removal_margin,
    {"time after a member's removal until its entities count as stopped; 0: the resolver's margin",
     "tiempo desde que se elimina un miembro hasta que sus entidades se dan por detenidas; 0: el "
     "margen de la resolución de cerebro dividido"})
      .may_raise();
  f("waiting-for-state-timeout", &Settings::waiting_for_state_timeout,
    {"how long a new coordinator waits for its table, and a region for the names of a shard, before it asks again",
     "cuánto espera un coordinador nuevo su tabla, y una región los nombres de un fragmento, antes de volver a pedirlos"})
      .at_least(milliseconds{1})
      .may_raise();
  f("updating-state-timeout", &Settings::updating_state_timeout,
    {"how long the coordinator waits until enough replicas have a change, before it writes again",
     "cuánto espera el coordinador a que suficientes réplicas tengan un cambio, antes de volver a escribirlo"})
      .at_least(milliseconds{4})
      .may_raise();
  f("read-majority-plus", &Settings::read_majority_plus,
    {"replicas that a read needs beyond a majority",
     "réplicas que necesita una lectura además de la mayoría"})
      .at_most(1'000'000)
      .may_raise();
  f("write-majority-plus", &Settings::write_majority_plus,
    {"replicas that a write needs beyond a majority",
     "réplicas que necesita una escritura además de la mayoría"})
      .at_most(1'000'000)
      .may_raise();
  f("majority-min-cap", &Settings::majority_min_cap,
    {"reads and writes need at least this many replicas, or all if there are fewer",
     "las lecturas y escrituras necesitan al menos este número de réplicas, o todas si hay menos"});
  f("durable", &Settings::durable,
    {"whether the names of remembered entities survive when all nodes restart",
     "si los nombres de las entidades recordadas sobreviven cuando se reinician todos los nodos"})
      .may_become("true");
  f("prefer-oldest", &Settings::prefer_oldest,
    {"whether the coordinator's table and those names are read and written on the oldest members first",
     "si la tabla del coordinador y esos nombres se leen y escriben primero en los miembros más antiguos"});
  f("max-delta-elements", &Settings::max_delta_elements,
    {"maximum number of their keys in one gossip message",
     "cuántas de sus claves van, como mucho, en un mensaje de rumores"})
      .at_least(1);
  f("stopping", &Settings::stopping,
    {"time that a shard takes to stop in a hand-off, after its entities have stopped",
     "tiempo que tarda un fragmento en detenerse en un traspaso, una vez detenidas sus entidades"});
  f("lane", &Settings::lane,
    {"the lane for all sharding messages; the TCP transport of membership replaces the default lane",
     "el carril de todos los mensajes de sharding; el transporte TCP de membership sustituye al carril por defecto"});
}

std::vector<UserText> Sharding::advise(const Config& config, const netsplit::Surroundings& around) {
  std::vector<UserText> advice;
  if (config.shard_of == ShardRule::constant) advice.push_back(say(kOneShard));
  else if (config.number_of_shards < around.nodes)
    advice.push_back(say(kFewShards, config.number_of_shards, around.nodes));
  const std::size_t regions =
      config.role.empty() ? around.nodes : std::min<std::size_t>(config.role.size(), around.nodes);
  if (config.min_nr_of_members > regions)
    advice.push_back(say(kTooFewRegions, config.min_nr_of_members, regions));
  return advice;
}

void Sharding::on_start(Ctx& ctx) {
  self_ = {ctx.self(), ctx.address(), ctx.uid()};
  if (const auto singleton = ctx.use<OrderlyStop>()) singleton->ask_before_stop();
  set_up_replicators(ctx);
  on_configured(ctx);
}

void Sharding::on_configured(Ctx& ctx) {
  if (is_stopped_) return;
  ctx.arm_every(Timer::retry, ctx.config().retry_interval);
  const Duration idle = idle_timeout(ctx.config());
  if (idle > Duration{0}) ctx.arm_every(Timer::idle, std::max(idle / 2, Duration{1}));
  else ctx.disarm(Timer::idle);
  if (coordinator_) ctx.arm_every(Timer::rebalance, ctx.config().rebalance_interval);
}

void Sharding::on_timer(Ctx& ctx, Timer timer, About subject) {
  const auto shard = static_cast<Shard>(static_cast<std::uint32_t>(subject.value));
  switch (timer) {
    case Timer::retry: return retry(ctx);
    case Timer::registration:
      if (coordinator_node_ != kNobody) return;
      register_region(ctx);
      return register_later(ctx);
    case Timer::region_shutdown: return stop_region(ctx);
    case Timer::idle: return passivate_idle(ctx);
    case Timer::entities_stop:
      if (const auto own = shards_.find(shard); own != shards_.end() && own->second.stops_for != kNobody) {
        kill_entities(ctx, own->second);
        shard_stopped(ctx, shard);
      }
      return;
    case Timer::recover: return recover_entities(ctx);
    case Timer::restart:
      if (const auto entity = restarts_.extract(subject.value); !entity.empty())
        route(ctx, {.entity = entity.mapped(), .from = ctx.self()});
      return;
    case Timer::coordinator_restart: return start_coordinator(ctx);
    case Timer::shard_restart:
      if (const UniqueAddress* const home = homes_.find(shard); home != nullptr && *home == self_)
        open_shard(ctx, shard);
      return;
    default: break;
  }
  if (!coordinator_) return;
  switch (timer) {
    case Timer::rebalance: return add_task(ctx, {.kind = Task::Kind::rebalance});
    case Timer::hand_off:
      if (coordinator_->hand_offs.contains(shard)) end_hand_off(ctx, shard, false);
      return;
    case Timer::shard_start:
      if (coordinator_->unconfirmed.contains(shard) && coordinator_->homes.contains(shard))
        host_shard(ctx, shard);
      return;
    case Timer::settle:
      if (coordinator_->phase != Coordinator::Phase::settles) return;
      coordinator_->has_settled = true;
      return work(ctx);
    case Timer::store_shard:
      if (coordinator_->storing) write_shard(ctx, coordinator_->storing->shard);
      return;
    case Timer::recall: return recall_shards(ctx);
    case Timer::store:
      if (coordinator_->storing) return write_table(ctx);
      if (coordinator_->phase == Coordinator::Phase::reads) read_table(ctx);
      return;
    case Timer::margin:
      for (const UniqueAddress& region : AddressSet(coordinator_->ending))
        if (static_cast<std::uint64_t>(region.uid) == subject.value)
          add_task(ctx, {.kind = Task::Kind::went, .region = region});
      return;
    default: return;
  }
}

void Sharding::badge(const Sharding& self, Badge& b) {
  b.items({.noun = {"entity|entities", "entidad|entidades"}, .staying = self.living_});
  b.value({"shards", "fragmentos"}, self.shards_.size());
  std::vector<BadgeResident> residents;
  for (const auto& [shard, own] : self.shards_)
    for (const auto& [label, entity] : own.entities)
      if (entity.state == Entity::State::lives || entity.state == Entity::State::stops)
        residents.push_back({.key = label.text(), .shard = shard});
  b.residents({"entity|entities", "la entidad|las entidades"}, std::move(residents));
  b.queue({.label = {"buffered", "en espera"}, .length = self.kept_letters_});
  b.timer(kRemovalMarginLabel, Timer::margin, self.armed_margin_, BadgeTimer::Kind::awaited);
}

void Sharding::observe(Observed<Sharding>& o) {
  o.flag("coordinates", [](const Sharding& s) { return s.coordinator_.has_value(); },
         {"it allocates shards to regions", "asigna los fragmentos a las regiones"})
      .spanish("coordina");
  o.flag("registered", [](const Sharding& s) { return s.coordinator_node_ != kNobody; },
         {"its region knows a coordinator", "su región conoce a un coordinador"})
      .spanish("registrado");
  o.number("shards", [](const Sharding& s) { return s.shards_.size(); },
           {"shards of its region", "fragmentos de su región"});
  o.number("kept", [](const Sharding& s) { return s.kept_letters_; },
           {"messages that wait until the region of their shard is known",
            "mensajes que esperan a que se sepa la región de su fragmento"});
  o.number("imbalance", [](const Sharding& s) { return s.imbalance(); },
           {"as the coordinator: the difference in shards between the fullest and the emptiest region",
            "como coordinador: la diferencia de fragmentos entre la región más llena y la más vacía"});
  o.number(
      "fullest", [](const Sharding& s) { return s.fullest(); },
      {"as the coordinator: the shards of the fullest region, relative to the mean",
       "como coordinador: los fragmentos de la región más llena, respecto a la media"},
      Unit::proportion);
}

std::int64_t Sharding::fullest() const {
  constexpr double kWhole = 1e12;
  if (!coordinator_ || coordinator_->homes.empty()) return 0;
  std::size_t most = 0;
  for (const Table::Row& row : coordinator_->table.regions) most = std::max(most, row.shards.size());
  const double mean = static_cast<double>(coordinator_->homes.size()) /
                      static_cast<double>(coordinator_->table.regions.size());
  return static_cast<std::int64_t>(static_cast<double>(most) / mean * kWhole);
}

std::int64_t Sharding::imbalance() const {
  if (!coordinator_ || coordinator_->table.regions.empty()) return 0;
  const auto [least, most] = std::minmax_element(
      coordinator_->table.regions.begin(), coordinator_->table.regions.end(),
      [](const Table::Row& a, const Table::Row& b) { return a.shards.size() < b.shards.size(); });
  return static_cast<std::int64_t>(most->shards.size() - least->shards.size());
}

void Sharding::views(Views<Sharding>& v) {
  v.placement("shards", {"shards of this node's region, with their entities",
                         "fragmentos de la región de este nodo, con sus entidades"})
      .column("entities", ValueType::number, {"active entities", "entidades activas"})
      .rows([](const Sharding& s, ViewRows& rows) {
        for (const auto& [shard, own] : s.shards_)
          rows.add(fmt::to_string(shard), s.self_.node, own.stops_for == kNobody ? "active" : "stopping",
                   own.entities.size());
      });
  v.table("regions", {"the coordinator's table: which region has how many shards",
                      "la tabla del coordinador: qué región tiene cuántos fragmentos"})
      .column("region", ValueType::nodes, {"the region's node", "el nodo de la región"})
      .column("shards", ValueType::number, {"how many it has", "cuántos tiene"})
      .column("state", ValueType::word, {"whether it gets shards", "si recibe fragmentos"})
      .rows([](const Sharding& s, ViewRows& rows) {
        if (!s.coordinator_) return;
        for (const Table::Row& row : s.coordinator_->table.regions)
          rows.add(row.region.node, row.shards.size(),
                   contains(s.coordinator_->ending, row.region)    ? "ending"
                   : contains(s.coordinator_->leaving, row.region) ? "leaving"
                                                                   : "active");
      });
}

}  // namespace netsplit::sharding

namespace netsplit::protocols {
ProtocolInfo sharding() { return describe<Sharding>(); }
}  // namespace netsplit::protocols
