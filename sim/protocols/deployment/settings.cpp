#include "sim/protocols/deployment/settings.hpp"

#include <algorithm>
#include <string>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/deployment/deployment.hpp"

namespace netsplit::k8s {
namespace {

constexpr Text kNodeOfPod{"the node of the pod", "el nodo del pod"};

/// The pods that "2" or "25%" stands for, in hundredths.
std::uint64_t hundredths_of(const Label& amount, std::uint32_t replicas) {
  const std::string text = amount.text();
  const std::uint64_t number = parse_leading_number<std::uint64_t>(text).value_or(0);
  return number * (text.ends_with('%') ? replicas : 100);
}

}  // namespace

std::uint32_t RollingUpdate::surge(std::uint32_t replicas) const {
  return static_cast<std::uint32_t>((hundredths_of(max_surge, replicas) + 99) / 100);
}

/// ResolveFenceposts: if both amounts are 0, one pod may be unavailable.
std::uint32_t RollingUpdate::unavailable(std::uint32_t replicas) const {
  const auto pods = static_cast<std::uint32_t>(hundredths_of(max_unavailable, replicas) / 100);
  return std::min(pods == 0 && surge(replicas) == 0 ? 1 : pods, replicas);
}

void RollingUpdate::fields(Fields<RollingUpdate>& f) {
  f("max-surge", &RollingUpdate::max_surge,
    {"pods that may exist beyond replicas", "pods que puede haber por encima de replicas"})
      .count_or_share();
  f("max-unavailable", &RollingUpdate::max_unavailable,
    {"pods that may be missing from replicas", "pods que pueden faltar respecto a replicas"})
      .count_or_share()
      .may_become("0");
}

void StatefulSet::fields(Fields<StatefulSet>& f) {
  static constexpr std::string_view kPolicies[] = {"ordered-ready", "parallel"};
  f.word("pod-management-policy", &StatefulSet::pod_management_policy, kPolicies,
         {"whether a pod is created only when all before it are ready",
          "si un pod solo se crea cuando están listos todos los anteriores"});
}

void ControllerSettings::fields(Fields<ControllerSettings>& f) {
  f("replicas", &ControllerSettings::replicas, {"pods that should run", "pods que debe haber en marcha"})
      .at_most(1000);
  f("pods", &ControllerSettings::pods,
    {"nodes that can run one of its pods; default: all nodes with a pod in their stack",
     "nodos que pueden ejecutar uno de sus pods; por defecto, todos los que tienen un pod en su pila"})
      .sends_to(Kubelet::name);
  f("strategy", &ControllerSettings::strategy,
    {"how a rollout replaces the pods", "cómo sustituye los pods un despliegue"});
  f("min-ready", &ControllerSettings::min_ready,
    {"time that a pod must be ready before it counts as available",
     "tiempo que debe llevar listo un pod para contar como disponible"})
      .synonyms("min-ready-seconds")
      .may_raise()
      .may_become("10s");
  f("progress-deadline", &ControllerSettings::progress_deadline,
    {"time without progress after which a rollout is reported as stalled",
     "tiempo sin avances tras el que se informa de que un despliegue está atascado"});
  f("node-monitor-grace-period", &ControllerSettings::node_monitor_grace_period,
    {"silence of a host after which its pods are unready",
     "silencio de una máquina tras el que sus pods dejan de estar listos"});
  f("toleration", &ControllerSettings::toleration,
    {"further time after which these pods are evicted",
     "tiempo adicional tras el que se desalojan esos pods"})
      .synonyms("toleration-seconds")
      .may_lower();
  f("endpoints-lag", &ControllerSettings::endpoints_lag,
    {"time until balancers learn that a pod is ready or gone",
     "tiempo hasta que los balanceadores saben que un pod está listo o ya no está"})
      .assumed();
  static constexpr std::string_view kReleases[] = {"kubernetes", "kubernetes-1.33"};
  f.word(
       "like", &ControllerSettings::like, kReleases,
       {"the release of Kubernetes whose rules apply; any version, as in 1.37; without one: the newest",
        "la versión de Kubernetes cuyas reglas se aplican; admite cualquiera, como 1.37; sin ella, la más reciente"})
      .with_version();
}

void Rollout::fields(Fields<Rollout>& f) {
  f("version", &Rollout::version,
    {"the new version; 0: the highest so far plus 1", "la versión nueva; 0: la más alta hasta ahora más 1"})
      .at_most(1'000'000);
  f("never-ready", &Rollout::never_ready,
    {"its pods never finish their start-up", "sus pods nunca terminan de arrancar"});
}

void DeletePod::fields(Fields<DeletePod>& f) {
  f("pod", &DeletePod::pod, kNodeOfPod).required();
  f("force", &DeletePod::force,
    {"forgets the pod at once, although it may still run",
     "olvida el pod al momento, aunque puede que siga en marcha"});
}

void RolledOut::fields(Fields<RolledOut>& f) {
  f("version", &RolledOut::version, {"the new version", "la versión nueva"});
  f("fewest", &RolledOut::fewest,
    {"the fewest ready pods during the rollout", "el mínimo de pods listos durante el despliegue"});
  f("took", &RolledOut::took, {"duration of the rollout", "duración del despliegue"});
}

void PodDeleted::fields(Fields<PodDeleted>& f) { f("pod", &PodDeleted::pod, kNodeOfPod); }
void HostLost::fields(Fields<HostLost>& f) { f("pod", &HostLost::pod, kNodeOfPod); }
void Evicted::fields(Fields<Evicted>& f) { f("pod", &Evicted::pod, kNodeOfPod); }

std::vector<Mismatch> Controller::mismatches(const Config& config, const Surroundings& around) {
  constexpr Text kTooFewNodes{
      "\"replicas\" is {0}, but only {1} {1:node|nodes} can run a pod",
      "\"replicas\" es {0}, pero solo {1} {1:nodo puede|nodos pueden} ejecutar un pod"};
  constexpr Text kMoreNodes{"add nodes with a pod: each holds one",
                            "añada nodos con pod: cada uno aloja uno"};
  constexpr Text kRival{"{} manages some of the same pods", "«{}» gestiona algunos de los mismos pods"};
  constexpr Text kOneController{
      "give each its own nodes in \"pods\", or write one stack as [\"deployment\", \"autoscaler\"]",
      "dé a cada uno sus propios nodos en \"pods\", o escriba una sola pila como [\"deployment\", \"autoscaler\"]"};
  const Deployment& all = *around.deployment;
  if (around.count > 1) return {{say(kRival, all.name(NodeId{around.first.value + 1})), say(kOneController)}};
  for (const NodeId node : all.groups()) {
    if (node == around.first) continue;
    for (const Deployment::Layer& layer : all.layers(node)) {
      if (!has_name(layer.protocol->serves, Api::name) &&
          !has_name(layer.protocol->serves, pods::Metrics::name))
        continue;
      if (config.pods.empty() || layer.named.empty() || layer.named.front().nodes.empty() ||
          !set_intersection(config.pods, layer.named.front().nodes).empty())
        return {{say(kRival, all.name(node)), say(kOneController)}};
      break;
    }
  }
  const std::size_t nodes = config.pods.empty() ? all.nodes_serving(Kubelet::name) : config.pods.size();
  if (nodes == 0 || config.replicas <= nodes) return {};
  return {{say(kTooFewNodes, config.replicas, nodes), say(kMoreNodes)}};
}

void Controller::observe(Observed<Controller>& o) {
  const auto count = [](bool fresh) {
    return [fresh](const Controller& c) {
      return std::count_if(c.durable.pods.begin(), c.durable.pods.end(), [&](const PodRecord& pod) {
        return !pod.is_terminating && c.is_fresh(pod) == fresh;
      });
    };
  };
  o.number("ready-replicas", [](const Controller& c) { return c.ready_pods().size(); },
           {"pods that are ready and not terminating", "pods listos que no están terminando"});
  o.number("updated-replicas", count(true), {"pods of the current version", "pods de la versión actual"});
  o.number(
      "old-replicas", count(false),
      {"pods of other versions that are not terminating", "pods de otras versiones que no están terminando"});
  o.nodes("endpoints", [](const Controller& c) { return c.published_.ready; },
          {"nodes whose pods get requests", "nodos cuyos pods reciben peticiones"});
}

void Controller::badge(const Controller& self, Badge& b) {
  b.count({"ready", "listos"}, self.ready_pods().size());
  b.value({"wants version", "pide la versión"}, self.durable.wanted.version);
  if (!self.durable.rollout) return;
  const Duration limit = b.config<Config>().progress_deadline;
  b.timer({"the progress deadline", "el plazo de avance"}, Timer::deadline, limit);
  if (!b.deadline(Timer::deadline))
    b.caption(CaptionRank::harm,
              {"[The rollout of version {1} is stuck:] its progress deadline has passed.",
               "[El despliegue de la versión {1} está atascado:] ha vencido su plazo."},
              {Value::count(self.durable.wanted.version)});
  const Duration lasted = std::chrono::floor<std::chrono::seconds>(b.now() - self.durable.rollout->began);
  const auto ready = std::ranges::count_if(self.durable.pods, [&](const PodRecord& pod) {
    return self.is_fresh(pod) && pod.ready_since && !pod.is_terminating;
  });
  b.caption(CaptionRank::activity,
            {"After {4} of rolling out version {1}, {2} of {3} new pods {2:is|are} ready.",
             "Tras {4} de despliegue de la versión {1}, {2} de {3} pods nuevos {2:está listo|están listos}."},
            {Value::count(self.durable.wanted.version), Value::count(ready),
             Value::count(self.durable.replicas), Value::quantity(Unit::duration, lasted.count())});
}

}  // namespace netsplit::k8s
