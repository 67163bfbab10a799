#pragma once
// NFD-S of Chen, Toueg & Aguilera: the failure detector for synchronised clocks. Heartbeat i leaves when the
// sender's clock shows i * interval; from the freshness point i * interval + shift on the monitor's clock it
// trusts the sender only if heartbeat i, or a later one, has arrived.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/monitor.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit {

/// Heartbeat i, which carries its sending time sigma_i = i * interval in place of i: so it means the same to
/// a monitor that has another interval for a while.
struct NfdHeartbeat {
  static constexpr std::string_view name = "heartbeat";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un latido|latidos";
  /// On the sender's wall clock: a multiple of its interval, or its phase more than one.
  WallTime sigma{};
};

struct NfdSPort {
  static constexpr std::string_view name = "nfd-s";
  static constexpr RemoteStream remote_stream = RemoteStream::control;
  using Messages = List<NfdHeartbeat>;
};

/// Mark: at a freshness point no heartbeat fresh enough had come.
struct NfdSuspect {
  static constexpr std::string_view name = "suspect";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr std::string_view settings = "shift, interval";
  static constexpr Text says{"{node} suspects {peer}", "{node} sospecha de {peer}"};
  static constexpr bool names_missing_messages = true;
  static constexpr Text because{"heartbeat {number} had not arrived by its deadline, the freshness point",
                                "el latido {number} no llegó dentro de su plazo, el punto de frescura"};
  NodeId peer;
  std::int64_t number = 0;
  std::uint32_t missed = 0;
  static void fields(Fields<NfdSuspect>& f) {
    f("peer", &NfdSuspect::peer, {"the suspected node", "el nodo sospechoso"});
    f("number", &NfdSuspect::number, {"the heartbeat that was due", "el latido que tocaba"});
    f("missed", &NfdSuspect::missed, {"heartbeats missed", "latidos que no llegaron"});
  }
};

/// Mark: a heartbeat has come that is fresh enough.
struct NfdTrust {
  static constexpr std::string_view name = "trust";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "suspect";
  static constexpr Text says{"{node} trusts {peer} again", "{node} vuelve a confiar en {peer}"};
  static constexpr Text because{"heartbeat {number} arrived, after {suspected} of suspicion",
                                "llegó el latido {number}, tras {suspected} de sospecha"};
  NodeId peer;
  std::int64_t number = 0;
  Duration suspected{0};
  static void fields(Fields<NfdTrust>& f) {
    f("peer", &NfdTrust::peer, {"the node that is no longer suspected", "el nodo del que ya no se sospecha"});
    f("number", &NfdTrust::number, {"the heartbeat that arrived", "el latido que llegó"});
    f("suspected", &NfdTrust::suspected, {"how long it was suspected", "cuánto duró la sospecha"});
  }
};

struct NfdS : FailureDetector {
  static constexpr std::string_view name = "nfd-s";
  static constexpr Text about{
      "failure detector for synchronised clocks: a freshness point for each heartbeat",
      "detector de fallos para relojes sincronizados: un punto de frescura por latido"};
  static constexpr Guarantee guarantees[] = {
      {"detection time",
       {"With synchronised clocks, a crashed node is permanently suspected at most `interval` + `shift` "
        "after its crash.",
        "Con relojes sincronizados, se sospecha definitivamente de un nodo caído a lo sumo `interval` + "
        "`shift` después de su caída."}},
      {"accuracy",
       {"With synchronised clocks, no live node is suspected while each heartbeat arrives within `shift`.",
        "Con relojes sincronizados, no se sospecha de ningún nodo vivo mientras cada latido llegue "
        "dentro de `shift`."}},
      {"no memory",
       {"The delay of one heartbeat does not affect the next: an early heartbeat does not shorten the "
        "next deadline.",
        "El retraso de un latido no afecta al siguiente: un latido que llega pronto no acorta el siguiente plazo."}}};

  struct Config {
    Duration interval = std::chrono::seconds{1};
    Duration shift = std::chrono::seconds{2};
    Monitor monitor;
    PeriodPhase phase = PeriodPhase::lock_step;
    static void fields(Fields<Config>& f);
  };

  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<NfdSPort>;
  using Provides = List<FailureDetector>;
  using Marks = List<NfdSuspect, NfdTrust>;
  enum : std::size_t { kSuspicion, kRecurrence };
  static constexpr Measure measures[] = {
      {"suspicion",
       Unit::duration,
       {"duration of a suspicion that has ended", "duración de una sospecha ya terminada"},
       "duración de las sospechas"},
      {"recurrence",
       Unit::duration,
       {"time between the starts of two consecutive suspicions of the same node",
        "tiempo entre los inicios de dos sospechas consecutivas sobre el mismo nodo"},
       "tiempo entre sospechas"}};
  enum class Timer : std::uint8_t { beat, freshness, verdict };
  static constexpr std::string_view timer_names[] = {"beat", "freshness", "verdict"};

  void on_start(Context<NfdS>& ctx);
  void on_message(Context<NfdS>& ctx, NodeId from, const NfdHeartbeat& heartbeat);
  void on_timer(Context<NfdS>& ctx, Timer timer, About subject);
  void on_configured(Context<NfdS>& ctx);

  /// Counts for each watched pair its freshness points, and a heartbeat under way. As measured.
  static std::uint64_t memory_bytes(const Config& config, const Surroundings& around) {
    return 190 * watched_pairs(config.monitor, around.nodes);
  }

  bool suspects(NodeId peer) const override { return contains(suspected_, peer); }
  NodeSet suspected() const override { return suspected_; }
  const NodeSet& monitored() const override { return monitored_; }

  static void observe(Observed<NfdS>& o);

 private:
  /// One watched node.
  struct Watched {
    /// sigma of the freshest heartbeat; before the first one, a time up to which none was due.
    WallTime freshest{};
    /// When it last beat, or watching it began.
    LocalTime heard{};
    /// When it was last suspected, if ever.
    std::optional<LocalTime> since;
    /// While it is suspected: up to when that is counted in suspecting_.
    LocalTime counted{};
  };

  void begin_watching(Context<NfdS>& ctx);
  void look_at_clocks(Context<NfdS>& ctx);
  void choose_phase(Context<NfdS>& ctx);
  void arm_next_beat(Context<NfdS>& ctx);
  void arm_freshness_points(Context<NfdS>& ctx);
  /// Whose phase the watched node has: that of its freshest heartbeat, or none where all beat in lock-step.
  static Duration phase_of(const Config& config, const Watched& watched);
  void arm_next_freshness_point(Context<NfdS>& ctx, Duration phase, About subject);
  /// Suspects the watched node at that place if it has not sent the heartbeat whose freshness point was the
  /// last one, nor a later one.
  void judge(Context<NfdS>& ctx, std::size_t place);
  /// sigma of the heartbeat whose freshness point was the last one when the clock shows `time`: the greatest
  /// sigma_i with sigma_i + shift <= time.
  static WallTime due(const Config& config, const Watched& watched, Duration time);
  /// The place of a node in monitored_; their number if it is not watched.
  std::size_t place_of(NodeId peer) const;
  void count_suspicion(LocalTime now);
  void count_suspicion(LocalTime now, std::size_t place);

  NodeSet monitored_;
  /// By place in monitored_.
  std::vector<Watched> watched_;
  NodeSet suspected_;
  /// Who watches this node.
  NodeSet watchers_;
  /// How far the wall clock is ahead of the monotonic one; its last jump, and when that was noticed.
  Duration ahead_{0}, jump_{0};
  LocalTime jumped_{};
  /// By how much its heartbeats leave after the multiples of the interval.
  Duration phase_{0};

  /// Suspicions so far, and the time spent in them.
  std::int64_t suspicions_ = 0;
  Duration suspecting_{0};
};

}  // namespace netsplit
