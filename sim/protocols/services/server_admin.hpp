#pragma once
// The connection from a failover manager to a database server. The server knows nothing of the manager's
// rules.

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/sorted_set.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::admin {

/// The configuration that a sentinel publishes on a server. Sentinels that cannot reach each other read it
/// there.
struct Notice {
  NodeId primary = kNobody;
  std::uint32_t epoch = 0;
};

struct Inspect {
  static constexpr std::string_view name = "inspect";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una consulta del estado|consultas del estado";
  Notice notice{};
};
struct BecomePrimary {
  static constexpr std::string_view name = "become-primary";
  static constexpr std::string_view spanish = "un ascenso a primario|ascensos a primario";
};
struct Replicate {
  static constexpr std::string_view name = "replicate";
  static constexpr std::string_view spanish = "una orden de replicar|órdenes de replicar";
  /// kNobody: a replica stops following.
  NodeId primary = kNobody;
};
struct Halt {
  static constexpr std::string_view name = "halt";
  static constexpr std::string_view spanish = "una orden de parada|órdenes de parada";
  /// It ends all sessions at once, but then waits until its replicas have the whole log.
  bool is_clean = false;
  bool restarts = false;
};
struct Launch {
  static constexpr std::string_view name = "launch";
  static constexpr std::string_view spanish = "una orden de arranque|órdenes de arranque";
};
/// From now on only the sender starts the server, and always as a replica without a primary.
struct Supervise {
  static constexpr std::string_view name = "supervise";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un aviso del agente|avisos del agente";
  bool rewinds = false;
  /// The server stops unless the next such message comes within this time. 0: no watchdog.
  Duration watchdog{0};
};
/// Replaces the server's own mode of replication, as synchronous_standby_names does.
struct WaitFor {
  static constexpr std::string_view name = "wait-for";
  static constexpr std::string_view spanish = "una lista de réplicas síncronas|listas de réplicas síncronas";
  /// Empty: any replicas.
  NodeSet replicas{};
  std::uint32_t count = 0;
  /// Writes do not wait, as with synchronous_commit = local.
  bool is_ignored = false;
  std::size_t wire_bytes() const { return 4 + 4 * replicas.size(); }
  friend bool operator==(const WaitFor&, const WaitFor&) = default;
};

struct Port {
  static constexpr std::string_view name = "server-admin";
  using Messages = List<Inspect, BecomePrimary, Replicate, Halt, Launch, Supervise, WaitFor>;
};

enum class State : std::uint8_t { replica, promoting, primary, stopping, stopped, starting };
inline constexpr std::string_view kStates[] = {"replica",  "promoting", "primary",
                                               "stopping", "stopped",   "starting"};

struct Report {
  static constexpr std::string_view name = "report";
  static constexpr std::string_view spanish = "un informe de estado|informes de estado";
  static constexpr std::string_view answers = "inspect";
  State state = State::stopped;
  NodeId follows = kNobody;
  /// Its disk is new: it has copied no primary, and no supervisor has accepted it as the first one.
  bool is_blank = false;
  /// The last role on its disk is primary. A supervised server restarts as a replica and keeps this flag.
  bool was_primary = false;
  std::uint32_t epoch = 0, priority = 0;
  /// The writes in its log.
  std::uint64_t position = 0;
  std::int64_t run_id = 0;
  /// For a replica without a connection to its primary. Otherwise 0.
  Duration link_down_for{0};
  /// The replicas that stream, and those of them that have every acknowledged write.
  NodeSet replicas{}, current{};
  WaitFor waits_for{};
  Notice notice{};

  bool is_running() const { return state <= State::primary; }
  bool is_primary() const { return state == State::primary || state == State::promoting; }
  std::size_t wire_bytes() const { return 48 + 8 * replicas.size(); }
  static void fields(Fields<Report>& f) {
    f.word("state", &Report::state, kStates, {"the state of the server", "el estado del servidor"});
    f("position", &Report::position, {"writes in its log", "escrituras en su registro"});
  }
};
/// To the supervisor: a start or a promotion has finished.
struct Ready {
  static constexpr std::string_view name = "ready";
  static constexpr std::string_view spanish = "un aviso de arranque|avisos de arranque";
};

struct Reports {
  static constexpr std::string_view name = "server-reports";
  using Messages = List<Report, Ready>;
};

/// Each direction has its own connection, so that two nodes can call each other at once.
constexpr Lane lane_between(NodeId caller, NodeId called) {
  return caller < called ? Lane{"call-up"} : Lane{"call-down"};
}

/// Sends on the present connection, or opens one.
template <class ToPort, class P, class M>
void tell(Context<P>& ctx, NodeId to, const M& message) {
  const Lane lane = lane_between(ctx.self(), to);
  if (ctx.connection(to, lane).phase == ConnectionState::Phase::none)
    ctx.template open<ToPort>(to, lane, kLinuxTcp);
  ctx.send(to, message, lane);
}
template <class P>
void hang_up(Context<P>& ctx, NodeId to) {
  ctx.close(to, lane_between(ctx.self(), to));
}
/// Sends on a new connection, so no answer to an earlier call can arrive. A dead process refuses it at once.
template <class ToPort, class P, class M>
void call(Context<P>& ctx, NodeId to, const M& message) {
  hang_up(ctx, to);
  ctx.template open<ToPort>(to, lane_between(ctx.self(), to), kLinuxTcp);
  ctx.send(to, message, lane_between(ctx.self(), to));
}
template <class P, class M>
void reply(Context<P>& ctx, NodeId caller, const M& message) {
  if (const Lane lane = lane_between(caller, ctx.self()); ctx.connection(caller, lane).is_open())
    ctx.send(caller, message, lane);
}

/// The server on the host of a manager. kNobody if there is none. O(servers).
template <class P>
NodeId server_of(const Context<P>& ctx, NodeId manager) {
  if (manager == kNobody || ctx.host_of(manager).empty()) return kNobody;
  for (const NodeId server : ctx.template peers<Port>())
    if (ctx.host_of(server) == ctx.host_of(manager)) return server;
  return kNobody;
}

/// The errors in the place of a group of managers. `needs_own`: each one needs a server on its host.
std::vector<UserText> misplaced(const Surroundings& around, bool needs_own);

inline constexpr Text kSilentServer{
    "a manager got no answer from the server on its own host. To hit both with a fault, name their host, as in \"host h1\"",
    "un gestor no obtuvo respuesta del servidor de su propia máquina. Para que un fallo afecte a ambos, nombre la máquina, como en \"host h1\""};

/// Mark: a manager has decided against a failover. Each one has its own reason.
struct Abstains {
  static constexpr std::string_view name = "no-failover";
  static constexpr std::string_view spanish = "no releva";
  static constexpr std::string_view withholds = "server.primary";
  static constexpr Text says{"{node} promotes no server", "{node} no promueve ningún servidor"};
  NodeId server = kNobody, rival = kNobody;
  static void fields(Fields<Abstains>& f) {
    f("server", &Abstains::server, {"the manager's own server", "el servidor del propio gestor"});
    f("rival", &Abstains::rival,
      {"the better candidate, if that is the reason", "el candidato mejor, si ese es el motivo"});
  }
};

}  // namespace netsplit::admin
