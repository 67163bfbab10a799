#include "sim/run/changed_results.hpp"

#include <algorithm>

#include "sim/base/comma_list.hpp"
#include "sim/run/version.hpp"

namespace netsplit {
namespace {

bool sets_parameter(const StackEntry& entry, std::string_view parameter) {
  return std::ranges::any_of(entry.parameters, [&](const auto& value) {
    return entry.protocol->parameters[value.first].name == parameter;
  });
}

/// With a parameter: whether a layer of the protocol sets it.
bool has_layer(const Scenario& scenario, std::string_view protocol, std::string_view parameter = {}) {
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (entry.protocol->name == protocol && (parameter.empty() || sets_parameter(entry, parameter)))
        return true;
  return false;
}

/// Adds "protocol.parameter=value" for the layers that leave the parameter at its default.
void add_where_unset(std::string_view set, const Scenario& scenario, std::vector<std::string>& sets) {
  const std::size_t dot = set.find('.');
  const std::string_view protocol = set.substr(0, dot),
                         parameter = set.substr(dot + 1, set.find('=') - dot - 1);
  const bool needs_group = has_layer(scenario, protocol, parameter);
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) {
      if (entry.protocol->name != protocol || sets_parameter(entry, parameter)) continue;
      std::string own = (needs_group ? group.name + "/" : "") + entry.name + std::string(set.substr(dot));
      if (std::ranges::count(sets, own) == 0) sets.push_back(std::move(own));
    }
}

template <class... Verbs>
std::ptrdiff_t steps_with(const Scenario& scenario) {
  return std::ranges::count_if(
      scenario.timeline, [](const Step& step) { return (std::holds_alternative<Verbs>(step.verb) || ...); });
}

/// Whether a `set` step may have restarted a timer that now goes on.
bool restarted_timers(const Scenario& scenario) {
  // These have no periodic timer that a step could restart.
  constexpr std::string_view kUnaffected[] = {
      "actor",       "actor-system", "bank-client",     "beam",   "buyer",   "orchestrator", "order-client",
      "orders",      "phi-accrual",  "register-client", "server", "service", "shop",         "singleton",
      "split-brain", "swim",         "visits"};
  for (const Step& step : scenario.timeline)
    if (const auto* set = std::get_if<verbs::Set>(&step.verb); set != nullptr && !set->format)
      for (const Group& group : scenario.groups)
        for (const StackEntry& entry : group.stack)
          if (const auto& parameters = entry.protocol->parameters;
              entry.name == set->layer && set->field < parameters.size() &&
              parameters[set->field].restarted_timer.empty() &&
              std::ranges::count(kUnaffected, entry.protocol->name) == 0 &&
              (entry.protocol->name != "actor-client" || has_layer(scenario, "actor-client", "delivery")))
            return true;
  return false;
}

constexpr ChangedResult kChangedResults[] = {
    {Release::of_052c42f,
     [](const Scenario& s) { return has_layer(s, "split-brain"); },
     {"A removed node decides only once, and a primary that shuts down loses no write that another node has.",
      "Un nodo expulsado decide una sola vez, y un primario que se apaga no pierde las escrituras que tiene otro nodo."}},
    {Release::of_052c42f,
     [](const Scenario& s) { return has_layer(s, "load"); },
     {"A request that is answered with an error counts as failed.",
      "Una petición que recibe un error cuenta como fallida."}},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "sharding"); },
     {"sharding stores the coordinator's data as Pekko does: on the oldest members first, with at most 5 keys in a message.",
      "sharding guarda los datos del coordinador como Pekko: primero en los miembros más antiguos, con un máximo de 5 claves por mensaje."},
     "sharding.prefer-oldest=false, sharding.max-delta-elements=500"},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "sharding", "remember-entities"); },
     {"Remembered entities start again after all nodes have restarted.",
      "Las entidades recordadas vuelven a arrancar tras reiniciarse todos los nodos."},
     "sharding.durable=false"},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "sharding", "active-entity-limit"); },
     {"With active-entity-limit, idle entities are not stopped.",
      "Con active-entity-limit no se detienen las entidades inactivas."},
     "sharding.idle-timeout=120001ms"},
    {Release::of_527c6886,
     [](const Scenario& s) {
       return has_layer(s, "sharding", "role") || (has_layer(s, "sharding") && has_layer(s, "journal"));
     },
     {"Only nodes that can run the coordinator have its table. With a journal, the shards of a stopped region move at once.",
      "Solo los nodos que pueden ejecutar el coordinador tienen su tabla. Con un diario, los fragmentos de una región detenida se trasladan de inmediato."}},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "replicated-data", "durable"); },
     {"Durable replicated data keeps its pruning markers for 10 days.",
      "Los datos replicados persistentes conservan 10 días sus marcas de poda."},
     "replicated-data.pruning-marker-time-to-live=6h"},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "primary-replica", "replication"); },
     {"A semi-synchronous replica reconnects after 60 s.",
      "Una réplica semisíncrona se reconecta a los 60 s."},
     "primary-replica.retry=5s"},
    {Release::of_527c6886,
     [](const Scenario& s) { return has_layer(s, "actor"); },
     {"At most 1000 messages wait for a restarting actor.",
      "A un actor que se reinicia lo esperan como mucho 1000 mensajes."}},
    {Release::of_527c6886,
     [](const Scenario& s) {
       return steps_with<verbs::Crash, verbs::Pause, verbs::Leave, verbs::Churn, verbs::Move>(s) > 1;
     },
     {"A node with overlapping faults returns when the last of them has ended.",
      "Un nodo con fallos solapados vuelve cuando termina el último."}},
    {Release::of_527c6886,
     [](const Scenario& s) { return steps_with<verbs::Move>(s) > 0; },
     {"A node that has moved gets answers on the connections that it opens.",
      "Un nodo que ha cambiado de dirección recibe respuesta en las conexiones que abre."}},
    {Release::of_c2ec83e1,
     restarted_timers,
     {"A set step restarts only the timers that its parameter affects, and heartbeat keeps counting a silence.",
      "Un paso set solo reinicia los temporizadores a los que afecta su parámetro, y heartbeat sigue contando el silencio."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "membership"); },
     {"A member that removes a downed node tells it of its quarantine, as in Pekko.",
      "Un miembro que elimina a un nodo dado de baja le comunica su cuarentena, como en Pekko."},
     "membership.quarantine-notice=false"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "register") && has_layer(s, "split-brain"); },
     {"A new primary of register waits for down-removal-margin.",
      "El nuevo primario de register espera a que pase down-removal-margin."},
     "register.wait-for-margin=false"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "load-balancer"); },
     {"A balancer reaches its targets over TCP connections.",
      "Un balanceador llega a sus destinos por conexiones TCP."},
     "load-balancer.transport=datagrams"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "load-balancer", "outlier-detection"); },
     {"Outlier detection never exceeds max-ejection-percent, as in Envoy 1.28.",
      "La detección de destinos anómalos nunca supera max-ejection-percent, como en Envoy 1.28."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "service"); },
     {"Calls and queries use TCP connections, and the pool follows HikariCP.",
      "Las llamadas y las consultas usan conexiones TCP, y el pool sigue a HikariCP."},
     "service.transport=datagrams"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "service"); },
     {"The queue of a service has 8092 places, as in Tomcat.",
      "La cola de un servicio tiene 8092 plazas, como en Tomcat."},
     "service.queue=100"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "service"); },
     {"The breaker of a service counts refusals.", "El circuit breaker de un servicio cuenta los rechazos."},
     "service.breaker-counts-overload=false"},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "pod"); },
     {"A pod probes its container from the start, also while it hangs, and restarts it with a back-off.",
      "Un pod comprueba su contenedor desde que arranca, también si se cuelga, y lo reinicia con esperas crecientes."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "beam"); },
     {"Connections of beam retransmit at the times of Linux.",
      "Las conexiones de beam retransmiten con los tiempos de Linux."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "beam", "fragments"); },
     {"Without fragments, a big message suspends no other sender.",
      "Sin fragmentos, un mensaje grande no suspende a los demás emisores."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return steps_with<verbs::Leave>(s) > 0; },
     {"The step leave is a graceful shutdown.", "El paso leave es un apagado ordenado."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) {
       return has_layer(s, "sharding") &&
              (steps_with<verbs::Do>(s) > 0 || has_layer(s, "membership", "min-nr-of-members"));
     },
     {"A leaving coordinator waits for its own region, and sharding uses the min-nr-of-members of membership.",
      "Un coordinador que se va espera a su propia región, y sharding usa el min-nr-of-members de membership."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) { return has_layer(s, "orchestrator"); },
     {"An orchestrator that fences acts as soon as its patience ends, and renews the lease at each answer.",
      "Un orquestador con fences actúa en cuanto se agota su paciencia, y renueva la concesión con cada respuesta."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) {
       return has_layer(s, "quorum-store", "asks") || has_layer(s, "quorum-store", "reads-ask");
     },
     {"Reads of quorum-store avoid silent replicas.",
      "Las lecturas de quorum-store evitan las réplicas que no responden."}},
    {Release::of_c2ec83e1,
     [](const Scenario& s) {
       return has_layer(s, "quorum-store", "sync") || has_layer(s, "journal-store", "sync");
     },
     {"Unsynced writes survive the crash of a process.",
      "Las escrituras sin sincronizar sobreviven a la caída de un proceso."}},
    {Release::of_133b4e77,
     [](const Scenario& s) {
       return has_layer(s, "membership") && !has_layer(s, "membership", "lane") &&
              !has_layer(s, "membership", "transport");
     },
     {"Members talk over TCP, as in Pekko. After a cut, a connection waits for its next retransmission.",
      "Los miembros se comunican por TCP, como en Pekko. Tras un corte, cada conexión espera a su siguiente retransmisión."},
     "membership.transport=datagrams"},
    {Release::of_133b4e77,
     [](const Scenario& s) { return has_layer(s, "pod"); },
     {"Probes follow the ticker of their pod. A container that fails its liveness probe stays ready until it ends.",
      "Las comprobaciones siguen el ritmo de su pod. Un contenedor que no supera su liveness-probe sigue listo hasta que termina."}},
    {Release::of_133b4e77,
     [](const Scenario& s) { return has_layer(s, "deployment"); },
     {"An old ReplicaSet replaces its lost pods, and a toleration counts from the taint of the host.",
      "Un ReplicaSet antiguo repone los pods que pierde, y la tolerancia cuenta desde que se marca la máquina."}},
    {Release::of_133b4e77,
     [](const Scenario& s) { return has_layer(s, "beam", "discovery"); },
     {"The discovery of beam keeps and drops peers as libcluster does, and DNS works without the API server.",
      "El descubrimiento de beam conserva y descarta nodos como libcluster, y el DNS funciona sin el servidor de la API."}},
    {Release::of_133b4e77,
     [](const Scenario& s) { return has_layer(s, "raft"); },
     {"A Raft server counts no time during a pause, and a refused candidate follows at once, as in etcd.",
      "Un servidor de Raft no cuenta el tiempo de una pausa, y un candidato rechazado pasa enseguida a seguidor, como en etcd."}},
    {Release::of_133b4e77,
     [](const Scenario& s) { return has_layer(s, "raft"); },
     {"A Raft server skips most of its first election timeout, as in etcd.",
      "Un servidor de Raft se salta casi todo su primer plazo de elección, como en etcd."},
     "raft.initial-election-tick-advance=false"},
    {Release::of_b9dd29e9,
     [](const Scenario& s) {
       return has_layer(s, "patroni", "ttl") || has_layer(s, "patroni", "loop-wait") ||
              has_layer(s, "patroni", "retry-timeout");
     },
     {"Patroni corrects timers that break its rule, as since version 3.2.",
      "Patroni corrige los plazos que incumplen su regla, como desde la versión 3.2."},
     "patroni.adjusts-timers=false"},
    {Release::of_b9dd29e9,
     [](const Scenario& s) {
       return has_layer(s, "patroni") && steps_with<verbs::Crash, verbs::Do, verbs::Leave>(s) > 0;
     },
     {"An agent of Patroni that has given up its key can race again at once.",
      "Un agente de Patroni que ha cedido su clave puede volver a competir de inmediato."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) {
       return (has_layer(s, "patroni") || has_layer(s, "repmgr")) &&
              steps_with<verbs::Crash, verbs::Leave, verbs::Churn>(s) > 0;
     },
     {"A managed PostgreSQL server that has lost its disk does not start as a primary.",
      "Un servidor de PostgreSQL con gestor que ha perdido su disco no arranca como primario."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "membership"); },
     {"The layers above a downed member stop before it exits.",
      "Las capas superiores de un miembro dado de baja se detienen antes de que termine."},
     "membership.stops-layers-first=false"},
    {Release::of_b9dd29e9,
     [](const Scenario& s) {
       return has_layer(s, "singleton") && (has_layer(s, "pod") || steps_with<verbs::Leave>(s) > 0);
     },
     {"After SIGTERM, a singleton no longer counts its own node.",
      "Tras SIGTERM, la instancia única ya no cuenta con su propio nodo."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) {
       return has_layer(s, "membership", "shutdown-after-unsuccessful-join-seed-nodes");
     },
     {"A node that gives up joining makes a mark.", "Un nodo que renuncia a entrar deja una marca."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "sharding"); },
     {"A region forgets a home on a removed member, and ignores quarantined nodes. The removal margin begins after the coordinator's write.",
      "Una región olvida las ubicaciones en miembros eliminados e ignora a los nodos en cuarentena. El margen de eliminación empieza tras la escritura del coordinador."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "sharding"); },
     {"A shard takes 250 ms to stop in a hand-off.",
      "Un fragmento tarda 250 ms en detenerse en un traspaso."},
     "sharding.stopping=0s"},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "visits"); },
     {"visits records its requests.", "visits registra sus peticiones."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "bank"); },
     {"Money in transit no longer counts as lost.", "El dinero en tránsito ya no cuenta como perdido."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "register") && steps_with<verbs::Move>(s) > 0; },
     {"A node of register that has moved outlives the removal of its previous instance.",
      "Un nodo de register que ha cambiado de dirección sobrevive a la eliminación de su instancia anterior."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "mnesia"); },
     {"A starting Mnesia node waits for all nodes that run with its peers.",
      "Un nodo de Mnesia que arranca espera a todos los nodos que funcionan con sus pares."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "swim", "reconnect"); },
     {"A SWIM member answers an outdated accusation with its present state.",
      "Un miembro de SWIM responde a una acusación antigua con su estado actual."}},
    {Release::of_b9dd29e9,
     [](const Scenario& s) { return has_layer(s, "status-news"); },
     {"After a restart, status-news repeats the reports that others have missed.",
      "Tras un reinicio, status-news repite las noticias que no llegaron a los demás."}},
    {Release::of_9273ea93,
     [](const Scenario& s) { return has_layer(s, "membership"); },
     {"A member that shuts down quarantines the other downed members.",
      "El miembro que se apaga pone en cuarentena a los demás miembros dados de baja."},
     "membership.quarantines-at-shutdown=false"},
    {Release::of_9273ea93,
     [](const Scenario& s) { return has_layer(s, "raft"); },
     {"A Raft server restarts its election timer at each newer term.",
      "Un servidor de Raft reinicia su plazo de elección con cada mandato nuevo."},
     "raft.term-restarts-timer=false"},
    {Release::of_9273ea93,
     [](const Scenario& s) { return has_layer(s, "deployment"); },
     {"A deployment and each of its hosts have their own phase.",
      "Un deployment y cada una de sus máquinas tienen su propia fase."},
     "pod.status-phase=lock-step, deployment.monitor-phase=lock-step"},
    {Release::of_9273ea93,
     [](const Scenario& s) { return has_layer(s, "deployment"); },
     {"A deployment limits evictions for each zone.", "Un deployment limita los desalojos en cada zona."},
     "deployment.evicts-by-zone=false"},
    {Release::of_9273ea93,
     [](const Scenario& s) { return has_layer(s, "deployment"); },
     {"A deployment scales in one step, and counts a ready pod as progress of a rollout.",
      "Un deployment cambia de escala en un solo paso, y cuenta un pod listo como avance de un despliegue."},
     "deployment.scales-in-one-step=false, deployment.ready-is-progress=false"},
};

}  // namespace

Release release_of(std::string_view version, std::string_view commit) {
  if (version == "0.4.0") return Release::of_9273ea93;
  if (version == "0.3.0") return Release::of_b9dd29e9;
  if (version == "0.2.0") return Release::of_133b4e77;
  if (version != "0.1.0") return Release::current;
  if (commit.starts_with("c2ec83e1")) return Release::of_c2ec83e1;
  return commit.starts_with("527c6886") ? Release::of_527c6886 : Release::of_052c42f;
}

std::string release_name(Release release) {
  switch (release) {
    case Release::of_052c42f: return build_name("0.1.0", "052c42f0");
    case Release::of_527c6886: return build_name("0.1.0", "527c6886");
    case Release::of_c2ec83e1: return build_name("0.1.0", "c2ec83e1");
    case Release::of_133b4e77: return build_name("0.2.0", "133b4e77");
    case Release::of_b9dd29e9: return build_name("0.3.0", "b9dd29e9");
    case Release::of_9273ea93: return build_name("0.4.0", "9273ea93");
    case Release::current: break;
  }
  return build_name(version(), commit());
}

bool may_share_results(std::string_view one, std::string_view other) {
  const auto is_known = [](std::string_view number) {
    return release_of(number, {}) != Release::current || number == version();
  };
  return one == other || (is_known(one) && is_known(other));
}

std::vector<ChangedResult> changes_since(Release release, const Scenario& scenario) {
  std::vector<ChangedResult> changes;
  for (const ChangedResult& change : kChangedResults)
    if (release <= change.until && change.may_affect(scenario)) changes.push_back(change);
  return changes;
}

std::vector<std::string> undoing_settings(const std::vector<ChangedResult>& changes,
                                          const Scenario& scenario) {
  std::vector<std::string> sets;
  for (const ChangedResult& change : changes)
    for (const std::string_view set : split_at_commas(change.undo)) add_where_unset(set, scenario, sets);
  return sets;
}

std::vector<ChangedResult> proven_changes(std::vector<ChangedResult> changes, const Scenario& scenario,
                                          const SettingsTest& restores) {
  std::erase_if(changes,
                [&](const ChangedResult& change) { return undoing_settings({change}, scenario).empty(); });
  if (changes.empty() || !restores(undoing_settings(changes, scenario))) return {};
  for (auto i = std::ssize(changes); i-- > 0 && changes.size() > 1;) {
    std::vector<ChangedResult> fewer = changes;
    fewer.erase(fewer.begin() + i);
    if (restores(undoing_settings(fewer, scenario))) changes = fewer;
  }
  return changes;
}

}  // namespace netsplit
