#include "sim/clusters/logs/event_text.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/word_names.hpp"
#include "sim/clusters/address.hpp"

namespace netsplit::logs {
namespace {

struct KindWords {
  std::string_view key;
  /// The gaps: 0 writers, 1 their number, 2 peers, 3 seconds, 4 the number of peers, 5 the decision.
  Text sentence;
};
/// By Kind.
constexpr KindWords kKindWords[] = {
    {"unreachable",
     {"{0} {1:marks|mark} {2} as unreachable",
      "{0} {1:marca|marcan} a {2} como {4:inalcanzable|inalcanzables}"}},
    {"exiting-unreachable",
     {"{0} no longer {1:hears|hear} {2}, which is leaving as planned",
      "{0} ya no {1:oye|oyen} a {2}, que sale según lo previsto"}},
    {"reachable", {"{0} {1:reaches|reach} {2} again", "{0} {1:vuelve|vuelven} a alcanzar a {2}"}},
    {"delayed",
     {"{0} {1:continues|continue} after {3} without sending a heartbeat",
      "{0} se {1:reanuda|reanudan} tras {3} sin enviar latidos"}},
    {"near-miss", {"{0} waited {3} for a heartbeat of {2}", "{0} {1:esperó|esperaron} {3} un latido de {2}"}},
    {"ignores-gossip",
     {"{0} {1:gets|get} gossip from the unreachable {2}",
      "{0} {1:recibe|reciben} gossip de {2}, que consta como inalcanzable"}},
    {"resolver-starts", {"{0} {1:starts|start} the resolver", "{0} {1:arranca|arrancan} el resolutor"}},
    {"resolver-waits",
     {"{0} {1:waits|wait} {3} before deciding", "{0} {1:espera|esperan} {3} antes de decidir"}},
    {"resolver-restarts",
     {"{0} {1:sees|see} a change, and {1:restarts|restart} the wait",
      "{0} {1:ve|ven} un cambio y {1:reinicia|reinician} la espera"}},
    {"resolver-rests",
     {"{0} {1:has|have} no unreachable member left", "{0} ya no {1:tiene|tienen} miembros inalcanzables"}},
    {"decision", {"{0} {1:decides|decide} {5}: {2}", "{0} {1:decide|deciden} {5}: {2}"}},
    {"instability",
     {"{0} {1:finds|find} the cluster unstable", "{0} {1:considera|consideran} inestable el clúster"}},
    {"double-decision",
     {"{0} {1:leaves|leave} out the indirectly connected nodes, still {1:finds|find} some, and {1:downs|down} all members instead",
      "{0} {1:descarta|descartan} los nodos con conexión indirecta, aún {1:encuentra|encuentran} otros, y {1:da|dan} de baja a todos los miembros"}},
    {"lease-won", {"{0} {1:gets|get} the lease", "{0} {1:obtiene|obtienen} la concesión"}},
    {"lease-lost", {"{0} {1:does|do} not get the lease", "{0} no {1:obtiene|obtienen} la concesión"}},
    {"auto-downs", {"{0} {1:auto-downs|auto-down} {2}", "{0} {1:da|dan} de baja a {2} con auto-down"}},
    {"downs", {"{0} {1:marks|mark} {2} as down", "{0} {1:da|dan} de baja a {2}"}},
    {"removes", {"{0} {1:removes|remove} {2}", "{0} {1:expulsa|expulsan} a {2}"}},
    {"removes-leaver",
     {"{0} {1:removes|remove} {2} after a planned leave",
      "{0} {1:retira|retiran} a {2} tras una salida prevista"}},
    {"stuck", {"{0} cannot act as the leader", "{0} no {1:puede|pueden} actuar como líder"}},
    {"shuts-down",
     {"{0} {1:is|are} downed, and {1:shuts|shut} down", "{0} {1:está|están} de baja y se {1:apaga|apagan}"}},
    {"starts", {"{0} {1:starts|start}", "{0} {1:arranca|arrancan}"}},
    {"founds", {"{0} {1:founds|each found} a new cluster", "{0} {1:funda|fundan} un clúster nuevo"}},
    {"welcomed", {"{0} {1:joins|join} through {2}", "{0} {1:entra|entran} a través de {2}"}},
    {"joining", {"{0} {1:lets|let} {2} join", "{0} {1:admite|admiten} a {2}"}},
    {"weakly-up", {"{0} {1:moves|move} {2} to WeaklyUp", "{0} {1:pasa|pasan} a {2} al estado WeaklyUp"}},
    {"up", {"{0} {1:moves|move} {2} to Up", "{0} {1:pasa|pasan} a {2} al estado Up"}},
    {"new-incarnation",
     {"{0} {1:hears|hear} from a restarted {2}", "{0} {1:detecta|detectan} un reinicio de {2}"}},
    {"leaving", {"{0} {1:marks|mark} {2} as leaving", "{0} {1:pasa|pasan} a {2} al estado Leaving"}},
    {"exiting", {"{0} {1:moves|move} {2} to Exiting", "{0} {1:pasa|pasan} a {2} al estado Exiting"}},
    {"exits", {"{0} {1:has|have} left the cluster", "{0} {1:ha|han} salido del clúster"}},
    {"terminates",
     {"{0} {1:begins|begin} to shut down, because the JVM is ending",
      "{0} {1:empieza|empiezan} a apagarse porque termina la JVM"}},
    {"quarantines", {"{0} {1:quarantines|quarantine} {2}", "{0} {1:pone|ponen} en cuarentena a {2}"}},
    {"quarantined",
     {"{0} {1:learns|learn} of a quarantine by {2}", "{0} {1:recibe|reciben} un aviso de cuarentena de {2}"}},
    {"link-fails", {"a connection from {0} to {2} fails", "falla una conexión de {0} con {2}"}},
    {"refused", {"a connection from {0} to {2} is refused", "se rechaza una conexión de {0} con {2}"}},
    {"reset", {"a connection from {0} to {2} is reset", "un reset corta una conexión de {0} con {2}"}},
    {"singleton-starts",
     {"{0} {1:starts|start} a singleton", "{0} {1:arranca|arrancan} una instancia única"}},
    {"singleton-stops", {"{0} {1:stops|stop} a singleton", "{0} {1:detiene|detienen} una instancia única"}},
    {"shards-wait",
     {"messages on {0} wait for the shard coordinator",
      "hay mensajes en {0} que esperan al coordinador de fragmentos"}},
    {"shard-drops", {"messages for entities are lost on {0}", "se pierden mensajes para entidades en {0}"}},
    {"shard-fails",
     {"shards on {0} fail, because they cannot read or store their entities",
      "fallan fragmentos en {0}, porque no pueden leer o guardar sus entidades"}},
    {"timeout",
     {"{0} {1:hears|hear} no tick from {2}, and {1:disconnects|disconnect}",
      "{0} no {1:recibe|reciben} ticks de {2} y se {1:desconecta|desconectan}"}},
    {"closed",
     {"{0} {1:finds|find} the connection to {2} closed",
      "{0} {1:encuentra|encuentran} cerrada la conexión con {2}"}},
    {"node-down", {"{0} {1:loses|lose} the connection to {2}", "{0} {1:pierde|pierden} la conexión con {2}"}},
    {"node-up", {"{0} {1:is|are} connected to {2}", "{0} se {1:conecta|conectan} con {2}"}},
    {"expels",
     {"{0} {1:asks|ask} {2} to disconnect, to prevent overlapping partitions",
      "{0} {1:pide|piden} a {2} la desconexión, para evitar particiones solapadas"}},
    {"disconnects",
     {"{0} {1:disconnects|disconnect} from {2}, to prevent overlapping partitions",
      "{0} se {1:desconecta|desconectan} de {2}, para evitar particiones solapadas"}},
    {"name-conflict",
     {"{0} {1:finds|find} a global name that was registered twice",
      "{0} {1:encuentra|encuentran} un nombre global registrado dos veces"}},
    {"partitioned",
     {"Mnesia on {0} meets {2} again, after both ran apart",
      "Mnesia en {0} se reencuentra con {2}, tras funcionar por separado"}},
    {"partial-partition",
     {"{0} {1:detects|detect} a partial partition", "{0} {1:detecta|detectan} una partición parcial"}},
    {"minority",
     {"{0} {1:is|are} in the minority, and {1:pauses|pause} RabbitMQ",
      "{0} {1:está|están} en minoría y {1:detiene|detienen} RabbitMQ"}},
    {"autoheal", {"{0} {1:takes|take} part in an autoheal", "{0} {1:participa|participan} en un autoheal"}},
    {"autoheal-ends", {"{0} {1:completes|complete} an autoheal", "{0} {1:completa|completan} un autoheal"}},
    {"application-down",
     {"{0} {1:sees|see} RabbitMQ stop on {2}", "{0} {1:ve|ven} que RabbitMQ se detiene en {2}"}},
    {"application-up",
     {"{0} {1:sees|see} RabbitMQ start on {2}", "{0} {1:ve|ven} que RabbitMQ arranca en {2}"}},
    {"drops",
     {"libcluster on {0} disconnects from {2}, which its discovery no longer lists",
      "libcluster en {0} se desconecta de {2}, que ya no {4:figura|figuran} en su descubrimiento"}},
    {"cannot-connect", {"{0} cannot connect to {2}", "{0} no {1:consigue|consiguen} conectar con {2}"}}};
static_assert(std::size(kKindWords) == static_cast<std::size_t>(Kind::cannot_connect) + 1);

constexpr Text kDownsItself{"{} downs itself, because another member has quarantined it",
                            "{} se da de baja, porque otro miembro lo ha puesto en cuarentena"};
constexpr Text kEveryMember{"all members", "todos los miembros"};
constexpr Text kWhileLeaving{"{}, during its planned leave", "{}, durante su salida prevista"};
constexpr Text kSomeNode{"an unnamed node", "un nodo sin identificar"},
    kNoNode{"no member", "ningún miembro"}, kToDown{"to down", "dar de baja"},
    kUnknownSpan{"some time", "un tiempo"}, kAndLast{"{} and {}", "{} y {}"}, kNextInList{"{}, {}", "{}, {}"},
    kAndMore{"{} and {} more", "{} y {} más"},
    kCannotReach{"{}; {} cannot reach {}", "{}; {} no alcanza a {}"},
    kUnreachableAre{"{}; unreachable: {}", "{}; inalcanzables: {}"};

/// kNobody has an empty name, and is last.
std::vector<std::string> sorted_names(const NodeSet& nodes, const std::vector<std::string>& names) {
  std::vector<std::string> all;
  for (const NodeId node : nodes)
    if (node != kNobody) all.push_back(names[node.index()]);
  std::ranges::sort(all);
  all.resize(nodes.size());
  return all;
}

/// Counts the names after the first `most`, unless that is only one.
UserText list_of(const std::vector<std::string>& names, std::size_t most) {
  UserText text = say(kSomeNode);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i == most && i + 1 < names.size()) return say(kAndMore, text, names.size() - i);
    UserText name = names[i].empty() ? say(kSomeNode) : UserText{names[i], names[i]};
    if (name.es.size() == 1 || reads_as_word(name.es, Language::spanish)) name.es = "«" + name.es + "»";
    text = i == 0 ? name : say(i + 1 == names.size() ? kAndLast : kNextInList, text, name);
  }
  return text;
}

}  // namespace

std::string_view kind_key(Kind kind) { return kKindWords[static_cast<std::size_t>(kind)].key; }

std::size_t grammatical_number(const NodeSet& nodes, const Sides& sides) {
  const auto side = std::ranges::find(sides, nodes, &Side::nodes);
  return side == sides.end() || side->is_plural ? nodes.size() : 1;
}

UserText nodes_text(const NodeSet& nodes, const std::vector<std::string>& names, const Sides& sides) {
  constexpr std::size_t kMostNamed = 6;
  UserText whole_sides;
  std::size_t covered = 0;
  for (const Side& side : sides)
    if (std::ranges::includes(nodes, side.nodes)) {
      whole_sides = covered == 0 ? say(side.name) : say(kAndLast, whole_sides, side.name);
      covered += side.nodes.size();
    }
  const bool is_all = sides.size() > 1 && std::ranges::all_of(sides, [&](const Side& side) {
                        return std::ranges::includes(nodes, side.nodes);
                      });
  if (covered == nodes.size() && covered > 0) return is_all ? say(kEveryMember) : whole_sides;
  if (nodes.size() == names.size() && nodes.size() > kMostNamed + 1 && !contains(nodes, kNobody))
    return say(kEveryMember);
  return list_of(sorted_names(nodes, names), kMostNamed);
}

UserText all_nodes_text(const NodeSet& nodes, const std::vector<std::string>& names) {
  constexpr std::size_t kMostListed = 100;
  std::vector<std::string> all = sorted_names(nodes, names);
  std::optional<std::string> network;
  for (std::string& name : all)
    if (const auto previous = std::exchange(network, clusters::subnet_of(name));
        network && network == previous)
      name.erase(0, network->size());
  return list_of(all, kMostListed);
}

UserText span_text(double seconds) {
  return duration_text(std::chrono::milliseconds{seconds < 10 ? 100 * std::llround(seconds * 10)
                                                              : 1000 * std::llround(seconds)});
}

UserText event_text(const Event& event, const NodeSet& writers, const std::vector<std::string>& names,
                    const Sides& sides) {
  UserText peers = nodes_text(event.peers, names, sides);
  if (event.kind == Kind::decision && event.peers.empty()) peers = say(kNoNode);
  if (event.kind != Kind::decision && writers.size() == 1 && event.peers == writers) peers.en = "itself";
  UserText text = say(kKindWords[static_cast<std::size_t>(event.kind)].sentence,
                      nodes_text(writers, names, sides), grammatical_number(writers, sides), peers,
                      event.seconds > 0 ? span_text(event.seconds) : say(kUnknownSpan),
                      grammatical_number(event.peers, sides),
                      event.decision ? kDecisionsSaid[static_cast<std::size_t>(*event.decision)] : kToDown);
  if (event.decision == Decision::down_self_quarantined_by_remote)
    return say(kDownsItself, nodes_text(event.peers, names));
  if (event.is_about_leaver()) return say(kWhileLeaving, text);
  if (event.kind != Kind::stuck || event.records.empty()) return text;
  NodeSet subjects;
  for (const auto& record : event.records) insert(subjects, record.second);
  return event.records.size() == 1 ? say(kCannotReach, text, nodes_text({event.records.front().first}, names),
                                         nodes_text(subjects, names, sides))
                                   : say(kUnreachableAre, text, nodes_text(subjects, names, sides));
}

}  // namespace netsplit::logs
