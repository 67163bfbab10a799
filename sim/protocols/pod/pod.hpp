#pragma once
// A pod of Kubernetes with its kubelet. The layers above it are the container's process. The kubelet starts,
// probes, restarts and ends that process, and keeps running while it hangs.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/pod/probes.hpp"
#include "sim/protocols/services/kubernetes.hpp"
#include "sim/protocols/services/period_phase.hpp"
#include "sim/protocols/services/pods.hpp"

namespace netsplit {

/// Mark: a pod that was started gets requests from now on.
struct PodReady {
  static constexpr std::string_view name = "pod-ready";
  static constexpr std::string_view spanish = "pod listo";
  static constexpr std::string_view ends = "pod-unready";
  static constexpr Text says{"{node} has a ready pod", "{node} tiene el pod listo"};
  static constexpr Text because{"{nodes:its|their} start-up of {took} is over",
                                "terminó su arranque, de {took}"};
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
  static constexpr std::string_view settings = "termination-grace-period";
  static constexpr Text says{"{node} kills the process of the pod", "{node} mata el proceso del pod"};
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
  static constexpr std::string_view settings = "readiness-probe.failure-threshold, readiness-probe.timeout";
  static constexpr Text says{"{node} no longer has a ready pod", "{node} ya no tiene el pod listo"};
  static constexpr Text because{
      "{nodes:its|their} readiness probe has failed {probes} {probes:time|times in a row}",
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
  static constexpr std::string_view settings =
      "liveness-probe.failure-threshold, liveness-probe.timeout, startup-probe.failure-threshold";
  static constexpr Text says{"{node} restarts the pod", "{node} reinicia el pod"};
  static constexpr Text because{
      "{nodes:its|their} liveness probe has failed {probes} {probes:time|times in a row}",
      "su liveness-probe ha fallado {probes} {probes:vez|veces seguidas}"};
  std::uint32_t probes = 0;
  static void fields(Fields<PodRestarts>& f) {
    f("probes", &PodRestarts::probes, {"probes that failed", "comprobaciones fallidas"});
  }
};

/// Mark: the process of a pod has ended, and the pod is not deleted.
struct ContainerEnded {
  static constexpr std::string_view name = "container-restarts";
  static constexpr std::string_view spanish = "nuevo contenedor";
  static constexpr Text says{"{node} restarts the container with a back-off of {back-off}",
                             "{node} reinicia el contenedor con una espera de {back-off}"};
  static constexpr Text because{"{nodes:its process has|their processes have} ended",
                                "{nodes:su proceso ha|sus procesos han} terminado"};
  Duration back_off{0};
  static void fields(Fields<ContainerEnded>& f) {
    f("back-off", &ContainerEnded::back_off,
      {"wait before the next start", "espera hasta el siguiente arranque"});
  }
};

struct Pod : Container, k8s::OwnPod {
  static constexpr std::string_view name = "pod";
  static constexpr std::string_view real_programs = "Kubernetes";
  static constexpr std::string_view synonyms = "Kubernetes, k8s, container, kubelet";
  static constexpr Text about{
      "Kubernetes pod: starts, probes and restarts the protocols above it",
      "pod de Kubernetes: arranca, comprueba y reinicia los protocolos que tiene encima"};
  static constexpr Guarantee guarantees[] = {
      {"ready first",
       {"A pod is reported as ready after its container has started, and as ending before a deletion stops it.",
        "Un pod anuncia que está listo después de que arranque su contenedor, y que termina antes de que "
        "su eliminación lo detenga."}}};

  struct Config {
    Law start_up = Constant{std::chrono::seconds{10}};
    /// terminationGracePeriodSeconds, with the default of Kubernetes.
    Duration termination_grace_period = std::chrono::seconds{30};
    ProbeSettings liveness_probe;
    ProbeSettings readiness_probe;
    ProbeSettings startup_probe;
    Law image_pull = Constant{Duration{0}};
    Duration pre_stop{0};
    PeriodPhase phase = PeriodPhase::random;
    static void fields(Fields<Config>& f);
  };
  struct Durable {
    /// There is to be a pod on this node.
    bool wanted = false;
    /// The last assignment of a deployment, and that deployment's node.
    k8s::Assignment assigned;
    NodeId api_server = kNobody;
    /// The id of the pod whose data is on the disk.
    std::uint32_t disk_of = 0;
  };
  Durable durable;

  using Serves = List<pods::Port, k8s::Kubelet>;
  using Calls = List<pods::Watch, pods::Metrics, k8s::Api>;
  using Provides = List<Container, k8s::OwnPod>;
  using Marks = List<PodReady, PodKilled, PodUnready, PodRestarts, ContainerEnded>;
  enum class Timer : std::uint8_t { ready, sigterm, kill, tell, probe, probe_timeout, start, report };
  static constexpr std::string_view timer_names[] = {"ready", "sigterm",       "kill",  "tell",
                                                     "probe", "probe-timeout", "start", "report"};
  static constexpr causes::Deadline deadlines[] = {{Timer::probe_timeout}};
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
  void on_request(Context<Pod>& ctx, const k8s::Alive& alive) {
    on_request(ctx, ProbeAnswer{alive.number, true});
  }
  void on_request(Context<Pod>& ctx, const k8s::SetDeletionCost& request);
  void on_message(Context<Pod>& ctx, NodeId from, const k8s::Assignment& assignment);
  void on_process_ended(Context<Pod>& ctx);
  void on_leave(Context<Pod>& ctx);
  void on_timer(Context<Pod>& ctx, Timer timer, About subject);

  void work_is(LocalTime now, const ContainerWork& work) override;
  std::uint32_t version() const override { return spec_.version; }
  NodeId api_server() const override { return durable.api_server; }
  void set_ready(bool is_ready) override { is_process_ready_ = is_ready; }

  static void observe(Observed<Pod>& o);
  static void badge(const Pod& self, Badge& b);

 private:
  using Ctx = Context<Pod>;
  enum class ProbeKind : std::uint8_t { liveness, readiness, startup };
  static constexpr std::array kProbeKinds{ProbeKind::liveness, ProbeKind::readiness, ProbeKind::startup};
  struct Probing {
    ProbeResult result;
    /// The probe that has no answer yet; 0 if there is none.
    std::uint64_t asked = 0;
  };

  /// The state of the container.
  enum class Stage : std::uint8_t { none, pulling, backing_off, starting_up, running, stopping };

  void create(Ctx& ctx);
  void start_container(Ctx& ctx);
  /// The start-up is over, and the layers above begin.
  void run(Ctx& ctx);
  /// Without `why`, the reason is the end of the start-up.
  void become_ready(Ctx& ctx, const Text* why = nullptr);
  /// Whether the container has a hook to run or a process to stop.
  bool ends_slowly(const Ctx& ctx) const;
  /// Ends the container and then the pod. `least_wait` delays SIGTERM.
  void remove(Ctx& ctx, Duration least_wait = {});
  /// The preStop hook, SIGTERM, and SIGKILL after the grace period.
  void stop_container(Ctx& ctx, Duration least_wait = {});
  void restart_container(Ctx& ctx);
  void become(Ctx& ctx, pods::State state);
  void tell(Ctx& ctx) const;
  void report(Ctx& ctx) const;
  /// Adds the time since it was counted last to the total.
  void count_time(Ctx& ctx);
  /// Adds up the work done since it last changed.
  void count_work(LocalTime now);

  // Its probes: probes.cpp.
  static About key(ProbeKind kind) { return About{static_cast<std::uint64_t>(kind)}; }
  /// The timer of a probe outside its rhythm.
  static About extra_key(ProbeKind kind) { return About{key(kind).value + kProbeKinds.size()}; }
  /// Null if there is no such probe.
  static const HttpGetProbe* settings(Ctx& ctx, ProbeKind kind);
  /// Arms the startup probe if there is one, and otherwise the other two.
  void arm_probes(Ctx& ctx);
  void arm_probe(Ctx& ctx, ProbeKind kind) const;
  void disarm_probe(Ctx& ctx, ProbeKind kind);
  void disarm_probes(Ctx& ctx);
  void probe(Ctx& ctx, ProbeKind kind);
  void judge(Ctx& ctx, ProbeKind kind, bool went_well);

  pods::State state_ = pods::State::off;
  LocalTime ordered_{};
  LocalTime time_counted_{};
  k8s::PodSpec spec_;
  Stage stage_ = Stage::none;
  bool is_deleted_ = false, is_process_ready_ = true, leaves_ = false;
  /// The start-up of the container is over, and the layers above have begun.
  bool has_process_ = false;
  std::uint32_t restarts_ = 0, deletion_cost_ = 0;
  LocalTime created_{}, container_started_{};
  /// How long a pod of time 0 has run before. It gives the phase of its probes.
  Duration earlier_life_{0};
  /// The mark of the failed probe that is stopping the container, if one is.
  std::optional<MarkId> failed_probe_;
  /// The wait before the next restart.
  Duration back_off_{0};
  /// Whether the container says what it does.
  bool is_measured_ = false;
  ContainerWork work_;
  /// The first is a running time: a paused process uses no processor.
  LocalTime work_counted_{}, runs_since_{};
  Duration used_{0};
  /// By kind.
  std::array<Probing, 3> probes_{Probing{ProbeResult(true)}, Probing{ProbeResult(false)},
                                 Probing{ProbeResult(true)}};
  bool awaits_startup_probe_ = false;
  std::uint64_t next_probe_ = 0;
};

}  // namespace netsplit
