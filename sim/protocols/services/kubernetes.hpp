#pragma once
// The ports of the Kubernetes API server, which `deployment` serves, and the services around it.

#include <cstdint>
#include <string_view>

#include "sim/base/node_set.hpp"
#include "sim/node/appearance.hpp"
#include "sim/protocols/services/pods.hpp"

namespace netsplit::k8s {

/// The silence after which the pods of a host are unready. Source: kube-controller-manager 1.32.
inline constexpr Duration kNodeMonitorGracePeriod = std::chrono::seconds{50};

struct PodSpec {
  /// Differs for each pod of a deployment. 0: no pod.
  std::uint32_t id = 0;
  std::uint32_t version = 1;
  /// It gets the disk of the node's last pod, as in a StatefulSet.
  bool keeps_disk = true;
  /// Its process never finishes its start-up.
  bool never_starts = false;
  /// It was created before the run began, and needs no time to start.
  bool runs_already = false;
};

/// The pod that a node should run. Another pod on that node ends first.
struct Assignment {
  static constexpr std::string_view name = "assignment";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una asignación de pod|asignaciones de pods";
  /// Grows with each change for this node.
  std::uint32_t generation = 0;
  PodSpec pod;
};
struct Kubelet {
  static constexpr std::string_view name = "kubelet";
  using Messages = List<Assignment>;
};

/// A kubelet sends it after each change, and every 10 s.
struct NodeStatus {
  static constexpr std::string_view name = "node-status";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un informe de estado del nodo|informes de estado de nodos";
  LocalTime sent{};
  /// The last assignment that it has seen, and the id of the pod that it has.
  std::uint32_t generation = 0, pod = 0;
  std::uint32_t restarts = 0, deletion_cost = 0;
  pods::State state = pods::State::off;
  /// The pod has its image and an address.
  bool is_running = false;
  /// The node shuts down, and takes no new pod.
  bool leaves = false;
  static void fields(Fields<NodeStatus>& f) {
    f.word("state", &NodeStatus::state, pods::kStates, {"state of its pod", "estado de su pod"})
        .said(pods::kStatesSaid);
  }
};
/// Asks for the pods that run and are not terminating.
struct ListPods {
  static constexpr std::string_view name = "list-pods";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish =
      "una consulta de la lista de pods|consultas de la lista de pods";
  bool is_ready_only = false;
  /// Asks for every pod that has a node, also a terminating one.
  bool includes_all = false;
  static std::size_t wire_bytes() { return 1; }
};
struct Api {
  static constexpr std::string_view name = "kubernetes-api";
  using Messages = List<NodeStatus, ListPods>;
};

struct PodList {
  static constexpr std::string_view name = "pod-list";
  static constexpr std::string_view spanish = "una lista de pods|listas de pods";
  static constexpr std::string_view answers = "list-pods";
  NodeSet pods;
  std::size_t wire_bytes() const { return 8 + 4 * pods.size(); }
};
struct PodLists {
  static constexpr std::string_view name = "pod-lists";
  using Messages = List<PodList>;
};

/// The nodes of a deployment, and those whose pods get requests.
struct Endpoints {
  static constexpr std::string_view name = "endpoints";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una lista de destinos|listas de destinos";
  NodeSet all, ready;
  /// The deployment's endpoints-lag. Only marks read it, so it adds no bytes.
  Duration lag{0};
  std::size_t wire_bytes() const { return 8 + 4 * ready.size(); }
};
struct EndpointWatch {
  static constexpr std::string_view name = "endpoint-watch";
  using Messages = List<Endpoints>;
};

/// Request: the number of pods that there should be.
struct ScaleTo {
  static constexpr std::string_view name = "scale-to";
  std::uint32_t replicas = 0;
};
/// Service of a deployment, for an autoscaler above it.
struct Scalable {
  static constexpr std::string_view name = "scalable";
  using Requests = List<ScaleTo>;

  virtual ~Scalable() = default;
  virtual std::uint32_t replicas() const = 0;
  /// The nodes whose pods are not terminating.
  virtual NodeSet active_pods() const = 0;
};

/// Indication: a probe of a process that serves no requests. Answer it with Alive.
struct HealthProbe {
  static constexpr std::string_view name = "health-probe";
  std::uint64_t number = 0;
};
struct Alive {
  static constexpr std::string_view name = "alive";
  std::uint64_t number = 0;
};
/// Request: sets the annotation pod-deletion-cost. Cheaper pods are deleted first.
struct SetDeletionCost {
  static constexpr std::string_view name = "set-deletion-cost";
  std::uint32_t cost = 0;
};
/// Service of a pod, for a cluster member in it.
struct OwnPod {
  static constexpr std::string_view name = "own-pod";
  using Indications = List<HealthProbe>;
  using Requests = List<Alive, SetDeletionCost>;

  virtual ~OwnPod() = default;
  virtual std::uint32_t version() const = 0;
  /// The node of its deployment. kNobody if it has none.
  virtual NodeId api_server() const = 0;
  /// While this is false, readiness probes fail. It is true when a process starts.
  virtual void set_ready(bool is_ready) = 0;
};

}  // namespace netsplit::k8s
