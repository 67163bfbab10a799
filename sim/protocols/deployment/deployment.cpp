#include "sim/protocols/deployment/deployment.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::k8s {

static_assert(Protocol<Controller>);

namespace {

// Source: Kubernetes, "Nodes", and pkg/controller/nodelifecycle/node_lifecycle_controller.go.
constexpr Duration kNodeMonitorPeriod = std::chrono::seconds{5};

}  // namespace

void Controller::on_start(Ctx& ctx) {
  const Peers all = ctx.peers<Kubelet>();
  published_.all = ctx.config().pods.empty() ? NodeSet(all.begin(), all.end()) : ctx.config().pods;
  list_hosts(ctx);
  Stream of_host = ctx.stream_of_host();
  ctx.arm_every(Timer::monitor, draw_phase(of_host, kNodeMonitorPeriod), kNodeMonitorPeriod, {});
  const bool is_first = durable.wanted.id == 0;
  durable.wanted.runs_already = is_first;
  on_configured(ctx);
  durable.wanted.runs_already = false;
  published_.ready = is_first ? active_pods() : ready_pods();
  send_endpoints(ctx);
}

void Controller::on_configured(Ctx& ctx) {
  const std::uint32_t replicas = ctx.config().replicas;
  if (std::exchange(durable.configured_replicas, replicas) != replicas) scale(ctx, replicas);
  published_.lag = ctx.config().endpoints_lag;
  durable.wanted.keeps_disk = std::holds_alternative<StatefulSet>(ctx.config().strategy);
  reconcile(ctx);
}

void Controller::on_request(Ctx& ctx, const ScaleTo& request) {
  scale(ctx, request.replicas);
  reconcile(ctx);
}

void Controller::on_command(Ctx& ctx, const Rollout& rollout) {
  std::vector<ReplicaSet>& sets = durable.replica_sets;
  if (!std::ranges::contains(sets, durable.wanted.version, &ReplicaSet::version))
    sets.push_back({durable.wanted.version});
  for (ReplicaSet& set : sets) set.size = pods_of(set.version);
  durable.wanted.version = rollout.version != 0 ? rollout.version : durable.highest_version + 1;
  if (rollout.never_ready) durable.broken_versions.insert(durable.wanted.version);
  durable.wanted.never_starts = durable.broken_versions.contains(durable.wanted.version);
  if (census(ctx).old == 0 && durable.replicas > 0) ctx.meet_limit(kSameVersion);
  durable.highest_version = std::max(durable.highest_version, durable.wanted.version);
  durable.rollout = {ctx.now(), census(ctx).ready, 0, ctx.cause()};
  ctx.arm(Timer::deadline, ctx.config().progress_deadline);
  const auto* const update = std::get_if<RollingUpdate>(&ctx.config().strategy);
  if (update != nullptr && places_.size() + update->unavailable(durable.replicas) <= durable.replicas)
    ctx.meet_limit(kNoRoom);
  reconcile(ctx);
}

void Controller::on_command(Ctx& ctx, const DeletePod& command) {
  PodRecord* const pod = pod_on(command.pod);
  if (pod == nullptr) return ctx.meet_limit(kNoSuchPod);
  delete_pod(ctx, *pod);
  if (command.force) pod->node = kNobody;
  reconcile(ctx);
}

void Controller::on_message(Ctx& ctx, NodeId from, const NodeStatus& status) {
  const auto place = places_.find(from);
  if (place == places_.end() || (place->second.status && status.sent < place->second.status->sent)) return;
  const bool was_known = place->second.status.has_value();
  bool has_changed = !was_known || !place->second.accepts_pods();
  place->second = {place->second.host, place->second.zone, ctx.now(), status};
  const Assignment& assigned = durable.assigned[from];
  if (status.generation < assigned.generation) ctx.send(from, assigned);

  if (PodRecord* const pod = pod_on(from)) {
    const bool is_there = status.pod == pod->spec.id,
               is_ready = is_there && status.state == pods::State::ready;
    has_changed =
        has_changed || is_ready != pod->ready_since.has_value() || pod->is_terminating || status.leaves;
    if (is_ready && !pod->ready_since && ctx.config().min_ready > Duration{0})
      ctx.arm(Timer::available, ctx.config().min_ready, from);
    pod->ready_since = is_ready ? std::optional(pod->ready_since.value_or(ctx.now())) : std::nullopt;
    pod->is_running = is_there && status.is_running;
    pod->restarts = status.restarts;
    pod->deletion_cost = status.deletion_cost;
    if (is_there) durable.assigned[from].pod.runs_already = false;
    if (status.leaves) delete_pod(ctx, *pod);
    if (status.leaves || (pod->is_terminating && !is_there && status.generation >= assigned.generation))
      pod->node = kNobody;
  }
  if (has_changed) reconcile(ctx);
}

void Controller::on_message(Ctx& ctx, NodeId from, const ListPods& question) const {
  PodList list;
  for (const PodRecord& pod : durable.pods)
    if (question.includes_all
            ? pod.node != kNobody
            : pod.is_running && !pod.is_terminating && (pod.ready_since || !question.is_ready_only))
      insert(list.pods, pod.node);
  ctx.send(from, list);
}

void Controller::on_timer(Ctx& ctx, Timer timer, About) {
  switch (timer) {
    case Timer::deadline: return ctx.mark(RolloutStalls{});
    case Timer::available: return reconcile(ctx);
    case Timer::endpoints:
      is_publishing_ = false;
      published_.ready = ready_pods();
      return send_endpoints(ctx);
    case Timer::monitor:
      monitor_hosts(ctx);
      taint_hosts(ctx);
      evict(ctx);
      reconcile(ctx);
      // A watcher that has missed a change gets it now.
      send_endpoints(ctx);
      return mark_waits(ctx);
  }
}

void Controller::reconcile(Ctx& ctx) {
  // A terminating pod without a node is gone.
  const auto is_gone = [](const PodRecord& pod) { return pod.is_terminating && pod.node == kNobody; };
  std::erase_if(durable.pods, is_gone);
  do std::visit([&](const auto& strategy) { apply(ctx, strategy); }, ctx.config().strategy);
  while (std::erase_if(durable.pods, is_gone) != 0);
  schedule(ctx);
  follow_rollout(ctx);
  if (ready_pods() != published_.ready && !std::exchange(is_publishing_, true))
    ctx.arm(Timer::endpoints, ctx.config().endpoints_lag);
}

void Controller::create_pod(Ctx& ctx, std::uint32_t ordinal) {
  ++durable.wanted.id;
  durable.pods.push_back({durable.wanted, kNobody, ordinal, ctx.random().next(), ctx.now()});
}

void Controller::delete_pod(Ctx& ctx, PodRecord& pod) {
  if (std::exchange(pod.is_terminating, true)) return;
  pod.deleted = ctx.now();
  if (pod.node != kNobody) assign(ctx, pod.node, {});
}

/// The first pods take the first nodes, and those of a StatefulSet their own. Others take a random free one,
/// if possible one that has had no pod.
void Controller::schedule(Ctx& ctx) {
  NodeSet free;
  for (const auto& [node, place] : places_)
    if (place.accepts_pods() && (place.status || durable.wanted.runs_already)) free.push_back(node);
  for (const PodRecord& pod : durable.pods) erase(free, pod.node);
  const NodeSet& all = published_.all;
  const auto was_used = [&](NodeId node) {
    const auto assigned = durable.assigned.find(node);
    return assigned != durable.assigned.end() && assigned->second.generation > 0;
  };
  bool has_pending = false;
  for (PodRecord& pod : durable.pods) {
    if (pod.node != kNobody) continue;
    NodeSet fitting = free;
    if (pod.spec.keeps_disk && pod.ordinal < all.size() && contains(free, all[pod.ordinal]))
      fitting = {all[pod.ordinal]};
    else if (pod.spec.keeps_disk)
      std::erase_if(fitting, [&](NodeId node) {
        return durable.replicas >= all.size() || node < all[durable.replicas];
      });
    else if (!std::ranges::all_of(fitting, was_used)) std::erase_if(fitting, was_used);
    has_pending = has_pending || fitting.empty();
    if (fitting.empty()) continue;
    pod.node =
        fitting[pod.spec.runs_already ? 0 : static_cast<std::size_t>(ctx.random().below(fitting.size()))];
    erase(free, pod.node);
    assign(ctx, pod.node, pod.spec);
  }
  if (!std::exchange(has_pending_, has_pending) && has_pending) ctx.mark(PodPending{});
}

void Controller::assign(Ctx& ctx, NodeId node, const PodSpec& spec) {
  Assignment& assigned = durable.assigned[node];
  assigned = {assigned.generation + 1, spec};
  ctx.send(node, assigned);
}

Controller::PodRecord* Controller::pod_on(NodeId node) {
  const auto found = std::find_if(durable.pods.begin(), durable.pods.end(),
                                  [&](const PodRecord& pod) { return pod.node == node; });
  return found == durable.pods.end() ? nullptr : &*found;
}

NodeSet Controller::active_pods() const {
  NodeSet nodes;
  for (const PodRecord& pod : durable.pods)
    if (!pod.is_terminating && pod.node != kNobody) insert(nodes, pod.node);
  return nodes;
}

NodeSet Controller::ready_pods() const {
  NodeSet nodes;
  for (const PodRecord& pod : durable.pods)
    if (!pod.is_terminating && pod.ready_since) insert(nodes, pod.node);
  return nodes;
}

void Controller::send_endpoints(Ctx& ctx) const {
  for (const NodeId watcher : ctx.peers<EndpointWatch>()) ctx.send(watcher, published_);
}

}  // namespace netsplit::k8s

namespace netsplit::protocols {
ProtocolInfo deployment() { return describe<k8s::Controller>(); }
}  // namespace netsplit::protocols
