#pragma once
// The Horizontal Pod Autoscaler of Kubernetes: it starts and ends pods, so that on average they are as busy
// as they should be. It also does the work of those around it: metrics server, deployment and scheduler.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/autoscaler/behavior.hpp"
#include "sim/protocols/autoscaler/replicas.hpp"
#include "sim/protocols/services/kubernetes.hpp"
#include "sim/protocols/services/pods.hpp"

namespace netsplit::autoscaling {

/// Mark: there are to be more pods, or fewer.
struct Scales {
  static constexpr std::string_view name = "scales";
  static constexpr std::string_view spanish = "escala";
  static constexpr std::string_view settings = "metric.average-utilization, metric.average-value";
  static constexpr Text says{"{node} scales from {from} to {to} {to:pod|pods}",
                             "{node} escala de {from} a {to} {to:pod|pods}"};
  std::uint32_t from = 0, to = 0;
  static void fields(Fields<Scales>& f) {
    f("from", &Scales::from, {"previous number of pods", "número anterior de pods"});
    f("to", &Scales::to, {"new number of pods", "nuevo número de pods"});
  }
};

/// Mark: pods are wanted, and no node is free for them.
struct FailedScheduling {
  static constexpr std::string_view name = "failed-scheduling";
  static constexpr std::string_view spanish = "sin nodo libre";
  static constexpr std::string_view withholds = "node.ready";
  static constexpr Text says{"{node} finds no node for {pods} {pods:pod|pods}",
                             "{node} no encuentra nodo para {pods} {pods:pod|pods}"};
  static constexpr Text because{"all nodes with a pod in their stack are taken, or do not answer",
                                "todos los nodos con un pod en su pila están ocupados o no responden"};
  std::uint32_t pods = 0;
  static void fields(Fields<FailedScheduling>& f) {
    f("pods", &FailedScheduling::pods, {"pods without a node", "pods sin nodo"});
  }
};

/// Marked once, until the metric asks for no more pods than are allowed.
struct AtMaxReplicas {
  static constexpr std::string_view name = "at-max-replicas";
  static constexpr std::string_view spanish = "en el máximo";
  static constexpr std::string_view withholds = "node.replicas, node.ready, node.ready-replicas";
  static constexpr std::string_view settings = "max-replicas";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} adds no more pods", "{node} no añade más pods"};
  static constexpr Text because{"the load asks for {wanted}, and max-replicas is {most}",
                                "la carga pide {wanted}, y max-replicas vale {most}"};
  std::uint32_t wanted = 0, most = 0;
  static void fields(Fields<AtMaxReplicas>& f) {
    f("wanted", &AtMaxReplicas::wanted, {"the recommended pods", "los pods recomendados"});
    f("most", &AtMaxReplicas::most, {"the allowed pods", "los pods permitidos"});
  }
};

/// Marked once, until the autoscaler adds pods or the metric asks for no more.
struct ScaleUpWaits {
  static constexpr std::string_view name = "scale-up-waits";
  static constexpr std::string_view spanish = "escalado aplazado";
  static constexpr std::string_view withholds = "node.replicas, node.ready, node.ready-replicas";
  static constexpr std::string_view settings =
      "scale-up-stabilization-window, scale-up-period, scale-up-select-policy";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} adds no pod yet", "{node} todavía no añade pods"};
  static constexpr Text because{
      "the load asks for {wanted}, but its scale-up window or policy keeps {current}",
      "la carga pide {wanted}, pero su ventana o su política de escalado mantiene {current}"};
  std::uint32_t wanted = 0;
  std::uint32_t current = 0;
  static void fields(Fields<ScaleUpWaits>& f) {
    f("wanted", &ScaleUpWaits::wanted, {"the recommended pods", "los pods recomendados"});
    f("current", &ScaleUpWaits::current, {"the present pods", "los pods actuales"});
  }
};

/// Mark: the first decision without a metric, after one that had a metric.
struct MetricsMissing {
  static constexpr std::string_view name = "metrics-missing";
  static constexpr std::string_view spanish = "sin métricas";
  static constexpr std::string_view withholds = "node.replicas, node.ready, node.ready-replicas, node.scales";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} stops scaling", "{node} deja de escalar"};
  static constexpr Text because{"no ready pod reports its metric", "ningún pod listo informa de su métrica"};
};

/// Marked once, until requests stop waiting or the metric asks for more pods.
struct CpuBelowTarget {
  static constexpr std::string_view name = "cpu-below-target";
  static constexpr std::string_view spanish = "CPU baja";
  static constexpr std::string_view withholds = "node.replicas, node.ready, node.ready-replicas, node.scales";
  static constexpr std::string_view settings = "metric";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} adds no pod, although requests queue in all pods",
                             "{node} no añade pods, aunque todos tienen peticiones en cola"};
  static constexpr Text because{
      "the metric is processor use, which is {used}% with a target of {target}%; waiting uses no processor",
      "la métrica es el uso de procesador, que es del {used} % con un objetivo del {target} %; esperar no gasta procesador"};
  std::int64_t used = 0, target = 0;
  static void fields(Fields<CpuBelowTarget>& f) {
    f("used", &CpuBelowTarget::used, {"average utilization, in percent", "uso medio, en porcentaje"});
    f("target", &CpuBelowTarget::target, {"target utilization, in percent", "uso objetivo, en porcentaje"});
  }
};

/// The default is that of an autoscaler without `metrics`.
struct CpuMetric {
  static constexpr std::string_view name = "cpu";
  static constexpr Text help{"CPU utilization of the pods", "uso de CPU de los pods"};
  Probability average_utilization{0.8};
  static void fields(Fields<CpuMetric>& f);
};
struct RequestsMetric {
  static constexpr std::string_view name = "requests";
  static constexpr Text help{"requests per pod, waiting or in service",
                             "peticiones por pod, en espera o en servicio"};
  std::uint32_t average_value = 10;
  static void fields(Fields<RequestsMetric>& f);
};

struct Autoscaler {
  static constexpr std::string_view name = "autoscaler";
  static constexpr std::string_view real_programs = "Kubernetes";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms =
      "HPA, autoscaling, elasticity, Kubernetes, escalado automático, elasticidad";
  static constexpr Text about{
      "starts and stops pods to match the load, like the Horizontal Pod Autoscaler of Kubernetes",
      "arranca y detiene pods según la carga, como el Horizontal Pod Autoscaler de Kubernetes"};
  static constexpr Guarantee guarantees[] = {
      {"bounds",
       {"There are never more than `max-replicas` pods, not counting terminating pods.",
        "Nunca hay más de `max-replicas` pods, sin contar los que están terminando."}},
      {"no hurry down",
       {"A pod is stopped only after fewer pods have been enough for the whole `scale-down-stabilization-window`.",
        "Un pod solo se detiene cuando han bastado menos pods durante todo `scale-down-stabilization-window`."}}};

  struct Config {
    NodeSet pods;
    std::uint32_t replicas = 0;
    std::uint32_t min_replicas = 1;
    std::uint32_t max_replicas = 1;
    std::variant<CpuMetric, RequestsMetric> metric;
    Probability tolerance{0.1};
    Duration sync_period = std::chrono::seconds{15};
    Duration metric_resolution = std::chrono::seconds{15};
    Duration cpu_initialization_period = std::chrono::minutes{5};
    std::uint32_t scale_up_percent = 100;
    std::uint32_t scale_up_pods = 4;
    Duration scale_up_period = std::chrono::seconds{15};
    Duration scale_up_stabilization_window{0};
    SelectPolicy scale_up_select_policy = SelectPolicy::max;
    std::uint32_t scale_down_percent = 100;
    std::uint32_t scale_down_pods = 0;
    Duration scale_down_period = std::chrono::seconds{15};
    Duration scale_down_stabilization_window = std::chrono::seconds{300};
    SelectPolicy scale_down_select_policy = SelectPolicy::max;
    static void fields(Fields<Config>& f);
  };
  struct Durable {
    /// How many pods there should be; 0 until the first start.
    std::uint32_t replicas = 0;
    /// The nodes that have one.
    NodeSet placed;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::server_of(pods::Port::name)};
  using Serves = List<pods::Watch, pods::Metrics>;
  using Calls = List<pods::Port>;
  using MayUse = List<k8s::Scalable>;
  using Marks = List<Scales, FailedScheduling, AtMaxReplicas, ScaleUpWaits, MetricsMissing, CpuBelowTarget>;
  enum class Timer : std::uint8_t { sync, scrape };
  static constexpr std::string_view timer_names[] = {"sync", "scrape"};

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);

  void on_start(Context<Autoscaler>& ctx);
  void on_configured(Context<Autoscaler>& ctx);
  void on_message(Context<Autoscaler>& ctx, NodeId from, const pods::PodIs& pod);
  void on_message(Context<Autoscaler>& ctx, NodeId from, const pods::UseIs& use);
  void on_timer(Context<Autoscaler>& ctx, Timer timer);

  static std::vector<UserText> refuse(const Config& config, const Surroundings&);
  static void observe(Observed<Autoscaler>& o);
  static void badge(const Autoscaler& self, Badge& b);
  static void views(Views<Autoscaler>& v);

 private:
  using Ctx = Context<Autoscaler>;
  struct Known {
    pods::State state = pods::State::off;
    LocalTime since{};
    /// When its start was first heard of. Nothing for a pod that ran before.
    std::optional<LocalTime> started;
    /// The last counters, and whether they came since the last scrape.
    std::optional<pods::UseIs> counters;
    bool answered = false;
    /// In thousandths, as the metric wants it.
    std::optional<std::int64_t> value;
    /// It has had a value since it started.
    bool was_measured = false;
    /// Readings in a row with a queue behind workers that are off the processor.
    std::uint32_t stalled_readings = 0;
  };

  void arm_rhythms(Ctx& ctx);
  void scrape(Ctx& ctx);
  void sync(Ctx& ctx);
  PodMetrics metrics(Ctx& ctx) const;
  /// Whether requests have queued in each ready pod for several readings. False without such pods.
  bool are_pods_stalled() const;
  /// Sets the number of pods, and says why.
  void scale(Ctx& ctx, std::uint32_t replicas);
  /// Orders pods to start or to end until there are as many as there should be.
  void place(Ctx& ctx);
  /// The pod that is missed least: one that is not ready, else the one that has been for the shortest time.
  NodeId next_to_end() const;

  std::map<NodeId, Known> pods_;
  ScalingHistory history_;
  /// The average at the last sync, in the unit of the target.
  std::int64_t average_ = 0;
  /// The outcome of the last sync, for the marks.
  bool is_at_most_ = false, is_held_back_ = false, had_metrics_ = false, ignores_queues_ = false;
  /// Pods without a node that were told of.
  std::uint32_t unscheduled_ = 0;
};

}  // namespace netsplit::autoscaling

namespace netsplit {
using autoscaling::Autoscaler;
}  // namespace netsplit
