#pragma once
// The parameters, commands and marks of `deployment`. Names and defaults are those of Kubernetes.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/protocols/services/kubernetes.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::k8s {

struct RollingUpdate {
  static constexpr std::string_view name = "rolling-update";
  static constexpr Text help{"replaces some pods at a time", "sustituye unos pocos pods cada vez"};
  /// A number or a percentage.
  Label max_surge{"25%"}, max_unavailable{"25%"};
  static void fields(Fields<RollingUpdate>& f);

  /// In pods. A percentage is rounded up for the surge, and down for the unavailable pods.
  std::uint32_t surge(std::uint32_t replicas) const;
  std::uint32_t unavailable(std::uint32_t replicas) const;
};

struct Recreate {
  static constexpr std::string_view name = "recreate";
  static constexpr Text help{"ends all old pods before it creates a new one",
                             "termina todos los pods antiguos antes de crear uno nuevo"};
};

struct StatefulSet {
  static constexpr std::string_view name = "stateful-set";
  static constexpr Text help{
      "each pod keeps its node and its disk; an update replaces one at a time, the last first",
      "cada pod conserva su nodo y su disco; una actualización los sustituye de uno en uno, empezando por el último"};
  enum class Policy : std::uint8_t { ordered_ready, parallel };
  Policy pod_management_policy = Policy::ordered_ready;
  static void fields(Fields<StatefulSet>& f);
};

/// The release of Kubernetes whose rules apply.
enum class Rules : std::uint8_t { since_1_34, until_1_33 };

struct ControllerSettings {
  std::uint32_t replicas = 1;
  NodeSet pods;
  std::variant<RollingUpdate, Recreate, StatefulSet> strategy;
  Duration min_ready{0};
  Duration progress_deadline = std::chrono::seconds{600};
  Duration node_monitor_grace_period = kNodeMonitorGracePeriod;
  Duration toleration = std::chrono::seconds{300};
  /// An assumption: minSyncPeriod of kube-proxy.
  Duration endpoints_lag = std::chrono::seconds{1};
  Rules like = Rules::since_1_34;
  static void fields(Fields<ControllerSettings>& f);
};

struct Rollout {
  static constexpr std::string_view name = "rollout";
  static constexpr Text says{"{node} begins a rollout", "{node} empieza un despliegue"};
  static constexpr Text help{"replace all pods by those of another version",
                             "sustituye todos los pods por los de otra versión"};
  std::uint32_t version = 0;
  bool never_ready = false;
  static void fields(Fields<Rollout>& f);
};

struct DeletePod {
  static constexpr std::string_view name = "delete";
  static constexpr Text says{"{node} deletes the pod on {pod}", "{node} elimina el pod de {pod}"};
  static constexpr Text help{"delete one pod, which is then replaced",
                             "elimina un pod, que después se sustituye"};
  NodeId pod = kNobody;
  bool force = false;
  static void fields(Fields<DeletePod>& f);
};

struct RolledOut {
  static constexpr std::string_view name = "rolled-out";
  static constexpr std::string_view spanish = "fin del despliegue";
  static constexpr Text says{
      "{node} completes the rollout of version {version} in {took} (fewest ready pods: {fewest})",
      "{node} completa en {took} el despliegue de la versión {version} (mínimo de pods listos: {fewest})"};
  static constexpr Text because{"all new pods are available", "todos los pods nuevos están disponibles"};
  std::uint32_t version = 0, fewest = 0;
  Duration took{0};
  static void fields(Fields<RolledOut>& f);
};

struct RolloutStalls {
  static constexpr std::string_view name = "rollout-stalls";
  static constexpr std::string_view spanish = "despliegue parado";
  static constexpr Text says{"{node} reports a stalled rollout", "{node} informa de un despliegue atascado"};
  static constexpr Text because{"it made no progress within progress-deadline",
                                "no ha avanzado dentro de progress-deadline"};
};

struct PodDeleted {
  static constexpr std::string_view name = "pod-deleted";
  static constexpr std::string_view spanish = "pod eliminado";
  static constexpr Text says{"{node} ends the pod on {pod}", "{node} termina el pod de {pod}"};
  NodeId pod;
  static void fields(Fields<PodDeleted>& f);
};

struct HostLost {
  static constexpr std::string_view name = "host-lost";
  static constexpr std::string_view spanish = "máquina perdida";
  static constexpr Text says{"{node} marks the pod on {pod} as unready",
                             "{node} marca como no listo el pod de {pod}"};
  NodeId pod;
  static void fields(Fields<HostLost>& f);
};

struct Evicted {
  static constexpr std::string_view name = "evicted";
  static constexpr std::string_view spanish = "pod desalojado";
  static constexpr std::string_view ends = "eviction-waits";
  static constexpr std::string_view settings = "toleration";
  static constexpr Text says{"{node} evicts the pod on {pod}", "{node} desaloja el pod de {pod}"};
  NodeId pod;
  static void fields(Fields<Evicted>& f);
};

/// Source: kubernetes.io, "Force Delete StatefulSet Pods".
struct ReplacementWaits {
  static constexpr std::string_view name = "replacement-waits";
  static constexpr std::string_view spanish = "no lo sustituye";
  static constexpr std::string_view withholds = "node.ready-replicas, node.endpoints";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not replace the evicted pod on {pod}",
                             "{node} no sustituye el pod desalojado de {pod}"};
  static constexpr Text because{"a StatefulSet waits until the host confirms the end of the pod",
                                "un StatefulSet espera a que la máquina confirme que el pod ha terminado"};
  NodeId pod;
  static void fields(Fields<ReplacementWaits>& f) {
    f("pod", &ReplacementWaits::pod, {"the node of the pod", "el nodo del pod"});
  }
};

struct PodPending {
  static constexpr std::string_view name = "pod-pending";
  static constexpr std::string_view spanish = "pod pendiente";
  static constexpr std::string_view withholds =
      "node.ready-replicas, node.updated-replicas, node.endpoints, node.rolled-out";
  static constexpr Text says{"{node} cannot place a new pod", "{node} no puede colocar un pod nuevo"};
  static constexpr Text because{"no healthy node is free", "no queda libre ningún nodo sano"};
};

/// Mark: a lost host keeps its pod for now. Marked once, until the host reports again.
struct EvictionWaits {
  static constexpr std::string_view name = "eviction-waits";
  static constexpr std::string_view spanish = "desalojo aplazado";
  static constexpr std::string_view withholds = "node.evicted, node.ready-replicas, node.endpoints";
  static constexpr std::string_view settings = "toleration";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not replace the pod on {pod} yet",
                             "{node} todavía no sustituye el pod de {pod}"};
  static constexpr Text because{
      "a pod on a silent host is evicted only after the toleration of {toleration}",
      "el pod de una máquina que no responde solo se desaloja tras una tolerancia de {toleration}"};
  NodeId pod;
  Duration toleration{0};
  static void fields(Fields<EvictionWaits>& f) {
    f("pod", &EvictionWaits::pod, {"the node of the pod", "el nodo del pod"});
    f("toleration", &EvictionWaits::toleration,
      {"the wait before an eviction", "la espera previa a un desalojo"});
  }
};

/// Mark: so many hosts of a zone, or of the cluster, are lost that none of them is tainted.
struct EvictionsStop {
  static constexpr std::string_view name = "evictions-stop";
  static constexpr std::string_view spanish = "no desaloja";
  static constexpr std::string_view withholds = "node.evicted, node.ready-replicas, node.endpoints";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} stops evicting pods", "{node} deja de desalojar pods"};
  static constexpr Text because{"{lost} of {hosts} hosts are silent, so it suspects the network",
                                "no responden {lost} de {hosts} máquinas, así que sospecha de la red"};
  std::uint32_t lost = 0;
  std::uint32_t hosts = 0;
  static void fields(Fields<EvictionsStop>& f) {
    f("lost", &EvictionsStop::lost, {"silent hosts", "máquinas que no responden"});
    f("hosts", &EvictionsStop::hosts, {"all hosts", "todas las máquinas"});
  }
};

/// Mark: a new pod of a rollout is unready, and has restarted or cannot start. Marked once for each rollout.
struct RolloutWaits {
  static constexpr std::string_view name = "rollout-waits";
  static constexpr std::string_view spanish = "espera a un pod";
  static constexpr std::string_view withholds = "node.rolled-out, node.updated-replicas, node.old-replicas";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} cannot complete its rollout yet",
                             "{node} todavía no puede completar su despliegue"};
  static constexpr Text because{
      "the new pod on {pod} is not ready, and a rollout waits for its new pods",
      "el pod nuevo de {pod} no está listo, y un despliegue espera a sus pods nuevos"};
  NodeId pod;
  static void fields(Fields<RolloutWaits>& f) {
    f("pod", &RolloutWaits::pod, {"the node of the pod", "el nodo del pod"});
  }
};

}  // namespace netsplit::k8s
