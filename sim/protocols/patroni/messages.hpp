#pragma once
// The calls between Patroni's agents, and their marks.

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::patroni {

struct AskPosition {
  static constexpr std::string_view name = "ask-position";
  static constexpr std::string_view spanish = "una consulta de la posición|consultas de la posición";
};
struct Position {
  static constexpr std::string_view name = "position";
  static constexpr std::string_view spanish = "una posición|posiciones";
  static constexpr std::string_view answers = "ask-position";
  bool is_primary = false, can_be_promoted = false;
  /// 0 if the server cannot be promoted.
  std::uint64_t writes = 0;
};
struct Failsafe {
  static constexpr std::string_view name = "failsafe";
  static constexpr std::string_view spanish = "una llamada de failsafe|llamadas de failsafe";
};
struct FailsafeAnswer {
  static constexpr std::string_view name = "failsafe-answer";
  static constexpr std::string_view spanish = "una respuesta de failsafe|respuestas de failsafe";
  static constexpr std::string_view answers = "failsafe";
  enum class Verdict : std::uint8_t { rejected, accepted, denied };
  Verdict verdict = Verdict::rejected;
};

struct Port {
  static constexpr std::string_view name = "patroni";
  using Messages = List<AskPosition, Position, Failsafe, FailsafeAnswer>;
};

struct HasNewName {
  static constexpr std::string_view name = "new-name";
  static constexpr std::string_view spanish = "nombre nuevo";
  static constexpr Text says{"{node} is a new member of the cluster",
                             "{node} es un miembro nuevo del clúster"};
  static constexpr Text because{"it has returned under a new name", "ha vuelto con otro nombre"};
};

struct Races {
  static constexpr std::string_view name = "race";
  static constexpr std::string_view spanish = "compite";
  static constexpr Text says{"{node} finds the leader key free", "{node} encuentra libre la clave de líder"};
};

/// admin::Abstains, with this manager's settings.
struct Abstains {
  static constexpr std::string_view name = admin::Abstains::name, spanish = admin::Abstains::spanish;
  static constexpr std::string_view withholds = admin::Abstains::withholds;
  static constexpr std::string_view settings = "maximum-lag-on-failover";
  static constexpr Text says = admin::Abstains::says;
  NodeId server = kNobody, rival = kNobody;
  static void fields(Fields<Abstains>& f) {
    f("server", &Abstains::server, {"the manager's own server", "el servidor del propio gestor"});
    f("rival", &Abstains::rival,
      {"the better candidate, if that is the reason", "el candidato mejor, si ese es el motivo"});
  }
};

struct Acquires {
  static constexpr std::string_view name = "takes-key";
  static constexpr std::string_view spanish = "toma la clave";
  static constexpr std::string_view withholds = "others.has-key";
  static constexpr Text says{"{node} takes the leader key", "{node} toma la clave de líder"};
};

struct Releases {
  static constexpr std::string_view name = "releases-key";
  static constexpr std::string_view spanish = "cede la clave";
  static constexpr Text says{"{node} gives up the leader key", "{node} renuncia a la clave de líder"};
};

struct LosesStore {
  static constexpr std::string_view name = "store-lost";
  static constexpr std::string_view spanish = "sin almacén";
  static constexpr std::string_view withholds = "server.primary, node.has-key";
  static constexpr std::string_view settings = "failsafe-mode, retry-timeout";
  static constexpr Text says{"{node} cannot renew the lease", "{node} no puede renovar su concesión"};
  static constexpr Text because{"the store has not answered within retry-timeout",
                                "el almacén no ha respondido dentro de retry-timeout"};
  NodeId server = kNobody;
  static void fields(Fields<LosesStore>& f) {
    f("server", &LosesStore::server, {"its server", "su servidor"});
  }
};

struct FindsStore {
  static constexpr std::string_view name = "store-found";
  static constexpr std::string_view spanish = "con almacén";
  static constexpr std::string_view ends = "store-lost";
  static constexpr Text says{"{node} reaches the store again", "{node} vuelve a alcanzar el almacén"};
};

/// Marked once each time that the leader finds its server stopped.
struct KeepsKey {
  static constexpr std::string_view name = "keeps-key";
  static constexpr std::string_view spanish = "conserva la clave";
  static constexpr std::string_view withholds = "primary, peers.has-key";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "primary-start-timeout";
  static constexpr Text says{"{node} keeps the leader key while {server} starts",
                             "{node} conserva la clave de líder mientras arranca {server}"};
  static constexpr Text because{"primary-start-timeout has not passed",
                                "no ha vencido primary-start-timeout"};
  NodeId server;
  static void fields(Fields<KeepsKey>& f) { f("server", &KeepsKey::server, {"its server", "su servidor"}); }
};

/// Marked once each time that the key is free while a call of the failsafe mode counts.
struct YieldsToFailsafe {
  static constexpr std::string_view name = "yields-to-failsafe";
  static constexpr std::string_view spanish = "cede al failsafe";
  static constexpr std::string_view withholds = "server.primary, node.has-key";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not compete for the free leader key",
                             "{node} no compite por la clave de líder, que está libre"};
  static constexpr Text because{"a primary in failsafe mode has called {nodes:it|them} within ttl",
                                "un primario en modo failsafe {nodes:lo|los} ha llamado hace menos de ttl"};
  NodeId server = kNobody;
  static void fields(Fields<YieldsToFailsafe>& f) {
    f("server", &YieldsToFailsafe::server, {"its server", "su servidor"});
  }
};

struct Demotes {
  static constexpr std::string_view name = "stops-primary";
  static constexpr std::string_view spanish = "para al primario";
  static constexpr std::string_view settings = "failsafe-mode";
  static constexpr Text says{"{node} stops its primary {server}", "{node} para su primario {server}"};
  NodeId server;
  static void fields(Fields<Demotes>& f) { f("server", &Demotes::server, {"its server", "su servidor"}); }
};

struct StaysInFailsafe {
  static constexpr std::string_view name = "failsafe";
  static constexpr std::string_view spanish = "failsafe";
  static constexpr Text says{"{node} keeps its primary without the store",
                             "{node} mantiene su primario sin el almacén"};
  static constexpr Text because{"all other agents have answered", "han respondido todos los demás agentes"};
};

struct NamesReplicas {
  static constexpr std::string_view name = "synchronous";
  static constexpr std::string_view spanish = "síncrona";
  static constexpr Text says{"{node} makes {replicas} synchronous", "{node} pasa {replicas} a modo síncrono"};
  NodeSet replicas;
  static void fields(Fields<NamesReplicas>& f) {
    f("replicas", &NamesReplicas::replicas,
      {"the replicas that confirm writes", "las réplicas que confirman las escrituras"});
  }
};

struct LosesReplica {
  static constexpr std::string_view name = "synchronous-lost";
  static constexpr std::string_view spanish = "sin síncrona";
  static constexpr Text says{"{node} no longer waits for {replica}", "{node} deja de esperar a {replica}"};
  static constexpr Text because{"the lease of its agent or its connection has ended",
                                "ha caducado la concesión de su agente o se ha cerrado su conexión"};
  NodeId replica;
  static void fields(Fields<LosesReplica>& f) {
    f("replica", &LosesReplica::replica, {"the former synchronous replica", "la anterior réplica síncrona"});
  }
};

}  // namespace netsplit::patroni
