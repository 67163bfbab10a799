#pragma once
// The failure detector of Erlang's distribution, and so of RabbitMQ: a node is lost when the connection with
// it is, or when nothing has come on it for a tick time.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/monitor.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit {

/// Sent on a connection on which nothing else went out since the last tick. It carries nothing.
struct NetTick {
  static constexpr std::string_view name = "tick";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un tic|tics";
};

struct NetTicksPort {
  static constexpr std::string_view name = "net-ticks";
  using Messages = List<NetTick>;
};

/// Mark: a node takes a peer for lost. The reason goes with each.
struct NetTicksSuspect {
  static constexpr std::string_view name = "suspect";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr std::string_view settings = "tick-time";
  static constexpr Text says{"{node} suspects {peer}", "{node} sospecha de {peer}"};
  NodeId peer;
  static void fields(Fields<NetTicksSuspect>& f) {
    f("peer", &NetTicksSuspect::peer, {"the suspected node", "el nodo sospechoso"});
  }
};

/// Mark: a node is connected with a peer again.
struct NetTicksRestore {
  static constexpr std::string_view name = "restore";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "suspect";
  static constexpr Text says{"{node} trusts {peer} again", "{node} vuelve a confiar en {peer}"};
  static constexpr Text because{"they are connected again", "vuelven a estar conectados"};
  NodeId peer;
  static void fields(Fields<NetTicksRestore>& f) {
    f("peer", &NetTicksRestore::peer,
      {"the node that is no longer suspected", "el nodo del que ya no se sospecha"});
  }
};

struct NetTicks : FailureDetector {
  static constexpr std::string_view name = "net-ticks";
  static constexpr std::string_view real_programs = "Erlang/OTP";
  static constexpr Text about{
      "failure detector of Erlang and RabbitMQ: a node is suspected when its connection is lost",
      "detector de fallos de Erlang y RabbitMQ: se sospecha de un nodo cuando se pierde su conexión"};
  static constexpr Guarantee guarantees[] = {
      {"completeness",
       {"A dead process is suspected as soon as its operating system can report it. A dead or "
        "unreachable host is suspected within `tick-time` plus one tick.",
        "Se sospecha de un proceso muerto en cuanto su sistema operativo puede notificarlo. Se sospecha "
        "de una máquina caída o inalcanzable a lo sumo tras `tick-time` más un tic."}},
      {"accuracy",
       {"A node is not suspected while its connection is open and data arrives on it in every `tick-time`.",
        "No se sospecha de un nodo mientras su conexión siga abierta y lleguen datos por ella en cada "
        "`tick-time`."}}};

  /// Named as Erlang/OTP's parameters of the application kernel, with the same defaults.
  struct Config {
    Duration tick_time = std::chrono::seconds{60};
    std::uint32_t intensity = 4;
    Duration set_up = std::chrono::seconds{7};
    /// RabbitMQ asks nodes that are down each second.
    Duration retry = std::chrono::seconds{1};
    Monitor monitor;
    Lane lane{"dist"};
    PeriodPhase phase = PeriodPhase::random;
    static void fields(Fields<Config>& f) {
      f("tick-time", &Config::tick_time,
        {"silence on a connection after which the other end is considered lost",
         "silencio en una conexión tras el que se da por perdido el otro extremo"})
          .at_least(std::chrono::microseconds{1000})
          .tunable();
      f("intensity", &Config::intensity,
        {"number of ticks per `tick-time`", "número de tics por cada `tick-time`"})
          .at_least(4)
          .at_most(1000);
      f("set-up", &Config::set_up,
        {"how long the other end has to accept a connection",
         "cuánto tiene el otro extremo para aceptar una conexión"})
          .at_least(std::chrono::microseconds{1})
          .may_raise();
      f("retry", &Config::retry,
        {"delay before reconnecting after a connection is lost",
         "espera antes de reconectar tras perder una conexión"})
          .at_least(std::chrono::microseconds{1})
          .may_lower();
      f("monitor", &Config::monitor, {"which nodes each node watches", "qué nodos vigila cada nodo"});
      f("lane", &Config::lane,
        {"the name of the connection; any other traffic on it counts as a sign of life",
         "el nombre de la conexión; cualquier otro tráfico que pase por ella cuenta como señal de vida"});
      f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp).restarts("tick");
    }
  };

  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<NetTicksPort>;
  using Provides = List<FailureDetector>;
  using Marks = List<NetTicksSuspect, NetTicksRestore>;
  enum class Timer : std::uint8_t { tick, retry };
  static constexpr std::string_view timer_names[] = {"tick", "retry"};

  void on_start(Context<NetTicks>& ctx);
  void on_message(Context<NetTicks>& ctx, NodeId from, const NetTick&);
  void on_timer(Context<NetTicks>& ctx, Timer timer, About subject);
  void on_configured(Context<NetTicks>& ctx);
  void on_connected(Context<NetTicks>& ctx, NodeId peer, Lane lane);
  void on_ended(Context<NetTicks>& ctx, NodeId peer, Lane lane, ConnectionEnd why);

  static Reaction reaction(const Config& config) {
    return {.within = config.tick_time + tick(config), .shown = {{"suspects", Reaction::Calm::nobody}}};
  }
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);

  bool suspects(NodeId peer) const override { return contains(suspected_, peer); }
  NodeSet suspected() const override { return suspected_; }
  const NodeSet& monitored() const override { return monitored_; }

 private:
  /// A connection that stands, and how it stood at the last tick.
  struct Line {
    NodeId peer;
    std::uint32_t received = 0, sent = 0;
    /// Ticks since something came.
    std::uint32_t quiet = 0;
    LocalTime heard{};
  };

  static Duration tick(const Config& config) { return config.tick_time / config.intensity; }
  void tick_from_now(Context<NetTicks>& ctx);
  void look_at_lines(Context<NetTicks>& ctx);
  void suspect(Context<NetTicks>& ctx, NodeId peer, const UserText& why);
  std::vector<Line>::iterator line_with(NodeId peer);

  NodeSet monitored_, suspected_;
  /// By peer, ascending.
  std::vector<Line> lines_;
};

}  // namespace netsplit
