#include "sim/scenario/verbs.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/reading.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/verb_readers.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace verb_reading {

template <class V>
std::optional<Verb> read_nodes(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  if (!nodes) return {};
  return V{std::move(*nodes)};
}

template <class V>
std::optional<Verb> read_links(const StepReading& at) {
  auto pairs = at.reading.read_links(at.value);
  if (!pairs) return {};
  return V{std::move(*pairs)};
}

using K = KeyKind;

const KeyInfo kInFlight{"in-flight",
                        K::in_flight,
                        {"what happens to messages in transit; default: drop",
                         "qué pasa con los mensajes en tránsito; por defecto: drop"}};
const KeyInfo kBlocking{
    "how",
    K::blocking,
    {"drop packets silently (default), or reject them with a TCP reset. A plain REJECT rule leaves open connections waiting, like drop",
     "descarta los paquetes sin aviso (por defecto), o los rechaza con un reset de TCP. Una regla REJECT normal deja esperando las conexiones abiertas, igual que drop"}};
const KeyInfo kIdentity{
    "identity",
    K::identity,
    {"with new, the nodes return under a new name and address, as the pods of a Deployment do; default: kept",
     "con new, los nodos vuelven con otro nombre y otra dirección, como los pods de un Deployment; por defecto: kept"}};
const KeyInfo kDisk{"disk",
                    K::disk,
                    {"what happens to the durable state; default: kept",
                     "qué pasa con el estado persistente; por defecto: kept"}};
const KeyInfo kHow{
    "how",
    K::dying,
    {"what crashes: the host, silently (default), or only the process, whose connections close at once",
     "qué cae: el host, sin aviso (por defecto), o solo el proceso, cuyas conexiones se cierran al instante"}};
const KeyInfo kOn{"on", K::nodes, {"which nodes", "en qué nodos"}, true};

std::vector<KeyInfo> degrade_details() {
  std::vector<KeyInfo> details = {
      {"delay",
       K::delay,
       {"replaces the usual delay of the links", "sustituye el retardo habitual de los enlaces"},
       false,
       kDelaySynonyms},
      {"extra-delay", K::delay, {"added to the delay", "se suma al retardo"}},
      {"loss",
       K::proportion,
       {"chance of losing a message", "probabilidad de perder un mensaje"},
       false,
       kLossSynonyms},
      {"duplicate",
       K::proportion,
       {"chance of duplicating a message", "probabilidad de duplicar un mensaje"}}};
  const auto rest = link_keys();
  details.insert(details.end(), rest.begin(), rest.end());
  return details;
}

std::span<const VerbInfo> table() {
  static const VerbInfo kVerbs[] = {
      {verbs::Split::traits.word,
       {"split", "partición"},
       {"the split", "la partición"},
       {"divides nodes into sides that cannot reach each other",
        "divide los nodos en lados que no pueden comunicarse"},
       K::pairs,
       {kInFlight, kBlocking},
       "heal",
       R"({"at": "30s", "split": "a..b | c..e", "for": "60s"})",
       read_split,
       "partition, netsplit, network split, isolate, disconnect, partición, división de la red"},
      {verbs::Cut::traits.word,
       {"cut", "corte"},
       {"the cut", "el corte"},
       {"cuts single links, one way or both", "corta enlaces sueltos, en un sentido o en ambos"},
       K::links,
       {kInFlight, kBlocking},
       "heal",
       R"({"at": "30s", "cut": "a -> b", "for": "60s"})",
       read_cut,
       "partial partition, link failure, link down, block, partición parcial, fallo de enlace"},
      {verbs::Heal::traits.word,
       {"heal", "arreglo"},
       {"the repair", "el arreglo"},
       {"ends a split or a cut, or all of them", "termina un split o un cut, o todos"},
       K::fault,
       {},
       "",
       R"({"at": "90s", "heal": "all"})",
       read_heal,
       "reconnect, repair"},
      {verbs::Reset::traits.word,
       {"reset", "reset"},
       {"the reset", "el reset"},
       {"resets the open connections on these links once; the nodes can connect again at once",
        "corta una vez, con un reset, las conexiones abiertas en esos enlaces; los nodos pueden reconectarse de inmediato"},
       K::links,
       {},
       "",
       R"({"at": "30s", "reset": "a - b"})",
       read_links<verbs::Reset>,
       "connection reset, reset connections, RST, tcpkill, broken connection, conexión rota"},
      {verbs::Crash::traits.word,
       {"crash", "caída"},
       {"the crash", "la caída"},
       {"nodes stop and lose their volatile state", "los nodos se paran y pierden su estado volátil"},
       K::nodes,
       {kDisk, kHow, kIdentity},
       "restart",
       R"({"at": "30s", "crash": "any 1 of member", "for": "10s"})",
       read_crash,
       "kill, fail, stop, node failure, outage, caída, fallo de nodo"},
      {verbs::Restart::traits.word,
       {"restart", "reinicio"},
       {"the restart", "el reinicio"},
       {"crashed nodes start again", "los nodos caídos arrancan de nuevo"},
       K::nodes,
       {kDisk, kIdentity},
       "",
       R"({"at": "40s", "restart": "a"})",
       read_restart,
       "recover, reboot"},
      {verbs::Pause::traits.word,
       {"pause", "pausa"},
       {"the pause", "la pausa"},
       {"nodes freeze, and later continue without noticing the pause",
        "los nodos se congelan y después continúan sin notar la pausa"},
       K::nodes,
       {},
       "resume",
       R"({"at": "30s", "pause": "a", "for": "18s"})",
       read_nodes<verbs::Pause>,
       "freeze, hang, suspend, garbage collection, GC, GC pause, recolección de basura"},
      {verbs::Resume::traits.word,
       {"resume", "reanudación"},
       {"the end of the pause", "la reanudación"},
       {"paused nodes continue", "los nodos en pausa continúan"},
       K::nodes,
       {},
       "",
       R"({"at": "48s", "resume": "a"})",
       read_nodes<verbs::Resume>},
      {verbs::Slow::traits.word,
       {"slow", "lentitud"},
       {"the slowdown", "la lentitud"},
       {"nodes work more slowly: service times and processor time for messages grow",
        "los nodos trabajan más despacio: aumentan los tiempos de servicio y el tiempo de procesador de "
        "los mensajes"},
       K::nodes,
       {{"factor",
         K::number,
         {"how many times as long the work takes", "cuántas veces más tarda el trabajo"},
         true}},
       "the usual speed",
       R"({"at": "30s", "slow": "b", "factor": 10, "for": "20s"})",
       read_slow,
       "slowdown, grey failure, gray failure, fallo gris, lentitud"},
      {verbs::Join::traits.word,
       {"join", "entrada"},
       {"the arrival", "la entrada"},
       {"absent nodes start, with no saved state", "los nodos ausentes arrancan, sin estado guardado"},
       K::nodes,
       {},
       "leave",
       R"({"at": "30s", "join": "e", "for": "60s"})",
       read_nodes<verbs::Join>,
       "add node, scale out"},
      {verbs::Leave::traits.word,
       {"leave", "salida"},
       {"the departure", "la salida"},
       {"nodes get SIGTERM, shut down gracefully and lose their data on disk",
        "los nodos reciben SIGTERM, se apagan de forma ordenada y pierden sus datos en disco"},
       K::nodes,
       {{"grace",
         K::time,
         {"time until a process that still runs is killed; default: 30s",
          "tiempo hasta que se mata al proceso que sigue en marcha; por defecto: 30s"}},
        {"disk",
         K::disk,
         {"what happens to the durable state; default: lost",
          "qué pasa con el estado persistente; por defecto: lost"}},
        kIdentity},
       "join",
       R"({"at": "30s", "leave": "e"})",
       read_leave,
       "remove node, shutdown, decommission, SIGTERM"},
      {verbs::Move::traits.word,
       {"move", "mudanza"},
       {"the move", "la mudanza"},
       {"nodes restart with a new address", "los nodos se reinician con otra dirección"},
       K::nodes,
       {{"away",
         K::time,
         {"how long the nodes are down; default: 0s",
          "cuánto tiempo están caídos los nodos; por defecto: 0s"}}},
       "",
       R"({"at": "30s", "move": "a", "away": "5s"})",
       read_move},
      {verbs::Resize::traits.word,
       {"resize", "cambio de tamaño"},
       {"the change of size", "el cambio de tamaño"},
       {"nodes shut down and restart with another size", "los nodos se apagan y arrancan con otro tamaño"},
       K::nodes,
       {{"to",
         K::text,
         {"the new size, from the price list", "el nuevo tamaño, de la lista de precios"},
         true},
        {"away",
         K::time,
         {"how long the nodes are down; default: 0s",
          "cuánto tiempo están caídos los nodos; por defecto: 0s"}}},
       "",
       R"({"at": "30s", "resize": "a", "to": "2xlarge", "away": "20s"})",
       read_resize},
      {verbs::Churn::traits.word,
       {"churn", "vaivén"},
       {"the churn", "el vaivén"},
       {"each node crashes and restarts repeatedly; uptime and downtime follow two distributions",
        "cada nodo cae y se reinicia una y otra vez; los tiempos en marcha y caído siguen dos distribuciones"},
       K::nodes,
       {{"up", K::delay, {"how long a node is up each time", "cuánto está en marcha cada vez"}, true},
        {"down", K::delay, {"how long it is down each time", "cuánto está caído cada vez"}, true},
        kDisk},
       "a restart of its nodes",
       R"({"at": "10s", "churn": "a..c", "up": {"exponential": {"mean": "5min"}}, "down": "20s", "for": "100s"})",
       read_churn},
      {verbs::Skew::traits.word,
       {"skew", "desfase"},
       {"the change of clock", "el desfase"},
       {"clocks run at another speed, or their wall clocks jump",
        "los relojes cambian de velocidad, o sus relojes de pared saltan"},
       K::nodes,
       {{"drift", K::drift, {"the new drift", "la nueva deriva"}},
        {"step", K::offset, {"how far the wall clock jumps", "cuánto salta el reloj de pared"}}},
       "",
       R"({"at": "30s", "skew": "a", "drift": "200ppm", "step": "-2s"})",
       read_skew,
       "clock skew, clock jump"},
      {verbs::Degrade::traits.word,
       {"degrade", "deterioro"},
       {"the degradation", "el deterioro"},
       {"links become slower or lossy", "los enlaces se vuelven lentos o pierden mensajes"},
       K::links,
       degrade_details(),
       "the usual link",
       R"({"at": "30s", "degrade": "all", "loss": "5%", "for": "60s"})",
       read_degrade,
       "packet loss, latency, throttle, pérdida de paquetes, latencia"},
      {verbs::Weather::traits.word,
       {"weather", "percances"},
       {"the weather", "el mal tiempo"},
       {"links and nodes fail at random, with the rates and durations measured in a study",
        "los enlaces y los nodos fallan al azar, con la frecuencia y la duración medidas en un estudio"},
       K::weather,
       {{"on", K::links, {"which links", "qué enlaces"}, true},
        {"speed",
         K::count,
         {"speed-up factor for failure rates and repairs; default: 1",
          "factor de aceleración de los fallos y las reparaciones; por defecto: 1"}}},
       "a repair of its links and nodes",
       R"({"at": "0s", "weather": "data-centre", "on": "all", "for": "100s", "speed": 1000})",
       read_weather},
      {verbs::Hold::traits.word,
       {"hold", "retención"},
       {"the hold", "la retención"},
       {"links hold messages until a release", "los enlaces retienen los mensajes hasta que se liberan"},
       K::links,
       {},
       "release",
       R"({"at": "30s", "hold": "a -> b", "for": "5s"})",
       read_links<verbs::Hold>},
      {verbs::Release::traits.word,
       {"release", "liberación"},
       {"the release", "la liberación"},
       {"releases the messages of one hold, or of all holds",
        "libera los mensajes retenidos por un hold, o por todos"},
       K::fault,
       {},
       "",
       R"({"at": "35s", "release": "all"})",
       read_release},
      {verbs::Set::traits.word,
       {"set", "ajuste"},
       {"the change of parameters", "el ajuste"},
       {"changes a protocol's parameter during the run; `node.format` changes the nodes' message format",
        "cambia un parámetro de un protocolo durante la ejecución; `node.format` cambia el formato de "
        "mensajes de los nodos"},
       K::parameter,
       {kOn,
        {"to", K::any, {"the new value", "el nuevo valor"}, true},
        {"one-by-one",
         K::delay,
         {"changes one node at a time, at this interval",
          "cambia los nodos de uno en uno, con este intervalo"}},
        {"stop-after",
         K::count,
         {"stops the rollout after this many nodes", "detiene el despliegue tras este número de nodos"}}},
       "",
       R"({"at": "30s", "set": "heartbeat.timeout", "on": "a..b", "to": "5s"})",
       read_set,
       "configure"},
      {verbs::Do::traits.word,
       {"do", "orden"},
       {"the command", "la orden"},
       {"gives a protocol a command; the command's fields go in the same step",
        "da una orden a un protocolo; los campos de la orden van en el mismo paso"},
       K::command,
       {kOn},
       "",
       R"({"at": "20s", "do": "register-client.put", "on": "w1", "key": 7})",
       read_do,
       "command"},
      {verbs::Intrude::traits.word,
       {"intrude", "intrusión"},
       {"the intruder", "la intrusión"},
       {"a node overhears, replays, alters or forges messages",
        "un nodo escucha, repite, altera o falsifica mensajes"},
       K::intrusion,
       {{"by", K::node, {"the intruding node", "el nodo intruso"}, true},
        {"on",
         K::links,
         {"the links that it listens on, or whose sender it impersonates",
          "los enlaces en los que escucha, o a cuyo emisor suplanta"},
         true},
        {"chance",
         K::proportion,
         {"chance that the intruder acts on a message; default: 100%",
          "probabilidad de que el intruso actúe sobre un mensaje; por defecto: 100%"}},
        {"lag",
         K::delay,
         {"replay, forge: delay after the original message; default: 0s",
          "replay, forge: retardo tras el mensaje original; por defecto: 0s"}},
        {"message", K::text, {"only messages of that name", "solo mensajes con ese nombre"}},
        {"field",
         K::text,
         {"alter, forge: the field to change; default: random",
          "alter, forge: el campo que se cambia; por defecto: al azar"}},
        {"to",
         K::any,
         {"the new value of that field; default: random",
          "el nuevo valor de ese campo; por defecto: al azar"}}},
       "the removal of the intruder",
       R"({"at": "30s", "intrude": "replay", "by": "c", "on": "a -> b", "lag": "5s", "for": "60s"})",
       read_intrude},
  };
  static_assert(std::size(kVerbs) == std::variant_size_v<Verb>, "each verb needs a row in this table");
  return kVerbs;
}

}  // namespace verb_reading

std::span<const VerbInfo> verb_infos() { return verb_reading::table(); }

const VerbInfo* find_verb(std::string_view word) {
  for (const VerbInfo& verb : verb_infos()) {
    if (verb.word == word) return &verb;
  }
  return nullptr;
}

std::vector<KeyInfo> keys_of_step(const VerbInfo& verb) {
  std::vector<KeyInfo> keys;
  for (const KeyInfo& key : keys_of("step")) {
    const bool replaced = std::any_of(verb.details.begin(), verb.details.end(),
                                      [&](const KeyInfo& d) { return d.word == key.word; });
    // Without an undo `for` stays a known word: its error says more than "unknown".
    if (!replaced) keys.push_back(key);
  }
  keys.push_back(KeyInfo{verb.word, verb.argument, verb.help, true});
  keys.insert(keys.end(), verb.details.begin(), verb.details.end());
  return keys;
}

}  // namespace netsplit
