#pragma once
// The messages, commands and marks of Mnesia.

#include <map>

#include "sim/node/protocol.hpp"

namespace netsplit::mnesia {

/// `waiting`: it has met the other nodes, but has no table yet.
enum class Phase : std::uint8_t { stopped, starting, waiting, loaded };

struct Table {
  static constexpr std::string_view name = "table";
  static constexpr std::string_view spanish = "una tabla|tablas";
  std::map<std::int64_t, std::int64_t> rows{};
  /// All writes that have led to these rows, ascending. They serve to count the lost ones.
  std::vector<OperationId> writes{};
  std::size_t wire_bytes() const { return 16 + 16 * rows.size(); }
};
struct Join {
  static constexpr std::string_view name = "join";
  static constexpr std::string_view spanish = "una petición de unión|peticiones de unión";
  Phase phase = Phase::starting;
};
struct Joined {
  static constexpr std::string_view name = "joined";
  static constexpr std::string_view spanish = "una respuesta de unión|respuestas de unión";
  Phase phase = Phase::stopped;
  bool saw_down = false;
  /// The nodes with which the sender runs. A starting node must join all of them.
  NodeSet running{};
  std::size_t wire_bytes() const { return 2 + 4 * running.size(); }
};
struct Announce {
  static constexpr std::string_view name = "announce";
  static constexpr std::string_view spanish = "un aviso de estado|avisos de estado";
  Phase phase = Phase::stopped;
  /// After a start: the nodes that the sender has joined. They must join each other too.
  NodeSet running{};
  std::size_t wire_bytes() const { return 4 + 4 * running.size(); }
};
struct SawDown {
  static constexpr std::string_view name = "saw-down";
  static constexpr std::string_view spanish = "un aviso de caída|avisos de caída";
  bool is_answer = false;
};
struct AskTable {
  static constexpr std::string_view name = "ask-table";
  static constexpr std::string_view spanish = "una petición de la tabla|peticiones de la tabla";
};
struct Lock {
  static constexpr std::string_view name = "lock";
  static constexpr std::string_view spanish = "una petición de cerrojo|peticiones de cerrojo";
  OperationId write;
  std::int64_t key = 0;
};
struct Granted {
  static constexpr std::string_view name = "granted";
  static constexpr std::string_view spanish = "un cerrojo concedido|cerrojos concedidos";
  OperationId write;
};
/// Commits or aborts a write, and releases its lock.
struct Finish {
  static constexpr std::string_view name = "finish";
  static constexpr std::string_view spanish = "un fin de transacción|fines de transacción";
  OperationId write;
  std::int64_t key = 0, value = 0;
  bool commits = false;
};

struct Stop {
  static constexpr std::string_view name = "stop";
  static constexpr Text help{"mnesia:stop. The Erlang node keeps running",
                             "mnesia:stop. El nodo de Erlang sigue en marcha"};
};
struct Start {
  static constexpr std::string_view name = "start";
  static constexpr Text help{"mnesia:start: joins the other nodes, and loads the table",
                             "mnesia:start: se une a los demás nodos y carga la tabla"};
};
struct Restart {
  static constexpr std::string_view name = "restart";
  static constexpr Text help{"stops and starts Mnesia", "para y arranca Mnesia"};
};
struct ForceLoad {
  static constexpr std::string_view name = "force-load";
  static constexpr Text help{"mnesia:force_load_table: a waiting node loads its own copy",
                             "mnesia:force_load_table: un nodo en espera carga su propia copia"};
};

struct PeerDown {
  static constexpr std::string_view name = "mnesia-down";
  static constexpr std::string_view spanish = "da de baja";
  static constexpr std::string_view settings = "majority";
  static constexpr Text says{"{node} continues without {peer}", "{node} sigue sin {peer}"};
  NodeId peer;
  static void fields(Fields<PeerDown>& f) { f("peer", &PeerDown::peer, {"the other node", "el otro nodo"}); }
};

struct Inconsistent {
  static constexpr std::string_view name = "inconsistent-database";
  static constexpr std::string_view spanish = "incoherente";
  static constexpr std::string_view withholds = "node.running-db-nodes";
  static constexpr std::string_view settings = "majority";
  static constexpr Text says{"{node} reports an inconsistent database with {peer}",
                             "{node} avisa de que la base de datos es incoherente con {peer}"};
  NodeId peer;
  static void fields(Fields<Inconsistent>& f) {
    f("peer", &Inconsistent::peer, {"the other node", "el otro nodo"});
  }
};

struct Waits {
  static constexpr std::string_view name = "waits-for-table";
  static constexpr std::string_view spanish = "espera";
  static constexpr std::string_view withholds = "node.table, node.side-rank, node.rows, node.replies";
  static constexpr Text says{"{node} waits for the table", "{node} espera la tabla"};
};

struct Loads {
  static constexpr std::string_view name = "table-loaded";
  static constexpr std::string_view spanish = "carga";
  static constexpr Text says{"{node} loads its own table", "{node} carga su propia tabla"};
};

struct Copies {
  static constexpr std::string_view name = "table-copied";
  static constexpr std::string_view spanish = "copia";
  static constexpr Text says{"{node} copies the table of {peer}", "{node} copia la tabla de {peer}"};
  NodeId peer;
  static void fields(Fields<Copies>& f) { f("peer", &Copies::peer, {"the source", "el origen"}); }
};

struct Drops {
  static constexpr std::string_view name = "writes-dropped";
  static constexpr std::string_view spanish = "descarta";
  static constexpr std::string_view settings = "majority";
  static constexpr Text says{
      "{node} copies the table of {peer}, and drops {count} {count:write|writes}",
      "{node} copia la tabla de {peer} y descarta {count} {count:escritura|escrituras}"};
  static constexpr Text because{"a starting node takes the whole table of a running one",
                                "un nodo que arranca toma la tabla entera de uno en marcha"};
  NodeId peer;
  std::uint64_t count = 0;
  static void fields(Fields<Drops>& f) {
    f("peer", &Drops::peer, {"the other node", "el otro nodo"});
    f("count", &Drops::count,
      {"its writes that the other table lacks", "sus escrituras que faltan en la otra tabla"});
  }
};

struct NoMajority {
  static constexpr std::string_view name = "no-majority";
  static constexpr std::string_view spanish = "sin mayoría";
  static constexpr Text says{"{node} aborts transactions with no_majority",
                             "{node} aborta las transacciones con no_majority"};
  static constexpr Text because{"at most half of the replicas run with it",
                                "con él funciona como mucho la mitad de las réplicas"};
};

}  // namespace netsplit::mnesia
