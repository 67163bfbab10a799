#pragma once
// Heartbeats with a fixed timeout: the simplest failure detector. Whoever is watched sends a beat each
// interval; a watcher that hears none for `timeout` on its own clock suspects the sender.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/monitor.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit {

/// "I am alive." It carries nothing else.
struct Beat {
  static constexpr std::string_view name = "beat";
  static constexpr MessageLook look{{"heartbeats", "latidos"}, true};
  static constexpr std::string_view spanish = "un latido|latidos";
};

struct HeartbeatPort {
  static constexpr std::string_view name = "heartbeat";
  static constexpr RemoteStream remote_stream = RemoteStream::control;
  using Messages = List<Beat>;
};

/// Mark: a node begins to suspect a peer.
struct HeartbeatSuspect {
  static constexpr std::string_view name = "suspect";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr std::string_view settings = "timeout, interval";
  static constexpr Text says{"{node} suspects {peer}", "{node} sospecha de {peer}"};
  static constexpr bool names_missing_messages = true;
  static constexpr Text because{
      "{missed:1 heartbeat did not arrive|{missed} heartbeats did not arrive|its timeout was over}",
      "{missed:no llegó 1 latido|no llegaron {missed} latidos|venció su plazo}"};
  NodeId peer;
  std::uint32_t missed = 0;
  static void fields(Fields<HeartbeatSuspect>& f) {
    f("peer", &HeartbeatSuspect::peer, {"the suspected node", "el nodo sospechoso"});
    f("missed", &HeartbeatSuspect::missed, {"heartbeats missed", "latidos que no llegaron"});
  }
};

/// Mark: a node no longer suspects a peer.
struct HeartbeatRestore {
  static constexpr std::string_view name = "restore";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "suspect";
  static constexpr Text says{"{node} trusts {peer} again", "{node} vuelve a confiar en {peer}"};
  static constexpr Text because{"a heartbeat arrived after {silence} of silence",
                                "llegó un latido tras {silence} de silencio"};
  NodeId peer;
  Duration silence{0};
  static void fields(Fields<HeartbeatRestore>& f) {
    f("peer", &HeartbeatRestore::peer,
      {"the node that is no longer suspected", "el nodo del que ya no se sospecha"});
    f("silence", &HeartbeatRestore::silence, {"duration of the silence", "duración del silencio"});
  }
};

struct Heartbeat : FailureDetector {
  static constexpr std::string_view name = "heartbeat";
  static constexpr std::string_view synonyms = "failure detector, ping, keepalive";
  static constexpr Text about{"failure detector: one heartbeat per interval, suspicion after a fixed timeout",
                              "detector de fallos: un latido por intervalo, sospecha tras un plazo fijo"};
  static constexpr Guarantee guarantees[] = {
      {"completeness",
       {"Every watcher suspects a crashed node at most `timeout` after its last heartbeat arrived.",
        "Todos los nodos que vigilan a un nodo caído sospechan de él a lo sumo `timeout` después de "
        "recibir su último latido."}},
      {"accuracy",
       {"No live node is suspected, as long as no node pauses and no heartbeat is lost or takes longer "
        "than `timeout` - `interval`.",
        "No se sospecha de ningún nodo vivo mientras ningún nodo quede en pausa y ningún latido se "
        "pierda ni tarde más de `timeout` - `interval`."}}};

  enum class SignOfLife : std::uint8_t { beats, any_traffic };
  static constexpr std::string_view signs[] = {"beats", "any-traffic"};
  enum class SilenceClock : std::uint8_t { monotonic, wall };
  static constexpr std::string_view clocks[] = {"monotonic", "wall"};
  enum class BrokenLane : std::uint8_t { waits, suspects };
  static constexpr std::string_view broken_lanes[] = {"waits", "suspects"};

  struct Config {
    Duration interval = std::chrono::seconds{1};
    Duration timeout = std::chrono::seconds{3};
    Monitor monitor;
    Lane lane;
    bool connection = false;
    SignOfLife alive_on = SignOfLife::beats;
    BrokenLane broken_lane = BrokenLane::waits;
    PeriodPhase phase = PeriodPhase::random;
    SilenceClock clock = SilenceClock::monotonic;
    static void fields(Fields<Config>& f) {
      f("interval", &Config::interval, {"time between two heartbeats", "tiempo entre dos latidos"})
          .synonyms("period, every")
          .at_least(std::chrono::microseconds{1})
          .may_lower();
      f("timeout", &Config::timeout,
        {"silence after which a node is suspected, measured on the watcher's clock. On lossy links, avoid a multiple of interval: a beat then races the timeout",
         "silencio tras el que se sospecha de un nodo, medido con el reloj del nodo que vigila. Si hay pérdidas, evite un múltiplo de interval: un latido llegaría justo al vencer el plazo"})
          .at_least(std::chrono::microseconds{1})
          .tunable();
      f("monitor", &Config::monitor, {"which nodes each node watches", "qué nodos vigila cada nodo"})
          .synonyms("targets, peers, watch");
      f("lane", &Config::lane,
        {"the lane for heartbeats; default: datagrams", "el carril de los latidos; por defecto, datagramas"});
      f("connection", &Config::connection,
        {"whether that lane is a connection: both ends open it, and both are notified when it closes",
         "si ese carril es una conexión: la abren los dos extremos, y ambos reciben aviso cuando se cierra"});
      f.word("alive-on", &Config::alive_on, signs,
             {"what counts as a sign of life: heartbeats, or any packet from a peer",
              "qué cuenta como señal de vida: los latidos, o cualquier paquete de un vecino"})
          .may_become("any-traffic");
      f.word("broken-lane", &Config::broken_lane, broken_lanes,
             {"when the lane to a peer breaks: waits for the timeout, or suspects the peer at once",
              "cuando se rompe el carril hacia un vecino: espera el plazo, o sospecha de él al instante"});
      f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
      f.word("clock", &Config::clock, clocks,
             {"the clock that measures the silence: monotonic (never jumps) or wall (time of day)",
              "el reloj que mide el silencio: monotonic (nunca salta) o wall (la hora del día)"})
          .may_become("monotonic");
    }
  };

  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<HeartbeatPort>;
  using Provides = List<FailureDetector>;
  using Marks = List<HeartbeatSuspect, HeartbeatRestore>;
  enum class Timer : std::uint8_t { beat, deadline };
  static constexpr std::string_view timer_names[] = {"beat", "deadline"};

  void on_start(Context<Heartbeat>& ctx);
  void on_message(Context<Heartbeat>& ctx, NodeId from, const Beat&);
  void on_timer(Context<Heartbeat>& ctx, Timer timer, About subject);
  void on_configured(Context<Heartbeat>& ctx);
  void on_broken(Context<Heartbeat>& ctx, NodeId peer);
  void on_connected(Context<Heartbeat>& ctx, NodeId peer, Lane lane);
  void on_ended(Context<Heartbeat>& ctx, NodeId peer, Lane lane, ConnectionEnd why);

  /// A last beat may have come right before the fault.
  static Reaction reaction(const Config& config) {
    return {.within = config.timeout, .shown = {{"suspects", Reaction::Calm::nobody}}};
  }

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);

  /// Counts for each watched pair its last sign of life, a timer and its event, a beat under way. As
  /// measured.
  static std::uint64_t memory_bytes(const Config& config, const Surroundings& around) {
    return 280 * watched_pairs(config.monitor, around.nodes);
  }

  bool suspects(NodeId peer) const override { return contains(suspected_, peer); }
  NodeSet suspected() const override { return suspected_; }
  const NodeSet& monitored() const override { return monitored_; }

 private:
  void begin_watching(Context<Heartbeat>& ctx);
  void restore_whoever_speaks(Context<Heartbeat>& ctx);
  void trust(Context<Heartbeat>& ctx, NodeId peer, Duration silence);
  /// The last sign of life of the watched peer at that place.
  LocalTime last_sign(Context<Heartbeat>& ctx, std::size_t place) const;
  void send_beats(Context<Heartbeat>& ctx);
  /// How far the wall clock has jumped since the last beat of the watched peer at that place; 0 where silence
  /// is measured by the other one.
  Duration jump_since_beat(Context<Heartbeat>& ctx, std::size_t place) const;
  void suspect_by_wall_clock(Context<Heartbeat>& ctx);
  void take_for_lost(Context<Heartbeat>& ctx, NodeId peer, const UserText& why);

  /// Whom this node watches, and when each was last heard: the start counts as a first beat.
  NodeSet monitored_;
  std::vector<LocalTime> heard_;
  /// How far the wall clock was ahead then; empty where silence is measured by the monotonic one.
  std::vector<Duration> ahead_;
  NodeSet suspected_;
  /// Who watches this node.
  NodeSet watchers_;
  /// The period that the beat timer runs on.
  Duration interval_{0};
};

}  // namespace netsplit
