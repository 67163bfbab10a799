// What an Erlang node declares to scenarios and pictures: parameters, fields, its table and its badge.

#include <algorithm>

#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {

static_assert(Protocol<Beam>);

void Beam::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kAutoConnects[] = {"always", "once", "never"};
  f("net-ticktime", &Config::net_ticktime,
    {"silence after which a connection is lost", "silencio tras el que se da por perdida una conexión"})
      .synonyms("tick-time")
      .at_least(std::chrono::milliseconds{1})
      .compared("15s,30s,60s")
      .tunable()
      .reviewed();
  f("net-tickintensity", &Config::net_tickintensity,
    {"number of ticks per `net-ticktime`", "número de tics por cada `net-ticktime`"})
      .at_least(4)
      .at_most(1000);
  f("net-setuptime", &Config::net_setuptime,
    {"time limit for each step of opening a connection",
     "plazo para cada paso de la apertura de una conexión"})
      .at_least(std::chrono::milliseconds{1})
      .may_raise();
  f("prevent-overlapping-partitions", &Config::prevent_overlapping_partitions,
    {"disconnects from a node that another node has lost",
     "se desconecta de un nodo que otro nodo ha perdido"})
      .may_become("true");
  f("connect-all", &Config::connect_all,
    {"connects to all nodes of a new neighbour, and shares global names",
     "se conecta con todos los nodos de un vecino nuevo y comparte los nombres globales"});
  f("hidden", &Config::hidden,
    {"is not in `nodes` of other nodes, and joins no mesh, like a C node",
     "no figura en `nodes` de los demás ni entra en ninguna malla, como un nodo C"});
  f.word("dist-auto-connect", &Config::dist_auto_connect, kAutoConnects,
         {"whether a signal opens a connection: always, only until the first loss, or never",
          "si una señal abre una conexión: siempre, solo hasta la primera pérdida o nunca"})
      .may_become("always")
      .reviewed();
  f("sync-nodes-optional", &Config::sync_nodes_optional,
    {"nodes to which it connects when it starts", "nodos con los que se conecta al arrancar"})
      .synonyms("peers, nodes, connect, connect-to")
      .filters_peers();
  f("cookie", &Config::cookie,
    {"two nodes connect only if their cookies are equal",
     "dos nodos solo se conectan si sus cookies son iguales"});
  f("name", &Config::name,
    {"its short name on its host. Default: its name in the scenario",
     "su nombre corto en su máquina. Por defecto, su nombre en el escenario"});
  f("zdbbl", &Config::zdbbl,
    {"size of a connection's queue at which senders are suspended; +zdbbl 1024 is \"1024KiB\"",
     "tamaño de la cola de una conexión con el que se suspende a los emisores; +zdbbl 1024 es \"1024KiB\""})
      .at_least(1024)
      .may_raise();
  f("fragments", &Config::fragments,
    {"sends large messages in pieces of 64 KiB, as since OTP 22",
     "envía los mensajes grandes en trozos de 64 KiB, como desde OTP 22"})
      .may_become("true");
  static constexpr std::string_view kMethods[] = {"none", "epmd", "kubernetes", "kubernetes-pods", "dns"};
  f.word("discovery", &Config::discovery, kMethods,
         {"the strategy of libcluster that finds its peers",
          "la estrategia de libcluster con la que encuentra a los demás nodos"})
      .synonyms("libcluster");
  f("polling-interval", &Config::polling_interval,
    {"time from the end of one poll of the discovery to the next",
     "tiempo desde que termina un sondeo del descubrimiento hasta el siguiente"})
      .at_least(std::chrono::milliseconds{1})
      .may_lower();
}

void Beam::observe(Observed<Beam>& o) {
  o.flag("in-cluster", [](const Beam& b) { return !b.distribution_.visible().empty(); },
         {"is connected to another node", "está conectado con otro nodo"})
      .spanish("en clúster");
  o.nodes("nodes", [](const Beam& b) -> const NodeSet& { return b.distribution_.visible(); },
          {"connected nodes that are not hidden, as nodes() returns them",
           "nodos conectados que no están ocultos, como los devuelve nodes()"});
  o.nodes(
      "connected", [](const Beam& b) -> const NodeSet& { return b.distribution_.connected(); },
      {"all connected nodes, as nodes(connected) returns them",
       "todos los nodos conectados, como los devuelve nodes(connected)"},
      Belief::connected);
  o.nodes(
      "lost", [](const Beam& b) -> const NodeSet& { return b.distribution_.lost(); },
      {"nodes that were connected and are not now", "nodos que estuvieron conectados y ya no lo están"},
      Belief::disconnected);
  o.nodes("pending", [](const Beam& b) { return b.distribution_.pending(); },
          {"nodes to which a connection is being opened", "nodos con los que se está abriendo una conexión"});
  o.number("connections", [](const Beam& b) { return b.distribution_.connected().size(); },
           {"its open connections", "sus conexiones abiertas"});
  o.word("down-reason", [](const Beam& b) { return kDownReasons[static_cast<std::size_t>(b.down_reason_)]; },
         kDownReasons, {"the reason of its last nodedown", "el motivo de su último nodedown"});
  o.number("received", [](const Beam& b) { return b.processes_.received(); },
           {"messages that reached one of its processes", "mensajes que llegaron a uno de sus procesos"});
  o.number("discarded", [](const Beam& b) { return b.processes_.discarded(); },
           {"messages for which it found no process", "mensajes para los que no encontró ningún proceso"});
  o.number("processes", [](const Beam& b) { return b.processes_.count(); },
           {"its processes, including `main`", "sus procesos, incluido `main`"});
  o.number(
      "suspended", [](const Beam& b) { return b.distribution_.suspended(); },
      {"its processes that wait for a busy connection", "sus procesos que esperan a una conexión ocupada"});
  o.number("registered-names", [](const Beam& b) { return b.global_.names().size(); },
           {"global names in its table", "nombres globales de su tabla"});
  o.number("own-names",
           [](const Beam& b) {
             const auto& names = b.global_.names();
             return std::count_if(names.begin(), names.end(),
                                  [&](const auto& entry) { return entry.second.pid.node == b.self_; });
           },
           {"global names of its own processes", "nombres globales de sus propios procesos"});
}

void Beam::views(Views<Beam>& v) {
  v.table("global-names", {"the global names in its table", "los nombres globales de su tabla"})
      .column("name", ValueType::word, {"the global name", "el nombre global"})
      .column("node", ValueType::nodes, {"the node of its process", "el nodo de su proceso"})
      .rows([](const Beam& b, ViewRows& rows) {
        for (const auto& [label, entry] : b.global_.names()) rows.add(label, entry.pid.node);
      });
}

void Beam::badge(const Beam& self, Badge& b) {
  const Distribution& distribution = self.distribution_;
  const bool shows_name = distribution.suspended() == 0 && self.global_.names().size() == 1;
  // A short badge keeps the first value.
  if (shows_name)
    b.value({"name on", "nombre en"}, Value::set({self.global_.names().begin()->second.pid.node}));
  b.value({"nodes", "nodos"}, distribution.visible().size());
  if (distribution.suspended() > 0) b.harm({"suspended", "suspendidos"}, distribution.suspended());
  else if (!shows_name && self.processes_.discarded() > 0)
    b.harm({"discarded", "descartados"}, self.processes_.discarded());
  else if (!shows_name) b.count({"received", "recibidos"}, self.processes_.received());
  b.bar({"silent ticks", "ticks sin señal"}, distribution.longest_silence(), self.intensity_);
  self.processes_.show(b);
  std::vector<BadgeResident> own;
  for (const auto& [label, registration] : self.global_.names())
    if (registration.pid.node == b.self()) own.push_back({label.text()});
  if (!own.empty())
    b.residents({"global name|global names", "el nombre global|los nombres globales"}, std::move(own));
}

}  // namespace netsplit::erlang

namespace netsplit::protocols {
ProtocolInfo beam() { return describe<erlang::Beam>(); }
}  // namespace netsplit::protocols
