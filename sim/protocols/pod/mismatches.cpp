// Finds pods that cannot work with the rest of the scenario.

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/autoscaler/autoscaler.hpp"
#include "sim/protocols/pod/pod.hpp"

namespace netsplit {
namespace {

constexpr Text kPodNeverStarts{
    "no autoscaler starts these pods, so the protocols above them never run",
    "ningún autoscaler arranca estos pods, así que los protocolos que tienen encima nunca se ejecutan"};
constexpr Text kPodNeverStartsFix{"add a node with an autoscaler whose \"pods\" include them, or remove pod",
                                  "añada un nodo con un autoscaler que los incluya en \"pods\", o quite pod"};
constexpr Text kPodIsEmpty{"no protocol is above it, so the pods run nothing",
                           "no tiene ningún protocolo encima, así que los pods no ejecutan nada"};
constexpr Text kPodIsEmptyFix{"write the stack as [\"pod\", \"server\"]",
                              "escriba la pila como [\"pod\", \"server\"]"};
constexpr Text kPodProbesFail{"{} answers no probes, so every probe fails",
                              "{} no responde a las sondas, así que todas fallan"};
constexpr Text kPodProbesFailFix{"use server in the pod, or remove the probes",
                                 "use server en el pod o quite las sondas"};
constexpr Text kPodHasNoMetric{"{} does not report its load, so the autoscaler never adds a pod",
                               "{} no informa de su carga, así que el autoscaler nunca añade un pod"};
constexpr Text kPodHasNoMetricFix{"use server in the pod, or make \"min-replicas\" equal to \"max-replicas\"",
                                  "use server en el pod, o iguale \"min-replicas\" a \"max-replicas\""};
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

}  // namespace

std::vector<Mismatch> Pod::mismatches(const Config& config, const Surroundings& around) {
  const Deployment& deployment = *around.deployment;
  const Autoscaler::Config* scaler = autoscaler_of(around);
  if (scaler == nullptr) {
    const auto has_own_controller = [&](NodeId node) {
      return deployment.serves(node, pods::Metrics::name) && !deployment.runs(node, Autoscaler::name);
    };
    if (std::ranges::any_of(deployment.groups(), has_own_controller)) return {};
    return {{say(kPodNeverStarts), say(kPodNeverStartsFix)}};
  }
  std::vector<Mismatch> found = direct_callers(around, scaler->min_replicas);
  if (found.empty() && scaler->min_replicas < scaler->max_replicas && !is_balancer_used(deployment)) {
    found = direct_callers(around, 0);
    for (Mismatch& one : found) one.what = say(kPodsBypassed);
  }
  if (deployment.uses(around.first, Container::name)) return found;
  const std::string& top = deployment.layers(around.first).back().protocol->name;
  if (top == name) return {{say(kPodIsEmpty), say(kPodIsEmptyFix)}};
  if (std::holds_alternative<HttpGetProbe>(config.liveness_probe) ||
      std::holds_alternative<HttpGetProbe>(config.readiness_probe))
    found.push_back({say(kPodProbesFail, top), say(kPodProbesFailFix)});
  if (scaler->min_replicas < scaler->max_replicas)
    found.push_back({say(kPodHasNoMetric, top), say(kPodHasNoMetricFix)});
  return found;
}

}  // namespace netsplit
