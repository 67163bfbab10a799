#pragma once
// A pod of Kubernetes: an autoscaler orders it to start and end the layers above it. A start takes time. At
// the end, requests may finish within the grace period.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/node/protocol.hpp"
#include "sim/protocols/pod/probes.hpp"
#include "sim/protocols/services/pods.hpp"

namespace netsplit {

/// Mark: a pod that was started gets requests from now on.
struct PodReady {
  static constexpr std::string_view name = "pod-ready";
  static constexpr std::string_view spanish = "pod listo";
  static constexpr std::string_view ends = "pod-unready";
  static constexpr Text says{"{node} has a ready pod", "{node} tiene el pod listo"};
  static constexpr Text because{"its start-up of {took} is over", "terminó su arranque, de {took}"};
  Duration took{0};
  static void fields(Fields<PodReady>& f) {
    f("took", &PodReady::took,
      {"time since the order to create the pod", "tiempo desde la orden de crear el pod"});
  }
};

/// Mark: the grace period is over, and requests are lost.
struct PodKilled {
  static constexpr std::string_view name = "pod-killed";
  static constexpr std::string_view spanish = "pod cortado";
  static constexpr Text says{"{node} kills the pod with {requests} {requests:request|requests}",
                             "{node} corta el pod con {requests} {requests:petición|peticiones}"};
  static constexpr Text because{"termination-grace-period is over", "se acabó termination-grace-period"};
  std::uint32_t requests = 0;
  static void fields(Fields<PodKilled>& f) {
    f("requests", &PodKilled::requests, {"unfinished requests", "peticiones sin terminar"});
  }
};

/// Mark: the readiness probe fails. The pod gets no requests until it succeeds again.
struct PodUnready {
  static constexpr std::string_view name = "pod-unready";
  static constexpr std::string_view spanish = "pod no listo";
  static constexpr Text says{"{node} no longer has a ready pod", "{node} ya no tiene el pod listo"};
  static constexpr Text because{"its readiness probe has failed {probes} {probes:time|times in a row}",
                                "su readiness-probe ha fallado {probes} {probes:vez|veces seguidas}"};
  std::uint32_t probes = 0;
  static void fields(Fields<PodUnready>& f) {
    f("probes", &PodUnready::probes, {"probes that failed", "comprobaciones fallidas"});
  }
};

/// Mark: the liveness probe fails. The container is ended and starts again.
struct PodRestarts {
  static constexpr std::string_view name = "pod-restarts";
  static constexpr std::string_view spanish = "reinicia el pod";
  static constexpr Text says{"{node} restarts the pod", "{node} reinicia el pod"};
  static constexpr Text because{"its liveness probe has failed {probes} {probes:time|times in a row}",
                                "su liveness-probe ha fallado {probes} {probes:vez|veces seguidas}"};
  std::uint32_t probes = 0;
  static void fields(Fields<PodRestarts>& f) {
    f("probes", &PodRestarts::probes, {"probes that failed", "comprobaciones fallidas"});
  }
};

struct Pod : Container {
  static constexpr std::string_view name = "pod";
  static constexpr std::string_view synonyms = "Kubernetes, k8s, container";
  static constexpr Text about{
      "Kubernetes pod: runs the protocols above it when an autoscaler requests it",
      "pod de Kubernetes: ejecuta los protocolos que tiene encima cuando lo pide un autoscaler"};
  static constexpr Guarantee guarantees[] = {
      {"ready first",
       {"A pod is reported as ready after its container has started, and as ending before its container stops.",
        "Un pod anuncia que está listo después de que arranque su contenedor, y que termina antes de que "
        "el contenedor se pare."}}};

  struct Config {
    Law start_up = Constant{std::chrono::seconds{10}};
    /// terminationGracePeriodSeconds, with the default of Kubernetes.
    Duration termination_grace_period = std::chrono::seconds{30};
    ProbeSettings liveness_probe;
    ProbeSettings readiness_probe;
    static void fields(Fields<Config>& f);
  };
  struct Durable {
    /// There is to be a pod on this node.
    bool wanted = false;
  };
  Durable durable;

  using Serves = List<pods::Port>;
  using Calls = List<pods::Watch, pods::Metrics>;
  using Provides = List<Container>;
  using Marks = List<PodReady, PodKilled, PodUnready, PodRestarts>;
  enum class Timer : std::uint8_t { ready, look, kill, tell, probe, probe_timeout };
  static constexpr std::string_view timer_names[] = {"ready", "look",  "kill",
                                                     "tell",  "probe", "probe-timeout"};
  static constexpr Total totals[] = {
      {"pods.time",
       Unit::duration,
       {"total lifetime of all pods", "tiempo de vida total de todos los pods"},
       Better::less,
       "tiempo de pods"}};

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);

  void on_start(Context<Pod>& ctx);
  void on_message(Context<Pod>& ctx, NodeId from, const pods::Create& create);
  void on_message(Context<Pod>& ctx, NodeId from, const pods::Delete&);
  void on_message(Context<Pod>& ctx, NodeId from, const pods::AskUse&);
  void on_request(Context<Pod>& ctx, const ProbeAnswer& answer);
  void on_timer(Context<Pod>& ctx, Timer timer, About subject);

  void work_is(LocalTime now, const ContainerWork& work) override;

  static void observe(Observed<Pod>& o);

 private:
  using Ctx = Context<Pod>;
  enum class ProbeKind : std::uint8_t { liveness, readiness };
  struct Probing {
    ProbeResult result;
    /// The probe that has no answer yet; 0 if there is none.
    std::uint64_t asked = 0;
  };

  void start(Ctx& ctx, bool runs_already);
  /// The container has started. It is ready, or is asked whether it is.
  void run(Ctx& ctx);
  void become_ready(Ctx& ctx);
  /// It gets no new requests, and ends when it has none left.
  void finish(Ctx& ctx);
  /// The container is gone; if a pod is wanted here again, that starts.
  void end(Ctx& ctx);
  void become(Ctx& ctx, pods::State state);
  void tell(Ctx& ctx);
  /// Adds the time since it was counted last to the total.
  void count_time(Ctx& ctx);
  /// Adds up the work done since it last changed.
  void count_work(LocalTime now);

  // Its probes: probes.cpp.
  static About key(ProbeKind kind) { return About{static_cast<std::uint64_t>(kind)}; }
  /// Null if there is no such probe.
  static const HttpGetProbe* settings(Ctx& ctx, ProbeKind kind);
  void arm_probes(Ctx& ctx, bool is_ready);
  static void disarm_probes(Ctx& ctx);
  void probe(Ctx& ctx, ProbeKind kind);
  void judge(Ctx& ctx, ProbeKind kind, bool went_well);

  pods::State state_ = pods::State::off;
  LocalTime ordered_{};
  LocalTime time_counted_{};
  bool is_running_ = false;
  /// Whether the container says what it does.
  bool is_measured_ = false;
  ContainerWork work_;
  LocalTime work_counted_{};
  Duration used_{0}, available_{0};
  /// By kind.
  std::array<Probing, 2> probes_{Probing{ProbeResult(true)}, Probing{ProbeResult(false)}};
  std::uint64_t next_probe_ = 0;
};

}  // namespace netsplit
