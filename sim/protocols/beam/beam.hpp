#pragma once
// One Erlang node: its start, and the routing of events to its connections, its processes and `global`.

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include "sim/base/sorted_set.hpp"
#include "sim/node/badge.hpp"
#include "sim/protocols/beam/discovery.hpp"
#include "sim/protocols/beam/global.hpp"
#include "sim/protocols/services/erlang_node.hpp"
#include "sim/protocols/services/kubernetes.hpp"

namespace netsplit::erlang {

enum class AutoConnect : std::uint8_t { always, once, never };

struct Beam : erlang_node::Service {
  static constexpr std::string_view name = "beam";
  static constexpr std::string_view real_programs = "Erlang/OTP";
  static constexpr std::string_view settings_file = "sys.config";
  static constexpr Appearance appearance{NodeRole::runtime};
  /// The runtime catches SIGTERM and calls init:stop(), so a hung one ends only with SIGKILL.
  static constexpr bool may_delay_exit = true;
  static constexpr std::string_view synonyms = "Erlang, Elixir, OTP, global, net_kernel";
  static constexpr Text about{"an Erlang or Elixir node: connections, ticks, processes and global names",
                              "un nodo de Erlang o Elixir: conexiones, tics, procesos y nombres globales"};
  static constexpr Property properties[] = {
      {.name = "nodes-disconnected",
       .claim = "some of all: not lost == {}",
       .says = {"a node has lost a connection, and has not opened it again",
                "un nodo ha perdido una conexión y no la ha vuelto a abrir"},
       .spanish = "nodos desconectados",
       .role = MetricRole::routine}};
  static constexpr Holding holdings[] = {
      {"global-name",
       {"global names", "nombres globales"},
       {"two processes have the same global name", "dos procesos tienen el mismo nombre global"}}};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "nodes-disconnected",
                                          .says = {"disconnected for {}", "desconectados durante {}"},
                                          .better = Better::neutral};
  static constexpr Guarantee guarantees[] = {
      {"order",
       {"Messages from one process to another arrive in order and at most once. The sender gets no error for a lost message.",
        "Los mensajes de un proceso a otro llegan en orden y como mucho una vez. El emisor no recibe ningún error si uno se pierde."}},
      {"detection",
       {"A node loses a silent connection within `net-ticktime` plus one tick.",
        "Un nodo da por perdida una conexión en silencio a lo sumo tras `net-ticktime` más un tic."}}};

  /// The names and defaults of Erlang/OTP 25.
  struct Config {
    Duration net_ticktime = std::chrono::seconds{60}, net_setuptime = std::chrono::seconds{7};
    std::uint32_t net_tickintensity = 4;
    bool prevent_overlapping_partitions = true, connect_all = true, hidden = false, fragments = true;
    AutoConnect dist_auto_connect = AutoConnect::always;
    NodeSet sync_nodes_optional;
    Label cookie{"secret"}, name;
    Bytes zdbbl{1'048'576};
    DiscoveryMethod discovery = DiscoveryMethod::none;
    Duration polling_interval = std::chrono::seconds{5};

    Duration tick() const { return net_ticktime / net_tickintensity; }
    static void fields(Fields<Config>& f);
  };
  /// The send buffer of a socket, in bytes. Fitted to the delays of real nodes at 20 Mbit/s.
  static constexpr std::int64_t kSocketBuffer = 1'048'576;

  /// Counts the connections that nodes open when they start. A mesh of 300 nodes takes about 1800 bytes per
  /// end.
  static std::uint64_t memory_bytes(const Config& config, const Surroundings& around) {
    constexpr std::uint64_t kConnectionEnd = 1500;
    const bool is_mesh = config.discovery != DiscoveryMethod::none ||
                         (!config.sync_nodes_optional.empty() && config.connect_all && !config.hidden);
    return kConnectionEnd * around.nodes *
           (is_mesh ? around.nodes
                    : std::min<std::uint64_t>(config.sync_nodes_optional.size(), around.nodes));
  }

  using Serves = List<DistributionPort, port_mapping::Replies, k8s::PodLists>;
  using GivesWay = List<k8s::PodLists>;
  using Calls = List<port_mapping::Port, k8s::Api>;
  using Provides = List<erlang_node::Service>;
  using MayUse = List<k8s::OwnPod>;
  using Commands = List<DoPing, DoConnect, DoDisconnect, DoSetCookie, DoSend, DoSendGlobal, DoCall, DoSpawn,
                        DoKill, DoRegister, DoMonitor, DoLink>;
  using Marks = List<NodeUp, NodeDown, ConnectFails, CookieRejected, Expels, BusyPort, MonitorDown, LinkExit,
                     ProcessEnds, Discards, TakesName, NameConflict, LosesName, StartFails, HiddenUp,
                     HiddenDown, RemoteSpawn, CallTimesOut, GetsPid>;
  enum class Timer : std::uint8_t {
    tick,
    connect,
    setup,
    call,
    registrar,
    locker,
    epmd,
    started,
    poll,
    look_up
  };
  static constexpr std::string_view timer_names[] = {"tick",   "connect", "setup",   "call", "registrar",
                                                     "locker", "epmd",    "started", "poll", "look-up"};
  static constexpr causes::Deadline deadlines[] = {{Timer::call}, {Timer::setup, "net-setuptime"}};
  static constexpr std::string_view history = "erlang";
  static constexpr std::string_view operations[] = {"ping", "connect", "call", "register"};
  static constexpr std::string_view spanish_history = "operaciones";
  static constexpr std::string_view spanish_operations[] = {"pings", "conexiones", "llamadas", "registros"};
  enum Measured : std::uint8_t { kDelay, kBlocked };
  static constexpr Measure measures[] = {
      {"delay",
       Unit::duration,
       {"time from the call of `send` to the arrival of the message",
        "tiempo desde la llamada a `send` hasta que llega el mensaje"},
       "retardo"},
      {"blocked",
       Unit::duration,
       {"time that a call of `send` is suspended", "tiempo que pasa suspendida una llamada a `send`"},
       "suspensión"}};

  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer, About subject);
  void on_connected(Ctx& ctx, NodeId peer, Lane lane);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_room(Ctx& ctx, NodeId peer, Lane lane);

  void on_message(Ctx& ctx, NodeId from, const Tick&) { distribution_.hear(ctx, from); }
  void on_message(Ctx& ctx, NodeId from, const Fragment&) { distribution_.hear(ctx, from); }
  void on_message(Ctx& ctx, NodeId from, const port_mapping::Registered& answer);
  void on_message(Ctx& ctx, NodeId from, const ClaimName& claim) const;
  void on_message(Ctx& ctx, NodeId from, const NameTaken&) const;
  void on_message(Ctx& ctx, NodeId from, const ProcessDown& down);
  void on_message(Ctx& ctx, NodeId from, const k8s::PodList& list);
  void on_message(Ctx& ctx, NodeId from, const Carried& carried);
  void on_request(Ctx& ctx, const erlang_node::Send& request);
  static void on_indication(Ctx& ctx, const k8s::HealthProbe& probe);
  /// Gives the message to the part that has a function for it.
  template <class M>
    requires(!is_in<M, List<ClaimName, NameTaken>>)
  void on_message(Ctx& ctx, NodeId from, const M& message) {
    const Runtime node{ctx, distribution_};
    if constexpr (requires { distribution_.on(ctx, from, message); }) distribution_.on(ctx, from, message);
    else if (!accepts(ctx, from)) return;
    else if constexpr (requires { global_.on(node, from, message); }) global_.on(node, from, message);
    else processes_.on(node, from, message);
    finish(ctx);
  }

  void on_command(Ctx& ctx, const DoDisconnect& command);
  void on_command(Ctx&, const DoSetCookie& command) { distribution_.set_cookie(command.to, command.cookie); }
  void on_command(Ctx& ctx, const DoSendGlobal& command);
  void on_command(Ctx& ctx, const DoRegister& command);
  template <class C>
  void on_command(Ctx& ctx, const C& command) {
    processes_.run({ctx, distribution_}, command);
    finish(ctx);
  }

  static Reaction reaction(const Config& config) {
    return {.within = config.net_ticktime + config.tick(), .shown = {}};
  }
  static void observe(Observed<Beam>& o);
  static void views(Views<Beam>& v);
  static void badge(const Beam& self, Badge& b);

 private:
  /// Whether a signal comes from this node or over an open connection.
  bool accepts(const Ctx& ctx, NodeId from);
  /// Reports the connections that have opened or ended, and writes the queued signals.
  void finish(Ctx& ctx);
  void report(Ctx& ctx, LinkEvent event);
  void register_with_epmd(Ctx& ctx) const;
  void finish_start(Ctx& ctx);
  static void refuse_to_start(Ctx& ctx, NodeId peer, const Text& why);

  Distribution distribution_;
  Processes processes_;
  Global global_;
  Discovery discovery_;
  NodeId self_ = kNobody, epmd_ = kNobody;
  std::string short_name_;
  /// The node has its name.
  bool has_started_ = false;
  Duration tick_{0};
  std::uint32_t intensity_ = 0;
  DownReason down_reason_ = DownReason::none;
  /// By peer: the mark of the first failed attempt since the last connection.
  std::map<NodeId, MarkId> failures_;
};

/// Differs after each restart of the node.
std::uint32_t creation_of(const Ctx& ctx);
/// A reason whose gaps the fields of its mark fill.
UserText with_gaps(const Text& text);
/// `mark` may be empty.
Because because_of(const Text& says, MarkId mark);

}  // namespace netsplit::erlang
