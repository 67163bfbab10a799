#pragma once
// The messages between Erlang nodes: the handshake, ticks, signals between processes, and those of `global`.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::erlang {

/// Identifies a process in one incarnation of a node.
struct Pid {
  NodeId node = kNobody;
  std::uint32_t creation = 0, number = 0;
  friend auto operator<=>(const Pid&, const Pid&) = default;
};

/// The receiver of a signal. Without a pid, `process` is a registered name. With one, it is only for people.
struct Target {
  Label process{};
  Pid pid{};
};

enum class ExitReason : std::uint8_t { noconnection, noproc, killed };
/// The functions of `global` that resolve a conflict of names.
enum class Resolve : std::uint8_t { random_exit_name, random_notify_name, notify_all_name };

/// Estimates the size of a message with lists. The size of its struct differs between platforms.
constexpr std::uint32_t list_bytes(std::size_t names, std::size_t nodes = 0) {
  constexpr std::size_t kHeader = 16, kName = 32, kNode = 4;
  return static_cast<std::uint32_t>(kHeader + names * kName + nodes * kNode);
}

// Connections.

struct SendName {
  static constexpr std::string_view name = "name";
  static constexpr std::string_view spanish = "un nombre de nodo|nombres de nodo";
  bool is_hidden = false;
};
struct Challenge {
  static constexpr std::string_view name = "challenge";
  static constexpr std::string_view spanish = "un desafío|desafíos";
  std::uint32_t number = 0;
  bool is_hidden = false;
};
/// The proof of the opener's cookie, and its own challenge.
struct ChallengeReply {
  static constexpr std::string_view name = "challenge-reply";
  static constexpr std::string_view spanish = "una respuesta al desafío|respuestas al desafío";
  std::uint64_t digest = 0;
  std::uint32_t number = 0;
};
struct ChallengeAck {
  static constexpr std::string_view name = "challenge-ack";
  static constexpr std::string_view spanish = "una confirmación del desafío|confirmaciones del desafío";
  std::uint64_t digest = 0;
};
struct Tick {
  static constexpr std::string_view name = "tick";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un tic|tics";
  std::uint32_t wire_bytes() const { return 4; }
};
/// On a host without `epmd`, a starting node asks the others whether its name is free.
struct ClaimName {
  static constexpr std::string_view name = "claim-name";
  static constexpr std::string_view spanish = "una petición de nombre|peticiones de nombre";
  std::string short_name;
  std::uint32_t wire_bytes() const { return list_bytes(1); }
};
struct NameTaken {
  static constexpr std::string_view name = "name-taken";
  static constexpr std::string_view spanish = "un rechazo del nombre|rechazos del nombre";
};

// Processes.

/// A piece of a large message, other than the last.
struct Fragment {
  static constexpr std::string_view name = "fragment";
  static constexpr std::string_view spanish = "un fragmento|fragmentos";
  static constexpr std::uint32_t kBytes = 65'536;  // ERTS_DIST_FRAGMENT_SIZE
  std::uint32_t wire_bytes() const { return kBytes; }
};
/// A whole message, or its last piece.
struct Message {
  static constexpr std::string_view name = "message";
  static constexpr std::string_view spanish = "un mensaje|mensajes";
  Target target;
  /// A pid in the content of the message. May be empty.
  Target carried{};
  WallTime sent{};
  std::uint32_t bytes = 0;
  std::uint32_t wire_bytes() const { return bytes; }
};
/// A call of a registered process. Without a name it is a ping, which `net_kernel` answers.
struct Request {
  static constexpr std::string_view name = "call";
  static constexpr std::string_view spanish = "una llamada|llamadas";
  std::uint64_t operation = 0;
  Label process{};
};
struct Reply {
  static constexpr std::string_view name = "reply";
  static constexpr std::string_view spanish = "una respuesta|respuestas";
  static constexpr std::string_view answers = "call";
  std::uint64_t operation = 0;
  bool has_process = false;
};
struct SpawnRequest {
  static constexpr std::string_view name = "spawn";
  static constexpr std::string_view spanish = "una petición de proceso|peticiones de proceso";
  Label process;
};
struct SpawnReply {
  static constexpr std::string_view name = "spawned";
  static constexpr std::string_view spanish = "un pid|pids";
  static constexpr std::string_view answers = "spawn";
  Target spawned;
};
/// Sets a monitor or a link.
struct Watch {
  static constexpr std::string_view name = "monitor";
  static constexpr std::string_view spanish = "una vigilancia|vigilancias";
  /// The reference of the monitors of `global`.
  static constexpr std::uint32_t kGlobal = 0;
  Target target;
  std::uint32_t reference = kGlobal;
  bool is_link = false;
  /// The name of the process that links, for people.
  Label origin{};
};
struct ProcessDown {
  static constexpr std::string_view name = "exit";
  static constexpr std::string_view spanish = "un aviso de salida|avisos de salida";
  Pid pid;
  std::uint32_t reference = 0;
  /// Whether the receiver had set the monitor or link. A link works in both directions.
  bool is_for_origin = true;
  ExitReason reason = ExitReason::noproc;
  MarkId mark{};
};
/// Kills or notifies a process that has lost its global name.
struct Conflict {
  static constexpr std::string_view name = "name-conflict";
  static constexpr std::string_view spanish = "un aviso de conflicto|avisos de conflicto";
  Pid pid;
  bool kills = false;
  MarkId mark{};
};

// global.

struct Registration {
  Label name{};
  Pid pid{};
  Resolve resolve = Resolve::random_exit_name;
};
/// Without a pid, the name is deleted.
using NameChanges = std::vector<Registration>;

/// The two processes of a node that take the global lock.
enum class Agent : std::uint8_t { registrar, locker };
/// The node of a registrar, or the two nodes whose lockers share the lock.
struct LockId {
  NodeId first = kNobody, second = kNobody;
  friend bool operator==(const LockId&, const LockId&) = default;
};

struct GlobalCall {
  static constexpr std::string_view name = "global-call";
  static constexpr std::string_view spanish = "una llamada de global|llamadas de global";
  enum class Kind : std::uint8_t { set_lock, del_lock, register_name };
  Kind kind = Kind::set_lock;
  Agent agent = Agent::registrar;
  LockId lock{};
  Registration registration{};
};
struct GlobalReply {
  static constexpr std::string_view name = "global-reply";
  static constexpr std::string_view spanish = "una respuesta de global|respuestas de global";
  static constexpr std::string_view answers = "global-call";
  Agent agent = Agent::registrar;
  bool is_granted = true;
};
struct InitConnect {
  static constexpr std::string_view name = "init-connect";
  static constexpr std::string_view spanish = "un saludo de global|saludos de global";
};
/// Whether the sender's locker has locked its partition.
struct LockSet {
  static constexpr std::string_view name = "lock-set";
  static constexpr std::string_view spanish = "un aviso de cerrojo|avisos de cerrojo";
  bool is_set = false;
};
struct Exchange {
  static constexpr std::string_view name = "exchange";
  static constexpr std::string_view spanish = "una lista de nombres|listas de nombres";
  std::vector<Registration> names;
  std::uint32_t wire_bytes() const { return list_bytes(names.size()); }
};
struct Resolved {
  static constexpr std::string_view name = "resolved";
  static constexpr std::string_view spanish = "una resolución|resoluciones";
  NameChanges changes;
  NodeSet known;
  std::uint32_t wire_bytes() const { return list_bytes(changes.size(), known.size()); }
};
struct NewNodes {
  static constexpr std::string_view name = "new-nodes";
  static constexpr std::string_view spanish = "una lista de nodos|listas de nodos";
  NameChanges changes;
  NodeSet nodes;
  std::uint32_t wire_bytes() const { return list_bytes(changes.size(), nodes.size()); }
};
struct InSync {
  static constexpr std::string_view name = "in-sync";
  static constexpr std::string_view spanish = "un aviso de sincronía|avisos de sincronía";
};
struct LostConnection {
  static constexpr std::string_view name = "lost-connection";
  static constexpr std::string_view spanish = "un aviso de pérdida|avisos de pérdida";
  NodeId reporter, lost;
  /// Together they identify the report.
  std::uint32_t creation = 0, number = 0;
  MarkId mark{};
};
struct RemoveConnection {
  static constexpr std::string_view name = "remove-connection";
  static constexpr std::string_view spanish = "una petición de desconexión|peticiones de desconexión";
  MarkId mark{};
};

/// A message of a layer above.
struct Carried {
  static constexpr std::string_view name = "application";
  static constexpr std::string_view spanish = "un mensaje de la aplicación|mensajes de la aplicación";
  Parcel parcel;
};

/// Everything that waits in the queue of a connection.
using Signal = std::variant<Fragment, Message, Request, Reply, SpawnRequest, SpawnReply, Watch, ProcessDown,
                            Conflict, GlobalCall, GlobalReply, InitConnect, LockSet, Exchange, Resolved,
                            NewNodes, InSync, LostConnection, RemoveConnection, Carried>;

struct DistributionPort {
  static constexpr std::string_view name = "erlang";
  using Messages = List<Tick, SendName, Challenge, ChallengeReply, ChallengeAck, ClaimName, NameTaken,
                        Fragment, Message, Request, Reply, SpawnRequest, SpawnReply, Watch, ProcessDown,
                        Conflict, GlobalCall, GlobalReply, InitConnect, LockSet, Exchange, Resolved, NewNodes,
                        InSync, LostConnection, RemoveConnection, Carried>;
};

}  // namespace netsplit::erlang
