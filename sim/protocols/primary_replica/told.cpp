// What people are told of a primary and its replicas: parameters, fields and tables, and advice.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/protocols/primary_backup/log_view.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"

namespace netsplit::primary_replica {

namespace {

constexpr Text kNeverConfirmed{
    "sync waits for {} replicas, and there are {}: no write is ever acknowledged. Write \"replicas\": {}, or add "
    "nodes",
    "sync espera a {} réplicas, y hay {}: nunca se confirma ninguna escritura. Escriba \"replicas\": {}, o añada "
    "nodos"};
constexpr Text kAlwaysLate{
    "semi-sync waits for {} replicas, and there are {}: the first write times out, and replication "
    "is then async. Write \"replicas\": {}, or add nodes",
    "semi-sync espera a {} réplicas, y hay {}: la primera escritura agota el plazo y la replicación "
    "pasa a ser async. Escriba \"replicas\": {}, o añada nodos"};
constexpr Text kNoReplica{"there is one node with primary-replica, and no replica: add nodes",
                          "hay un solo nodo con primary-replica, y ninguna réplica: añada nodos"};
constexpr Text kOnlyRedis{
    "only Redis has min-replicas-to-write: write \"engine\": \"redis\", or use synchronous replication",
    "solo Redis tiene min-replicas-to-write: escriba \"engine\": \"redis\", o use replicación síncrona"};
constexpr Text kRedisCannotWait{
    "Redis has no synchronous replication: write \"replication\": \"semi-sync\" for its command WAIT",
    "Redis no tiene replicación síncrona: escriba \"replication\": \"semi-sync\" para su orden WAIT"};
constexpr Text kKnowsNoWrites{
    "reads own-writes only tracks writes that replicas forward: write \"forwards-writes\": true too",
    "reads own-writes solo tiene en cuenta las escrituras que reenvían las réplicas: escriba también "
    "\"forwards-writes\": true"};

}  // namespace

void PrimaryReplica::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kReads[] = {"any", "own-writes", "primary"};
  f("replication", &Config::replication,
    {"when a write is acknowledged to the client", "cuándo se confirma una escritura al cliente"})
      .synonyms("mode")
      .compared()
      .may_become("sync");
  f("flush-delay", &Config::flush_delay,
    {"maximum delay from the acknowledgement of a write until it is on the primary's disk; 0s: it is "
     "on disk first",
     "retraso máximo desde que se confirma una escritura hasta que está en el disco del primario; 0s: "
     "se guarda antes de confirmarla"})
      .may_lower()
      .may_become("0s");
  f("log-keep", &Config::log_keep,
    {"how long the primary keeps writes in its log for replicas that lack them; 0s: no limit",
     "cuánto tiempo guarda el primario las escrituras en su registro para las réplicas que no las "
     "tienen; 0s: sin límite"})
      .may_raise();
  f.word("reads", &Config::reads, kReads,
         {"when a replica answers reads: immediately from its own data, once it has the writes that the "
          "client sent through it, or never",
          "cuándo responde una réplica a las lecturas: de inmediato con sus datos, cuando tiene las "
          "escrituras que el cliente envió a través de ella, o nunca"})
      .may_become("primary");
  f("own-writes-timeout", &Config::own_writes_timeout,
    {"how long a read waits for its client's own writes before it is redirected to the primary; 0s: no limit",
     "cuánto espera una lectura a las escrituras de su cliente antes de remitirse al primario; 0s: sin límite"})
      .tunable();
  f("forwards-writes", &Config::forwards_writes,
    {"whether a replica forwards writes to the primary, like a proxy; otherwise it refuses them",
     "si una réplica reenvía las escrituras al primario, como un proxy; si no, las rechaza"});
  f("apply-delay", &Config::apply_delay,
    {"how old a write must be before a replica applies it",
     "antigüedad mínima de una escritura para que la aplique una réplica"});
  f("apply-time", &Config::apply_time,
    {"how long a replica takes to apply a write", "cuánto tarda una réplica en aplicar una escritura"});
  f("apply-workers", &Config::apply_workers,
    {"how many writes to different keys a replica applies at once",
     "cuántas escrituras de claves distintas aplica una réplica a la vez"})
      .at_least(1)
      .may_raise();
  f("silence", &Config::silence,
    {"time without a sign of life after which a connection between servers is dropped",
     "tiempo sin señales de vida tras el que se da por perdida una conexión entre servidores"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("retry", &Config::retry,
    {"how long a replica waits before it connects again; 0s: 60s with semi-sync (MySQL), otherwise 5s (PostgreSQL)",
     "cuánto espera una réplica para volver a conectarse; 0s: 60s con semi-sync (MySQL), si no, 5s (PostgreSQL)"})
      .may_lower();
  f("rewinds", &Config::rewinds,
    {"whether a node drops writes that its new primary lacks; otherwise it keeps them and does not "
     "follow that primary",
     "si un nodo descarta las escrituras que no tiene su nuevo primario; si no, las conserva y no "
     "sigue a ese primario"})
      .may_become("true");
  f("start-time", &Config::start_time,
    {"time that a stopped server needs to start", "tiempo que tarda en arrancar un servidor parado"})
      .assumed();
  static constexpr std::string_view kEngines[] = {"sql", "redis"};
  f.word(
       "engine", &Config::engine, kEngines,
       {"with redis, replicas report every second and copy even an empty primary, and semi-sync means WAIT",
        "con redis, las réplicas informan cada segundo y copian incluso un primario vacío, y semi-sync equivale a WAIT"})
      .tells_systems_apart();
  f("appendonly", &Config::appendonly,
    {"whether the data survives a restart", "si los datos sobreviven a un reinicio"})
      .may_become("true")
      .reviewed();
  f("min-replicas-to-write", &Config::min_replicas_to_write,
    {"the primary refuses writes unless so many replicas answer",
     "el primario rechaza las escrituras si no responden tantas réplicas"})
      .may_raise()
      .may_become("1")
      .reviewed();
  f("min-replicas-max-lag", &Config::min_replicas_max_lag,
    {"silence after which a replica no longer counts for that",
     "silencio tras el que una réplica deja de contar para eso"})
      .may_lower()
      .reviewed();
  f("replica-priority", &Config::replica_priority,
    {"sentinels prefer the lowest number, and never promote 0",
     "los centinelas prefieren el número más bajo, y nunca promueven el 0"});
  f("connect-timeout", &Config::connect_timeout,
    {"time after which a replica with a failover manager gives up an attempt to connect; 0s: the limit of TCP",
     "tiempo tras el que una réplica con gestor del relevo abandona un intento de conexión; 0s: el límite de TCP"});
  f("full-copy-delay", &Config::full_copy_delay,
    {"with Redis: how long a replica waits for a full copy, if it has writes that its new primary lacks",
     "con Redis: cuánto espera una réplica una copia completa, si tiene escrituras que le faltan a su nuevo primario"})
      .synonyms("repl-diskless-sync-delay");
}

std::vector<UserText> PrimaryReplica::refuse(const Config& config, const Surroundings& around) {
  const std::uint32_t others = std::max(around.nodes, 1U) - 1;
  const auto* const sync = std::get_if<Sync>(&config.replication);
  if (sync == nullptr || sync->replicas <= others) return {};
  return {say(kNeverConfirmed, sync->replicas, others, others)};
}

std::vector<UserText> PrimaryReplica::advise(const Config& config, const Surroundings& around) {
  std::vector<UserText> advice;
  const std::uint32_t others = std::max(around.nodes, 1U) - 1;
  if (others == 0) return {say(kNoReplica)};
  const auto* const semi = std::get_if<SemiSync>(&config.replication);
  if (semi != nullptr && semi->replicas > others)
    advice.push_back(say(kAlwaysLate, semi->replicas, others, others));
  return advice;
}

std::vector<Mismatch> PrimaryReplica::mismatches(const Config& config, const Surroundings&) {
  std::vector<Mismatch> found;
  if (config.reads == Reads::own_writes && !config.forwards_writes)
    found.push_back({say(kKnowsNoWrites), {}});
  if (config.min_replicas_to_write > 0 && config.engine != Engine::redis)
    found.push_back({say(kOnlyRedis), {}});
  if (config.engine == Engine::redis && std::holds_alternative<Sync>(config.replication))
    found.push_back({say(kRedisCannotWait), {}});
  return found;
}

void PrimaryReplica::badge(const PrimaryReplica& self, Badge& b) {
  // By admin::State.
  constexpr Text kWords[] = {{"replica", "réplica"},        {"promoting", "en promoción"},
                             {"read-only", "solo lectura"}, {"stopping", "deteniéndose"},
                             {"stopped", "parado"},         {"starting", "arrancando"}};
  if (!self.takes_writes()) b.state(kWords[static_cast<std::size_t>(self.state())]);
  const ReplicatedLog& log = self.durable.log;
  b.writes({log.stretches(), self.takes_writes(), self.last_drop_});
  b.harm({"dropped", "descartadas"}, self.dropped_);
  if (self.replica() != nullptr && log.committed() < log.last())
    b.count({"not applied", "sin aplicar"}, log.last().value - log.committed().value);
}

void PrimaryReplica::observe(Observed<PrimaryReplica>& o) {
  o.flag("primary", [](const PrimaryReplica& p) { return p.takes_writes(); },
         {"accepts writes", "acepta escrituras"})
      .spanish("primario");
  o.nodes(
      "follows",
      [](const PrimaryReplica& p) {
        return p.state() >= admin::State::primary || p.is_detached_ ? NodeSet{} : NodeSet{p.durable.follows};
      },
      {"the primary whose log it replicates", "el primario cuyo registro replica"}, Belief::leader);
  o.flag("streaming", [](const PrimaryReplica& p) { return p.is_streaming(); },
         {"is connected to its primary and receives every write",
          "está conectada a su primario y recibe todas las escrituras"})
      .spanish("al día");
  o.number("epoch", [](const PrimaryReplica& p) { return p.durable.epoch.number; },
           {"the latest epoch that it knows; each promotion adds one",
            "la última época que conoce; aumenta en uno con cada promoción"});
  o.number("received", [](const PrimaryReplica& p) { return p.durable.log.last().value; },
           {"writes in its log", "escrituras en su registro"});
  o.number("applied", [](const PrimaryReplica& p) { return p.durable.log.committed().value; },
           {"writes that can be read here", "escrituras que ya se pueden leer aquí"});
  o.number("waiting",
           [](const PrimaryReplica& p) { return p.primary() != nullptr ? p.primary()->waiting.size() : 0; },
           {"writes whose clients wait for replicas", "escrituras cuyos clientes esperan a las réplicas"});
  o.flag("fallen-back", [](const PrimaryReplica& p) { return p.primary() != nullptr && !p.primary()->waits; },
         {"semi-sync: it has fallen back to async and does not wait for its replicas",
          "semi-sync: ha pasado a async y no espera a sus réplicas"})
      .spanish("sin réplicas");
  o.digest(
      "store", [](const PrimaryReplica& p) { return p.durable.log.registers().digest() >> 1; },
      {"a digest of the data that can be read here; equal data gives equal digests",
       "un resumen (hash) de los datos que se pueden leer aquí; si los datos coinciden, el resumen también"});
  o.word("server", [](const PrimaryReplica& p) { return admin::kStates[p.role_.index()]; }, admin::kStates,
         {"its role, or the state of its process", "su papel, o el estado de su proceso"});
  o.nodes("waits-for",
          [](const PrimaryReplica& p) {
            return p.takes_writes() && p.durable.waits_for ? p.durable.waits_for->replicas : NodeSet{};
          },
          {"the synchronous replicas that a manager has named",
           "las réplicas síncronas que ha designado un gestor"});
}

void PrimaryReplica::views(Views<PrimaryReplica>& v) {
  primary_backup::declare_log(
      v, [](const PrimaryReplica& p) -> const ReplicatedLog& { return p.durable.log; },
      [](const PrimaryReplica& p, ViewRows& rows) {
        for (const auto& [node, replica] : p.standbys())
          rows.upto({"it has", "tiene"}, node, static_cast<std::int64_t>(replica.received.value));
      });
  v.table("replicas", {"the last known state of its replicas", "el último estado conocido de sus réplicas"})
      .column("replica", ValueType::nodes, {"the replica", "la réplica"})
      .column("state", ValueType::word,
              {"streaming, or still catching up", "al día (streaming), o aún poniéndose al día"})
      .column("received", ValueType::number, {"writes that it has", "escrituras que tiene"})
      .column("applied", ValueType::number,
              {"writes that can be read there", "escrituras que ya se pueden leer allí"})
      .rows([](const PrimaryReplica& p, ViewRows& rows) {
        for (const auto& [node, replica] : p.standbys())
          rows.add(node, replica.received >= replica.missed ? "streaming" : "catching up",
                   replica.received.value, replica.applied.value);
      });
}

}  // namespace netsplit::primary_replica
