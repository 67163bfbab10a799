// Finds pods that cannot work with the rest of the scenario.

#include <algorithm>
#include <utility>

#include "sim/base/law.hpp"
#include "sim/base/say.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/autoscaler/autoscaler.hpp"
#include "sim/protocols/deployment/deployment.hpp"
#include "sim/protocols/pod/pod.hpp"

namespace netsplit {
namespace {

constexpr Text kPodNeverStarts{
    "no autoscaler or deployment starts these pods, so the protocols above them never run",
    "ningún autoscaler ni deployment arranca estos pods, así que los protocolos que tienen encima nunca se ejecutan"};
constexpr Text kPodNeverStartsFix{"add a node with an autoscaler whose \"pods\" include them, or remove pod",
                                  "añada un nodo con un autoscaler que los incluya en \"pods\", o quite pod"};
constexpr Text kPodNotLowest{"{} is below it, so the kubelet hangs and crashes with the process",
                             "tiene debajo {}, así que el kubelet se cuelga y cae junto con el proceso"};
constexpr Text kPodNotLowestFix{"make pod the first layer of the stack",
                                "ponga pod como primera capa de la pila"};
constexpr Text kPodIsEmpty{"no protocol is above it, so the pods run nothing",
                           "no tiene ningún protocolo encima, así que los pods no ejecutan nada"};
constexpr Text kPodIsEmptyFix{"write the stack as [\"pod\", \"server\"]",
                              "escriba la pila como [\"pod\", \"server\"]"};
constexpr Text kPodProbesFail{"{} answers no probes, so every probe fails",
                              "{} no responde a las sondas, así que todas fallan"};
constexpr Text kPodProbesFailFix{"use server or service in the pod, or remove the probes",
                                 "use server o service en el pod o quite las sondas"};
constexpr Text kPodThreshold{
    "Kubernetes demands a success-threshold of 1 for liveness and startup probes",
    "Kubernetes exige que success-threshold sea 1 en las sondas de liveness y de startup"};
constexpr Text kPodThresholdFix{"remove that key", "quite esa clave"};
constexpr Text kPodHasNoMetric{"{} does not report its load, so the autoscaler never adds a pod",
                               "{} no informa de su carga, así que el autoscaler nunca añade un pod"};
constexpr Text kPodHasNoMetricFix{
    "use server or service in the pod, or make \"min-replicas\" equal to \"max-replicas\"",
    "use server o service en el pod, o iguale \"min-replicas\" a \"max-replicas\""};
constexpr Text kPodCalledDirectly{"{0} on {1} also sends requests to pods that are off",
                                  "{0}, en «{1}», también envía peticiones a pods apagados"};
constexpr Text kPodsBypassed{
    "requests go to fixed pods, so the pods that the autoscaler adds get none",
    "las peticiones van a pods fijos, así que los que añade el autoscaler no reciben ninguna"};
constexpr Text kPodCalledDirectlyFix{"put a load-balancer before the pods, and name it in \"{}\"",
                                     "ponga un load-balancer delante de los pods y nómbrelo en \"{}\""};

std::ptrdiff_t pods_among(const NodeSet& nodes, const Surroundings& around) {
  return std::ranges::lower_bound(nodes, NodeId{around.first.value + around.count}) -
         std::ranges::lower_bound(nodes, around.first);
}

/// Null if there is none. An autoscaler in one of the pods cannot start them.
const Autoscaler::Config* autoscaler_of(const Surroundings& around) {
  for (const NodeId node : around.deployment->groups()) {
    const auto* scaler = around.deployment->config<Autoscaler>(node);
    const bool is_inside =
        node == around.first && around.deployment->layers(node).front().protocol->name == Pod::name;
    if (scaler != nullptr && !is_inside && (scaler->pods.empty() || pods_among(scaler->pods, around) > 0))
      return scaler;
  }
  return nullptr;
}

/// Null if there is none.
const k8s::Controller::Config* controller_of(const Surroundings& around) {
  for (const NodeId node : around.deployment->groups()) {
    const auto* controller = around.deployment->config<k8s::Controller>(node);
    if (controller != nullptr && node != around.first &&
        (controller->pods.empty() || pods_among(controller->pods, around) > 0))
      return controller;
  }
  return nullptr;
}

/// Pods start by themselves unless the scenario has a controller. A user's own controller may start them.
bool waits_in_vain(const Deployment& deployment) {
  bool has_controller = false;
  for (const NodeId node : deployment.groups()) {
    if (deployment.runs(node, Autoscaler::name) || deployment.runs(node, k8s::Controller::name))
      has_controller = true;
    else if (deployment.serves(node, pods::Metrics::name)) return false;
  }
  return has_controller;
}

bool is_balancer_used(const Deployment& deployment) {
  const auto watches_pods = [&](NodeId node) { return deployment.serves(node, pods::Watch::name); };
  for (const NodeId node : deployment.groups())
    for (const Deployment::Layer& layer : deployment.layers(node))
      for (const NamedNodes& named : layer.named)
        if (std::ranges::any_of(named.nodes, watches_pods)) return true;
  return false;
}

/// Layers that do not watch pods, and send to more of them than always run.
std::vector<Mismatch> direct_callers(const Surroundings& around, std::uint32_t always_running) {
  std::vector<Mismatch> found;
  for (const NodeId node : around.deployment->groups())
    for (const Deployment::Layer& layer : around.deployment->layers(node))
      for (const NamedNodes& named : layer.named)
        if (!named.field->port.empty() && !has_name(layer.protocol->serves, pods::Watch::name) &&
            std::cmp_greater(pods_among(named.nodes, around), always_running))
          found.push_back({say(kPodCalledDirectly, layer.protocol->name, around.deployment->name(node)),
                           say(kPodCalledDirectlyFix, named.field->name)});
  return found;
}

/// Times of a pod that contradict each other.
std::vector<Mismatch> contradicting_times(const Pod::Config& config) {
  constexpr Text kHookTooLong{
      "pre-stop uses the whole termination-grace-period, so the process gets only 2 s to shut down",
      "pre-stop agota termination-grace-period, así que el proceso solo tiene 2 s para apagarse"};
  constexpr Text kLongerGrace{"raise termination-grace-period", "aumente termination-grace-period"};
  constexpr Text kNeverStarts{
      "start-up takes longer than the {} allows, so every new container is killed",
      "start-up dura más de lo que permite la {}, así que ningún contenedor nuevo llega a arrancar"};
  constexpr Text kMorePatience{"raise its initial-delay or its failure-threshold",
                               "aumente su initial-delay o su failure-threshold"};
  std::vector<Mismatch> found;
  if (config.pre_stop > Duration{0} && config.pre_stop >= config.termination_grace_period)
    found.push_back({say(kHookTooLong), say(kLongerGrace)});
  const auto* const startup = std::get_if<HttpGetProbe>(&config.startup_probe);
  const auto* const probe = startup != nullptr ? startup : std::get_if<HttpGetProbe>(&config.liveness_probe);
  if (probe == nullptr) return found;
  const Duration probed = draw(config.start_up, 0.0) - probe->initial_delay - Duration{1};
  if (probed > Duration{0} && probed / probe->period >= std::int64_t{probe->failure_threshold})
    found.push_back(
        {say(kNeverStarts, startup != nullptr ? "startup-probe" : "liveness-probe"), say(kMorePatience)});
  return found;
}

}  // namespace

std::vector<Mismatch> Pod::mismatches(const Config& config, const Surroundings& around) {
  const Deployment& deployment = *around.deployment;
  const Autoscaler::Config* scaler = autoscaler_of(around);
  const k8s::Controller::Config* controller = controller_of(around);
  if (scaler == nullptr && controller == nullptr && waits_in_vain(deployment))
    return {{say(kPodNeverStarts), say(kPodNeverStartsFix)}};
  const bool scales = scaler != nullptr && scaler->min_replicas < scaler->max_replicas;
  std::vector<Mismatch> found = direct_callers(around, scaler != nullptr       ? scaler->min_replicas
                                                       : controller != nullptr ? controller->replicas
                                                                               : around.count);
  if (found.empty() && scales && !is_balancer_used(deployment)) {
    found = direct_callers(around, 0);
    for (Mismatch& one : found) one.what = say(kPodsBypassed);
  }
  const std::string& top = deployment.layers(around.first).back().protocol->name;
  // A container below its pod is reported for its order.
  if (top == name && deployment.uses(around.first, Container::name)) return found;
  if (top == name) return {{say(kPodIsEmpty), say(kPodIsEmptyFix)}};
  if (const std::string& bottom = deployment.layers(around.first).front().protocol->name; bottom != name)
    found.push_back({say(kPodNotLowest, bottom), say(kPodNotLowestFix)});
  for (const ProbeSettings* const settings : {&config.liveness_probe, &config.startup_probe})
    if (const auto* probe = std::get_if<HttpGetProbe>(settings);
        probe != nullptr && probe->success_threshold != 1)
      found.push_back({say(kPodThreshold), say(kPodThresholdFix)});
  for (Mismatch& one : contradicting_times(config)) found.push_back(std::move(one));
  if (deployment.uses(around.first, Container::name)) return found;
  const bool has_probes = std::holds_alternative<HttpGetProbe>(config.liveness_probe) ||
                          std::holds_alternative<HttpGetProbe>(config.readiness_probe) ||
                          std::holds_alternative<HttpGetProbe>(config.startup_probe);
  if (has_probes && !deployment.uses(around.first, k8s::OwnPod::name))
    found.push_back({say(kPodProbesFail, top), say(kPodProbesFailFix)});
  if (scales) found.push_back({say(kPodHasNoMetric, top), say(kPodHasNoMetricFix)});
  return found;
}

}  // namespace netsplit
