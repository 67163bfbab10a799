// A member's part in a deploy: SIGTERM, readiness, its version and its deletion cost. Sources: apache/pekko,
// CoordinatedShutdown.scala; apache/pekko-management, ClusterMembershipCheck.scala and CostStrategy.scala.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/protocols/deployment/deployment.hpp"
#include "sim/protocols/membership/membership.hpp"
#include "sim/protocols/pod/pod.hpp"

namespace netsplit::membership {

/// The phases cluster-leave and cluster-exiting. The layers above have finished theirs.
void ClusterMembership::on_leave(Ctx& ctx) {
  if (!is_in() || status_ == MemberStatus::down) return;
  is_terminating_ = true;
  ctx.delay_exit();
  ctx.arm(Timer::exiting_timeout, ctx.config().cluster_exiting_timeout);
  leave(ctx);
}

std::uint32_t ClusterMembership::own_version(Ctx& ctx) {
  const auto pod = ctx.use<k8s::OwnPod>();
  return pod && ctx.config().app_version ? pod->version() : 0;
}

void ClusterMembership::update_pod(Ctx& ctx) const {
  const auto pod = ctx.use<k8s::OwnPod>();
  if (!pod) return;
  pod->set_ready(status_ == MemberStatus::up || status_ == MemberStatus::weakly_up);
  if (!ctx.config().pod_deletion_cost || status_ != MemberStatus::up) return;
  // The three oldest members cost 10 000, 9900 and 9800.
  const Members& all = state_.gossip.members();
  const Member& self = *self_member();
  const auto older = static_cast<std::uint32_t>(
      std::count_if(all.begin(), all.end(), [&](const Member& m) { return is_older(m, self); }));
  if (older < 3) ctx.request(k8s::SetDeletionCost{10'000 - 100 * older});
}

std::vector<UserText> ClusterMembership::advise(const Config& config, const Surroundings& around) {
  constexpr Text kTooManyPoints{
      "required-contact-point-nr is {0}, but only {1} {1:node starts|nodes start}, so no cluster forms until more do",
      "required-contact-point-nr es {0}, pero solo {1:arranca|arrancan} {1} {1:nodo|nodos}, así que no se forma ningún clúster hasta que arranquen más"};
  constexpr Text kFewerPoints{"lower required-contact-point-nr", "reduzca required-contact-point-nr"};
  constexpr Text kNeverReady{
      "no pod is ready before the cluster forms, and with {} the cluster waits for ready pods",
      "ningún pod está listo hasta que se forma el clúster, y con {} el clúster espera a que haya pods listos"};
  constexpr Text kSetIt{"set {}", "ponga {}"};
  constexpr Text kSeedsMove{
      "a deployment puts new pods on any node, so the fixed seed nodes may have none",
      "un deployment coloca los pods nuevos en cualquier nodo, así que los nodos semilla fijos pueden quedarse sin pod"};
  const Deployment& all = *around.deployment;
  const Pod::Config* const pod = all.config<Pod>(around.first);
  const k8s::Controller::Config* controller = nullptr;
  for (const NodeId node : all.groups())
    if (const auto* one = all.config<k8s::Controller>(node);
        one != nullptr && pod != nullptr && (one->pods.empty() || contains(one->pods, around.first)))
      controller = one;
  const auto* const set =
      controller == nullptr ? nullptr : std::get_if<k8s::StatefulSet>(&controller->strategy);
  const auto* const bootstrap = std::get_if<BootstrapSettings>(&config.discovery);
  if (bootstrap == nullptr) {
    if (controller == nullptr || set != nullptr || !config.seed_nodes.empty()) return {};
    return {with_remedy(say(kSeedsMove), say(kSetIt, R"("discovery": "bootstrap")"))};
  }
  const std::uint32_t starting = controller != nullptr ? controller->replicas : around.nodes;
  if (bootstrap->required_contact_point_nr > starting)
    return {
        with_remedy(say(kTooManyPoints, bootstrap->required_contact_point_nr, starting), say(kFewerPoints))};
  if (controller == nullptr || !std::holds_alternative<HttpGetProbe>(pod->readiness_probe)) return {};
  if (bootstrap->ready_only)
    return {with_remedy(say(kNeverReady, "ready-only"), say(kSetIt, R"("ready-only": false)"))};
  if (set == nullptr || set->pod_management_policy == k8s::StatefulSet::Policy::parallel ||
      bootstrap->required_contact_point_nr == 1)
    return {};
  return {
      with_remedy(say(kNeverReady, "ordered-ready"), say(kSetIt, R"("pod-management-policy": "parallel")"))};
}

}  // namespace netsplit::membership
