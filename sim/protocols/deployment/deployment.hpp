#pragma once
// The control plane of Kubernetes for one Deployment or StatefulSet: API server, scheduler and controllers.
// Each node with a `pod` layer is a place for one pod.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/deployment/settings.hpp"

namespace netsplit::k8s {

struct Controller : Scalable {
  static constexpr std::string_view name = "deployment";
  static constexpr std::string_view real_programs = "Kubernetes";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms =
      "rolling update, deploy, StatefulSet, ReplicaSet, API server, control plane, despliegue";
  static constexpr Text about{
      "Kubernetes Deployment or StatefulSet: keeps pods running, replaces lost ones, and rolls out new versions",
      "Deployment o StatefulSet de Kubernetes: mantiene los pods en marcha, sustituye los perdidos y despliega versiones nuevas"};
  static constexpr Guarantee guarantees[] = {
      {"bounded rollout",
       {"A rolling update deletes an available pod only if at least replicas minus max-unavailable remain.",
        "Un despliegue gradual solo elimina un pod disponible si quedan al menos replicas menos max-unavailable."}}};
  using Config = ControllerSettings;

  struct PodRecord {
    PodSpec spec;
    /// kNobody while it is pending.
    NodeId node = kNobody;
    /// Its position in a StatefulSet.
    std::uint32_t ordinal = 0;
    /// Random. It orders pods of about the same age.
    std::uint64_t uid = 0;
    LocalTime created{};
    std::optional<LocalTime> ready_since{};
    std::uint32_t restarts = 0, deletion_cost = 0;
    bool is_running = false, is_terminating = false;
    /// Requires is_terminating.
    LocalTime deleted{};
  };
  struct ReplicaSet {
    std::uint32_t version = 1;
    /// The pods that it keeps while another version is wanted.
    std::uint32_t size = 0;
  };
  /// Counts the pods that are not terminating. "Fresh" pods have the wanted version.
  struct Census {
    std::uint32_t old = 0, fresh = 0, ready = 0, old_available = 0, fresh_available = 0;
  };
  struct RolloutState {
    LocalTime began{};
    std::uint32_t fewest_ready = 0, most_updated = 0;
    EventId cause = kNoEvent;
    bool is_marked_waiting = false;
    /// The pods after the last change.
    Census last{};
  };
  /// The content of etcd.
  struct Durable {
    std::vector<PodRecord> pods;
    std::map<NodeId, Assignment> assigned;
    /// New pods get this specification. Its id is that of the last pod.
    PodSpec wanted;
    /// An autoscaler makes the first differ from the parameter, which is the second.
    std::uint32_t replicas = 0, configured_replicas = 0;
    std::uint32_t highest_version = 1;
    /// One for each version that a rollout has replaced, the oldest first.
    std::vector<ReplicaSet> replica_sets;
    std::set<std::uint32_t> broken_versions;
    std::optional<RolloutState> rollout;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::server_of(Kubelet::name)};
  using Serves = List<Api>;
  using Calls = List<Kubelet, PodLists, EndpointWatch>;
  using Provides = List<Scalable>;
  using Commands = List<Rollout, DeletePod>;
  using Marks = List<RolledOut, RolloutStalls, PodDeleted, HostLost, Evicted, PodPending, EvictionWaits,
                     EvictionsStop, RolloutWaits, ReplacementWaits>;
  enum class Timer : std::uint8_t { monitor, endpoints, available, deadline };
  static constexpr std::string_view timer_names[] = {"monitor", "endpoints", "available", "deadline"};
  static constexpr Measure measures[] = {
      {"rollout-time",
       Unit::duration,
       {"time from the start of a rollout until all new pods are available",
        "tiempo desde el inicio de un despliegue hasta que todos los pods nuevos están disponibles"},
       "duración del despliegue"}};
  enum Limit : std::uint8_t { kNoRoom, kSameVersion, kNoSuchPod };
  static constexpr Text model_limits[] = {
      {"The rollout can never proceed: each node holds one pod, none is free, and max-unavailable allows no deletion. Add nodes with a pod, or raise max-unavailable.",
       "El despliegue nunca podrá avanzar: cada nodo aloja un pod, ninguno está libre y max-unavailable no permite eliminar ninguno. Añada nodos con pod o aumente max-unavailable."},
      {"The rollout replaces no pod, because all have that version. Leave out \"version\".",
       "El despliegue no sustituye ningún pod, porque todos tienen esa versión. Quite \"version\"."},
      {"The node that deployment.delete names has no pod. New pods take random free nodes.",
       "El nodo que nombra deployment.delete no tiene ningún pod. Los pods nuevos ocupan nodos libres al azar."}};

  using Ctx = Context<Controller>;
  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_message(Ctx& ctx, NodeId from, const NodeStatus& status);
  void on_message(Ctx& ctx, NodeId from, const ListPods& question) const;
  void on_command(Ctx& ctx, const Rollout& rollout);
  void on_command(Ctx& ctx, const DeletePod& command);
  void on_request(Ctx& ctx, const ScaleTo& request);
  void on_timer(Ctx& ctx, Timer timer, About);

  std::uint32_t replicas() const override { return durable.replicas; }
  NodeSet active_pods() const override;

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static void observe(Observed<Controller>& o);
  static void badge(const Controller& self, Badge& b);

 private:
  struct Place {
    /// Nodes on the same host have the same number.
    std::size_t host = 0;
    /// A position in zones_. It is the same for all nodes of a host.
    std::size_t zone = 0;
    LocalTime heard{};
    std::optional<NodeStatus> status{};
    std::optional<LocalTime> lost_since{}, tainted_since{};
    bool is_marked_waiting = false;
    bool accepts_pods() const { return !lost_since && !(status && status->leaves); }
  };
  /// The hosts of one zone share a limit on taints.
  struct Zone {
    /// Empty for the hosts without a zone.
    std::string name;
    std::size_t hosts = 0;
    LocalTime next_taint{};
    bool has_stopped = false;
  };

  // deployment.cpp: the API server and the scheduler
  void reconcile(Ctx& ctx);
  void create_pod(Ctx& ctx, std::uint32_t ordinal = 0);
  void delete_pod(Ctx& ctx, PodRecord& pod);
  void schedule(Ctx& ctx);
  void assign(Ctx& ctx, NodeId node, const PodSpec& spec);
  PodRecord* pod_on(NodeId node);
  NodeSet ready_pods() const;
  void send_endpoints(Ctx& ctx) const;

  // hosts.cpp: the health of hosts, and evictions
  void list_hosts(const Ctx& ctx);
  void monitor_hosts(Ctx& ctx);
  void taint_hosts(Ctx& ctx);
  /// Taints at most one host. `lost` are the silent hosts of that zone. Requires a healthy host in the
  /// cluster.
  void taint_in_zone(Ctx& ctx, std::size_t position, const std::set<std::size_t>& lost);
  void evict(Ctx& ctx);
  /// Marks the pods that an eviction or a rollout waits for.
  void mark_waits(Ctx& ctx);

  // strategies.cpp: which pods to create and to delete
  bool is_fresh(const PodRecord& pod) const { return pod.spec.version == durable.wanted.version; }
  static bool is_available(const Ctx& ctx, const PodRecord& pod);
  Census census(const Ctx& ctx) const;
  /// During a rolling update, the old and the new pods change in proportion.
  void scale(Ctx& ctx, std::uint32_t replicas);
  /// The most pods that a rolling update allows before and after a scale.
  struct Totals {
    std::int64_t before = 0, after = 0;
  };
  void share_out(Ctx& ctx, Totals most);
  void apply(Ctx& ctx, const RollingUpdate& update);
  void apply(Ctx& ctx, const Recreate&);
  void apply(Ctx& ctx, const StatefulSet& set);
  /// Counts the pods of that version that are not terminating.
  std::uint32_t pods_of(std::uint32_t version) const;
  /// Creates or deletes pods of an old version.
  void resize(Ctx& ctx, ReplicaSet& set, std::uint32_t size);
  /// The oldest set with an unavailable pod, or else with any pod. Requires an old pod.
  ReplicaSet& first_to_shrink(const Ctx& ctx);
  /// The pod of that version that its ReplicaSet deletes first. Requires that there is one.
  PodRecord& first_to_go(const Ctx& ctx, std::uint32_t version);
  void retire(Ctx& ctx, PodRecord& pod);
  void follow_rollout(Ctx& ctx);

  std::map<NodeId, Place> places_;
  std::size_t hosts_ = 0;
  std::vector<Zone> zones_;
  Endpoints published_;
  bool is_publishing_ = false, has_pending_ = false, are_all_lost_ = false;
};

}  // namespace netsplit::k8s
