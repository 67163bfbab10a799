// Describes the parameters, fields and tables of a quorum store, and gives advice on its settings.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/protocols/quorum_store/quorum_store.hpp"

namespace netsplit {

namespace {

constexpr Text kFewNodes{
    "replicas {} is more than the {} nodes that run quorum-store: each key is on all of them. Write "
    "\"replicas\": {}, or add nodes",
    "replicas {} es más que los {} nodos con quorum-store: cada clave está en todos. Escriba "
    "\"replicas\": {}, o añada nodos"};
constexpr Text kNeverWrites{
    "write-quorum {} is more than the {} replicas that a key has: no write ever succeeds. Write at most {}",
    "write-quorum {} es más que las {} réplicas de una clave: ninguna escritura saldrá bien. Escriba como mucho {}"};
constexpr Text kNeverReads{
    "read-quorum {} is more than the {} replicas that a key has: no read ever succeeds. Write at most {}",
    "read-quorum {} es más que las {} réplicas de una clave: ninguna lectura saldrá bien. Escriba como mucho {}"};
constexpr Text kRepairsNothing{
    "blocking-repair waits for read repair, which is off: write \"read-repair\": true",
    "blocking-repair espera a la reparación al leer, que está desactivada: escriba \"read-repair\": true"};
constexpr Text kNoStandIns{
    "sloppy needs nodes that are not replicas of a key, but every node is a replica: write fewer \"replicas\"",
    "sloppy necesita nodos que no sean réplicas de una clave, pero todos lo son: escriba menos \"replicas\""};

std::uint32_t replicas_among(const QuorumStore::Config& config, std::uint32_t nodes) {
  return config.replicas == 0 ? nodes : std::min(config.replicas, nodes);
}

}  // namespace

void QuorumStore::Periodic::fields(Fields<Periodic>& f) {
  f("interval", &Periodic::interval,
    {"time from a write to the sync that covers it", "tiempo desde una escritura hasta que se sincroniza"})
      .at_least(std::chrono::milliseconds{1});
}

void QuorumStore::Config::fields(Fields<Config>& f) {
  f("replicas", &Config::replicas,
    {"N: number of nodes that store a key (its home node and the next ones in the file); 0: all nodes",
     "N: número de nodos que guardan una clave (el que le corresponde y los siguientes del archivo); 0: todos"})
      .synonyms("n, replication-factor, rf");
  f("write-quorum", &Config::write_quorum,
    {"W: how many replicas must have a write", "W: cuántas réplicas deben tener una escritura"})
      .synonyms("w")
      .at_least(1)
      .may_raise();
  f("read-quorum", &Config::read_quorum,
    {"R: how many replicas must answer a read", "R: cuántas réplicas deben responder a una lectura"})
      .synonyms("r")
      .at_least(1)
      .may_raise();
  f.word("asks", &Config::asks, asks_words,
         {"which replicas get a request: all, or only a quorum chosen at random",
          "qué réplicas reciben una petición: todas, o solo un quórum elegido al azar"});
  f.word("reads-ask", &Config::reads_ask, reads_ask_words,
         {"which replicas get a read: the same choice as for writes, all, or only a quorum",
          "qué réplicas reciben una lectura: igual que en las escrituras, todas, o solo un quórum"});
  f("speculative-retry", &Config::speculative_retry,
    {"time after which a read sent to a quorum is also sent to one more replica; 0s: never",
     "tiempo tras el que una lectura enviada a un quórum se envía a una réplica más; 0s: nunca"})
      .may_lower()
      .may_become("50ms");
  f.word("stamped-by", &Config::stamped_by, stamped_by_words,
         {"the wall clock that timestamps a write; the latest timestamp wins",
          "el reloj que pone la marca de tiempo a una escritura; gana la marca más reciente"});
  f("timeout", &Config::timeout,
    {"how long to wait for a node's answer before skipping that node",
     "cuánto se espera la respuesta de un nodo antes de prescindir de él"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("read-repair", &Config::read_repair,
    {"whether a read gives the newest value to replicas that answered with an older one",
     "si una lectura da el valor más nuevo a las réplicas que respondieron con uno anterior"})
      .may_become("true");
  f("blocking-repair", &Config::blocking_repair,
    {"whether a read answers only when all replicas that it waited for have the newest value",
     "si una lectura solo responde cuando todas las réplicas a las que esperó tienen el valor más nuevo"})
      .may_become("true");
  f("hints", &Config::hints,
    {"whether a coordinator keeps a write for replicas that do not answer, and hands it over later",
     "si un coordinador guarda una escritura para las réplicas que no responden, y se la entrega después"})
      .synonyms("hinted-handoff")
      .may_become("true");
  f("max-hint-window", &Config::max_hint_window,
    {"time without an answer from a replica after which a coordinator stores no more hints for it; "
     "0s: no limit",
     "tiempo sin respuesta de una réplica tras el que un coordinador deja de guardarle escrituras; "
     "0s: sin límite"})
      .may_raise();
  f("sloppy", &Config::sloppy,
    {"whether other nodes replace unresponsive replicas and count towards the quorum",
     "si otros nodos sustituyen a las réplicas que no responden y cuentan para el quórum"})
      .may_become("false");
  f("hand-over-every", &Config::hand_over_every,
    {"time between attempts to deliver hints (writes kept for other replicas)",
     "tiempo entre intentos de entregar las escrituras guardadas para otras réplicas"})
      .at_least(std::chrono::microseconds{1})
      .may_lower();
  f("sync", &Config::sync,
    {"when a replica syncs writes to its disk", "cuándo sincroniza una réplica las escrituras con su disco"})
      .may_become("each-write");
  f("write-leg", &Config::write_leg,
    {"W: delay of a write to a replica, in addition to the network's",
     "W: retraso de una escritura hasta una réplica, además del de la red"});
  f("ack-leg", &Config::ack_leg,
    {"A: extra delay of the write's acknowledgement",
     "A: retraso adicional de la confirmación de la escritura"});
  f("read-leg", &Config::read_leg,
    {"R: extra delay of a read to a replica", "R: retraso adicional de una lectura hasta una réplica"});
  f("response-leg", &Config::response_leg,
    {"S: extra delay of the read's response", "S: retraso adicional de la respuesta a la lectura"});
}

std::vector<UserText> QuorumStore::refuse(const Config& config, const Surroundings& around) {
  std::vector<UserText> refusals;
  const std::uint32_t replicas = replicas_among(config, around.nodes);
  if (config.write_quorum > replicas)
    refusals.push_back(say(kNeverWrites, config.write_quorum, replicas, replicas));
  if (config.read_quorum > replicas)
    refusals.push_back(say(kNeverReads, config.read_quorum, replicas, replicas));
  return refusals;
}

std::vector<Mismatch> QuorumStore::mismatches(const Config& config, const Surroundings& around) {
  std::vector<Mismatch> found;
  if (config.replicas > around.nodes)
    found.push_back({say(kFewNodes, config.replicas, around.nodes, around.nodes), {}});
  if (config.sloppy && replicas_among(config, around.nodes) == around.nodes)
    found.push_back({say(kNoStandIns), {}});
  if (config.blocking_repair && !config.read_repair) found.push_back({say(kRepairsNothing), {}});
  return found;
}

void QuorumStore::badge(const QuorumStore& self, Badge& b) {
  // A few of many keys would say nothing.
  if (!self.durable.entries.empty() && self.durable.entries.size() <= Badge::kMostRows + 1) {
    b.headings({"key", "clave"}, {"value", "valor"});
    for (const auto& [key, entry] : self.durable.entries)
      b.row({.name = Value::count(key), .value = Value::count(entry.value)});
  }
  if (const auto& tally = self.last_tally_) {
    b.tally(*tally);
    if (tally->count < tally->needed)
      b.caption(
          CaptionRank::harm,
          {"[{0} {0:finds|find} no quorum:] {2} replicas of the key must answer, but {1} {1:does|do}.",
           "[{0} no {0:alcanza|alcanzan} el quórum:] deben responder {2} réplicas de la clave, y lo {1:hace|hacen} {1}."},
          {Value::count(static_cast<std::int64_t>(tally->count)),
           Value::count(static_cast<std::int64_t>(tally->needed))});
  }
  if (!self.durable.hints.empty()) b.stored({"hints", "para entregar"}, self.durable.hints.size());
  b.harm({"no quorum", "sin quórum"}, self.missed_);
  if (!self.durable.hints.empty())
    b.caption(CaptionRank::activity, {"{0} {0:keeps|keep} writes that another replica has missed.",
                                      "{0} {0:guarda|guardan} escrituras que otra réplica no ha recibido."});
}

void QuorumStore::observe(Observed<QuorumStore>& o) {
  o.number("keys", [](const QuorumStore& s) { return static_cast<std::int64_t>(s.durable.entries.size()); },
           {"keys that it stores", "claves que guarda"});
  o.number("hints", [](const QuorumStore& s) { return static_cast<std::int64_t>(s.durable.hints.size()); },
           {"writes that it keeps for other replicas", "escrituras que guarda para otras réplicas"});
  o.number("coordinates",
           [](const QuorumStore& s) { return static_cast<std::int64_t>(s.operations_.size()); },
           {"operations that wait for replicas", "operaciones que esperan a réplicas"});
  o.nodes("silent", [](const QuorumStore& s) { return s.silent_; },
          {"nodes that did not answer its last request to them",
           "nodos que no respondieron a la última petición que les envió"});
}

void QuorumStore::views(Views<QuorumStore>& v) {
  const auto time = [](std::int64_t ns) { return Value::quantity(Unit::duration, ns); };
  v.table("entries", {"its stored value for each key", "el valor que guarda de cada clave"})
      .column("key", ValueType::number, {"the key", "la clave"})
      .column("value", ValueType::number, {"its value", "su valor"})
      .column("written", ValueType::number,
              {"timestamp of the write, by the writer's wall clock",
               "marca de tiempo de la escritura, según el reloj de su autor"},
              Unit::duration)
      .column("by", ValueType::nodes,
              {"the coordinator that set the timestamp; none if a client set it",
               "el coordinador que puso la marca de tiempo; ninguno si la puso un cliente"})
      .rows([time](const QuorumStore& s, ViewRows& rows) {
        for (const auto& [key, entry] : s.durable.entries)
          rows.add(key, entry.value, time(entry.version.time), entry.version.writer);
      });
  v.table("hints",
          {"the writes that it keeps for other replicas", "las escrituras que guarda para otras réplicas"})
      .column("for", ValueType::nodes, {"the replica that did not answer", "la réplica que no respondió"})
      .column("key", ValueType::number, {"the key", "la clave"})
      .column("value", ValueType::number, {"its value", "su valor"})
      .keys(2)
      .rows([](const QuorumStore& s, ViewRows& rows) {
        for (const auto& [place, entry] : s.durable.hints) rows.add(place.first, place.second, entry.value);
      });
}

}  // namespace netsplit
