// The settings of an autoscaler, and what can be seen of it.

#include "sim/base/say.hpp"
#include "sim/protocols/autoscaler/autoscaler.hpp"

namespace netsplit::autoscaling {
namespace {

constexpr Text kNoNumber{
    "min-replicas is {0}, more than max-replicas, which is {1}: lower the first or raise the second",
    "min-replicas es {0}, más que max-replicas, que es {1}: baje el primero o suba el segundo"};

constexpr Duration kShortest = std::chrono::microseconds{1};

}  // namespace

void CpuMetric::fields(Fields<CpuMetric>& f) {
  f("average-utilization", &CpuMetric::average_utilization,
    {"target CPU utilization of the pods", "objetivo de uso de CPU de los pods"})
      .at_least(10'000'000'000)
      .may_become("50%");
}

void RequestsMetric::fields(Fields<RequestsMetric>& f) {
  f("average-value", &RequestsMetric::average_value,
    {"target number of requests per pod", "objetivo de peticiones por pod"})
      .at_least(1)
      .may_lower();
}

std::vector<Mismatch> Autoscaler::mismatches(const Config& config, const Surroundings& around) {
  constexpr Text kShared{
      "{} manages some of the same pods, and each undoes the decisions of the other",
      "«{}» gestiona algunos de los mismos pods, y cada uno deshace las decisiones del otro"};
  constexpr Text kOwnPods{"keep one autoscaler, or give each its own nodes in \"pods\"",
                          "deje un solo autoscaler, o dé a cada uno sus propios nodos en \"pods\""};
  const Deployment& deployment = *around.deployment;
  if (around.count > 1)
    return {{say(kShared, deployment.name(NodeId{around.first.value + 1})), say(kOwnPods)}};
  for (const NodeId node : deployment.groups()) {
    const Config* other = node < around.first ? deployment.config<Autoscaler>(node) : nullptr;
    if (other != nullptr &&
        (other->pods.empty() || config.pods.empty() || !set_intersection(other->pods, config.pods).empty()))
      return {{say(kShared, deployment.name(node)), say(kOwnPods)}};
  }
  return {};
}

void Autoscaler::Config::fields(Fields<Config>& f) {
  f("pods", &Config::pods,
    {"nodes that can run one of its pods; default: all nodes with a pod in their stack",
     "nodos que pueden ejecutar uno de sus pods; por defecto, todos los que tienen un pod en su pila"})
      .sends_to(pods::Port::name);
  f("replicas", &Config::replicas,
    {"pods already running at the start; 0: min-replicas",
     "pods ya en marcha al principio; 0: min-replicas"});
  f("min-replicas", &Config::min_replicas, {"minimum number of pods", "mínimo de pods"}).at_least(1);
  f("max-replicas", &Config::max_replicas, {"maximum number of pods", "máximo de pods"})
      .at_least(1)
      .required()
      .may_raise();
  f("metric", &Config::metric,
    {"the metric to keep near its target, averaged over the pods",
     "la métrica que debe mantenerse cerca de su objetivo, promediada entre los pods"})
      .may_become("requests");
  f("tolerance", &Config::tolerance,
    {"no scaling while the metric is within this margin of its target",
     "no se escala mientras la métrica no se aleje de su objetivo más que este margen"});
  f("sync-period", &Config::sync_period, {"time between two decisions", "tiempo entre dos decisiones"})
      .at_least(kShortest)
      .may_lower();
  f("metric-resolution", &Config::metric_resolution,
    {"time between two readings of the metric; each reading is the mean over that time",
     "tiempo entre dos lecturas de la métrica; cada lectura es la media de ese intervalo"})
      .at_least(kShortest);
  f("cpu-initialization-period", &Config::cpu_initialization_period,
    {"time after its start during which a pod without a metric counts as not ready",
     "tiempo desde su arranque durante el que un pod sin métrica cuenta como no listo"});
  f("scale-up-percent", &Config::scale_up_percent,
    {"maximum pods added per period, as a percentage of the previous number; 0: policy off",
     "máximo de pods añadidos por periodo, en porcentaje de los que había; 0: política desactivada"})
      .may_raise();
  f("scale-up-pods", &Config::scale_up_pods,
    {"the same limit as a number of pods; 0: policy off",
     "el mismo límite, en número de pods; 0: política desactivada"})
      .may_raise();
  f("scale-up-period", &Config::scale_up_period, {"the period of those limits", "el periodo de esos límites"})
      .at_least(kShortest)
      .may_lower();
  f("scale-up-stabilization-window", &Config::scale_up_stabilization_window,
    {"scaling up uses the lowest recommendation in this window",
     "para añadir pods se usa la menor recomendación de esta ventana"})
      .may_lower();
  f.word("scale-up-select-policy", &Config::scale_up_select_policy, kSelectPolicies,
         {"max: the policy that allows more; min: the one that allows less; disabled: never more pods",
          "max: la política que más permite; min: la que menos; disabled: nunca más pods"})
      .may_become("max");
  f("scale-down-percent", &Config::scale_down_percent,
    {"maximum pods removed per period, as a percentage of the previous number; 0: policy off",
     "máximo de pods retirados por periodo, en porcentaje de los que había; 0: política desactivada"});
  f("scale-down-pods", &Config::scale_down_pods,
    {"the same limit as a number of pods; 0: policy off",
     "el mismo límite, en número de pods; 0: política desactivada"});
  f("scale-down-period", &Config::scale_down_period,
    {"the period of those limits", "el periodo de esos límites"})
      .at_least(kShortest);
  f("scale-down-stabilization-window", &Config::scale_down_stabilization_window,
    {"scaling down uses the highest recommendation in this window",
     "para quitar pods se usa la mayor recomendación de esta ventana"})
      .may_raise();
  f.word("scale-down-select-policy", &Config::scale_down_select_policy, kSelectPolicies,
         {"max: the policy that allows more; min: the one that allows less; disabled: never fewer pods",
          "max: la política que más permite; min: la que menos; disabled: nunca menos pods"});
}

std::vector<UserText> Autoscaler::refuse(const Config& config, const Surroundings&) {
  if (config.min_replicas <= config.max_replicas) return {};
  return {say(kNoNumber, config.min_replicas, config.max_replicas)};
}

void Autoscaler::badge(const Autoscaler& self, Badge& b) {
  b.value({"pods wanted", "pods pedidos"}, self.durable.replicas);
}

void Autoscaler::observe(Observed<Autoscaler>& o) {
  o.number("replicas", [](const Autoscaler& a) { return a.durable.replicas; },
           {"desired number of pods", "número deseado de pods"});
  o.nodes("ready",
          [](const Autoscaler& a) {
            NodeSet ready;
            for (const auto& [node, pod] : a.pods_)
              if (pod.state == pods::State::ready) ready.push_back(node);
            return ready;
          },
          {"nodes whose pod is ready", "nodos cuyo pod está listo"});
}

void Autoscaler::views(Views<Autoscaler>& v) {
  v.table("pods", {"last known state of the pods", "último estado conocido de los pods"})
      .column("node", ValueType::nodes, {"the node of the pod", "el nodo del pod"})
      .column("state", ValueType::word, {"state", "estado"})
      .column("metric", ValueType::number,
              {"last value: thousandths of a processor, or of a request",
               "último valor: milésimas de procesador o de petición"})
      .rows([](const Autoscaler& a, ViewRows& rows) {
        for (const auto& [node, pod] : a.pods_)
          rows.add(node, pods::kStates[static_cast<std::size_t>(pod.state)], pod.value.value_or(0));
      });
}

}  // namespace netsplit::autoscaling
