#pragma once
// The phi accrual failure detector as in Akka and Pekko Cluster: the watcher sends a heartbeat, the watched
// node replies, and the gaps between replies say how long a silence would be normal.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/phi_accrual/phi_detector.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/life_watch.hpp"
#include "sim/protocols/services/monitor.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit {

/// "Are you alive?", from the watcher, and which life of it asks.
struct PhiHeartbeat {
  static constexpr std::string_view name = "heartbeat";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un latido|latidos";
  std::int64_t uid = 0;
};
/// "I am", from the watched node, and which life of it.
struct PhiHeartbeatRsp {
  static constexpr std::string_view name = "heartbeat-rsp";
  static constexpr std::string_view spanish = "una respuesta al latido|respuestas a latidos";
  static constexpr std::string_view answers = "heartbeat";
  std::int64_t uid = 0;
};

struct PhiAccrualPort {
  static constexpr std::string_view name = "phi-accrual";
  static constexpr RemoteStream remote_stream = RemoteStream::control;
  using Messages = List<PhiHeartbeat, PhiHeartbeatRsp>;
};

/// Mark: a node begins to suspect a peer.
struct PhiSuspect {
  static constexpr std::string_view name = "suspect";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr std::string_view settings = "acceptable-heartbeat-pause, threshold";
  static constexpr Text says{"{node} suspects {former:the previous instance of |}{peer}",
                             "{node} sospecha de {former:la instancia anterior de |}{peer}"};
  static constexpr bool names_missing_messages = true;
  static constexpr Text because{"phi rose to {phi} after {missed} unanswered {missed:heartbeat|heartbeats}",
                                "phi subió a {phi} tras {missed} {missed:latido|latidos} sin respuesta"};
  NodeId peer;
  std::uint32_t missed = 0;
  /// Rounded down; at most 1 000 000.
  std::uint32_t phi = 0;
  std::uint32_t former = 0;
  static void fields(Fields<PhiSuspect>& f) {
    f("peer", &PhiSuspect::peer, {"the suspected node", "el nodo sospechoso"});
    f("missed", &PhiSuspect::missed, {"missed replies", "respuestas que no llegaron"});
    f("phi", &PhiSuspect::phi,
      {"level of suspicion, rounded down", "nivel de sospecha, redondeado hacia abajo"});
    f("former", &PhiSuspect::former, kFormerLifeHelp);
  }
};

/// Mark: a node no longer suspects a peer.
struct PhiRestore {
  static constexpr std::string_view name = "restore";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "suspect";
  static constexpr Text says{"{node} trusts {former:the previous instance of |}{peer} again",
                             "{node} vuelve a confiar en {former:la instancia anterior de |}{peer}"};
  static constexpr Text because{"heartbeats are answered again", "los latidos vuelven a tener respuesta"};
  NodeId peer;
  std::uint32_t former = 0;
  static void fields(Fields<PhiRestore>& f) {
    f("peer", &PhiRestore::peer,
      {"the node that is no longer suspected", "el nodo del que ya no se sospecha"});
    f("former", &PhiRestore::former, kFormerLifeHelp);
  }
};

struct PhiAccrual : FailureDetector, LifeWatch {
  static constexpr std::string_view name = "phi-accrual";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Text about{
      "failure detector of Akka and Pekko Cluster: suspicion grows with the silence",
      "detector de fallos de Akka y Pekko Cluster: la sospecha crece con el silencio"};
  static constexpr Guarantee guarantees[] = {
      {"completeness",
       {"A node that stops replying is eventually suspected by every node that monitors it.",
        "Si un nodo deja de responder, todos los nodos que lo vigilan acaban sospechando de él."}},
      {"round trip",
       {"A node is trusted only while messages pass in both directions. Two nodes that monitor each "
        "other both detect a one-way link failure.",
        "Solo se confía en un nodo mientras los mensajes pasan en ambos sentidos. Si dos nodos se "
        "vigilan, ambos detectan un enlace roto en un solo sentido."}}};

  /// Named as under pekko.cluster.failure-detector; reference.conf has the same defaults.
  struct Config {
    Duration heartbeat_interval = std::chrono::seconds{1};
    double threshold = 8;
    std::uint32_t max_sample_size = 1000;
    Duration min_std_deviation = std::chrono::milliseconds{100};
    Duration acceptable_heartbeat_pause = std::chrono::seconds{3};
    Duration expected_response_after = std::chrono::seconds{1};
    Duration unreachable_nodes_reaper_interval = std::chrono::seconds{1};
    PhiTail tail = PhiTail::logistic;
    Monitor monitor;
    PeriodPhase phase = PeriodPhase::random;
    static void fields(Fields<Config>& f);
  };

  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<PhiAccrualPort>;
  using Provides = List<FailureDetector, LifeWatch>;
  using Marks = List<PhiSuspect, PhiRestore>;
  enum class Timer : std::uint8_t { heartbeat, expected_response, reaper };
  static constexpr std::string_view timer_names[] = {"heartbeat", "expected-response", "reaper"};

  void on_start(Context<PhiAccrual>& ctx);
  void on_message(Context<PhiAccrual>& ctx, NodeId from, const PhiHeartbeat& heartbeat);
  void on_message(Context<PhiAccrual>& ctx, NodeId from, const PhiHeartbeatRsp&);
  void on_timer(Context<PhiAccrual>& ctx, Timer timer, About subject);
  void on_configured(Context<PhiAccrual>& ctx);
  void on_request(Context<PhiAccrual>& ctx, const WatchLives& watch);

  static void views(Views<PhiAccrual>& v);
  static Reaction reaction(const Config& config);

  bool suspects(NodeId peer) const override { return contains(suspected_, peer); }
  NodeSet suspected() const override { return suspected_; }
  const NodeSet& monitored() const override { return monitored_; }
  bool is_available(NodeId node, LocalTime now) const override;

 private:
  /// One watched node.
  struct Watched {
    PhiDetector detector;
    /// When its last sign of life came, or when watching it began.
    LocalTime heard;
    /// A first reply is due: the timer for it runs, or has run.
    bool asked = false;
    /// The node has another life by now.
    bool former = false;
    /// The life whose replies count; nothing: any.
    std::optional<std::int64_t> uid{};
  };

  void use_config(Context<PhiAccrual>& ctx);
  void watch(Context<PhiAccrual>& ctx, NodeSet nodes);
  void forget(Context<PhiAccrual>& ctx, NodeId peer, Watched& watched);
  void ask_everybody(Context<PhiAccrual>& ctx);
  void judge_everybody(Context<PhiAccrual>& ctx);
  void suspect(Context<PhiAccrual>& ctx, NodeId peer, const Watched& watched);
  void restore(Context<PhiAccrual>& ctx, NodeId peer, const Watched& watched);
  /// Null for a node that is not watched.
  Watched* find(NodeId peer);
  const Watched* find(NodeId peer) const;

  NodeSet monitored_;
  /// By place in monitored_.
  std::vector<Watched> watched_;
  NodeSet suspected_;
  std::vector<Life> quarantined_;
  /// Somebody above says whom to watch, instead of the parameter `monitor`.
  bool is_told_whom_ = false;
  /// The periods that the timers run on.
  Duration heartbeat_interval_{0};
  Duration reaper_interval_{0};
};

}  // namespace netsplit
