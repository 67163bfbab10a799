#include "sim/protocols/membership/bootstrap.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/membership/membership.hpp"

namespace netsplit::membership {
namespace {

// The defaults of reference.conf: interval and probe-interval, exponential-backoff-max, resolve-timeout,
// probing-failure-timeout and max-seed-nodes-to-expose.
constexpr Duration kBootstrapInterval = std::chrono::seconds{1},
                   kLongestLookUpWait = std::chrono::seconds{15};
constexpr Duration kResolveTimeout = std::chrono::seconds{3},
                   kProbingFailureTimeout = std::chrono::seconds{3};
constexpr std::size_t kSeedsToExpose = 5;
/// A healthy start has ended this long after the stable margin.
constexpr Duration kUsualBootstrap = std::chrono::seconds{6};

/// By FoundingObstacle.
constexpr Text kObstacleTexts[] = {
    {"no contact point named a cluster, and it has the lowest address of those that answered",
     "ningún punto de contacto nombró un clúster, y tiene la dirección más baja de los que respondieron"},
    {"the look-up of contact points fails", "falla la consulta de los puntos de contacto"},
    {"fewer than required-contact-point-nr contact points answer",
     "responden menos puntos de contacto que required-contact-point-nr"},
    {"the list of contact points has changed within stable-margin",
     "la lista de puntos de contacto ha cambiado dentro de stable-margin"},
    {"a contact point is silent, and contact-with-all-contact-points forbids a new cluster",
     "un punto de contacto no responde, y contact-with-all-contact-points impide fundar un clúster"},
    {"new-cluster-enabled is false", "new-cluster-enabled es false"},
    {"only the contact point with the lowest address may found one",
     "solo puede fundarlo el punto de contacto con la dirección más baja"}};

/// Adds up to 20 %.
Duration with_jitter(Context<ClusterMembership>& ctx, Duration wait) {
  return wait + Duration{static_cast<std::int64_t>(
                    ctx.random().below(static_cast<std::uint64_t>(wait.count() / 5)))};
}

NodeId api_server_of(Context<ClusterMembership>& ctx) {
  const auto pod = ctx.use<k8s::OwnPod>();
  return pod ? pod->api_server() : kNobody;
}

BootstrapSettings bootstrap_settings(const Context<ClusterMembership>& ctx) {
  const auto* const settings = std::get_if<BootstrapSettings>(&ctx.config().discovery);
  return settings != nullptr ? *settings : BootstrapSettings{};
}

FoundingObstacle obstacle_to_founding(const Context<ClusterMembership>& ctx, const Bootstrapping& state,
                                      const NodeSet& answering) {
  const BootstrapSettings settings = bootstrap_settings(ctx);
  if (!state.contact_points) return FoundingObstacle::no_list;
  if (answering.size() < settings.required_contact_point_nr) return FoundingObstacle::too_few;
  if (settings.contact_with_all_contact_points && answering != *state.contact_points)
    return FoundingObstacle::not_all;
  if (!settings.new_cluster_enabled) return FoundingObstacle::disabled;
  if (ctx.now() - state.changed < settings.stable_margin) return FoundingObstacle::unstable;
  return answering.front() == ctx.self() ? FoundingObstacle::none : FoundingObstacle::not_lowest;
}

}  // namespace

void BootstrapSettings::fields(Fields<BootstrapSettings>& f) {
  f("required-contact-point-nr", &BootstrapSettings::required_contact_point_nr,
    {"contact points that must answer before a node founds a cluster, itself included",
     "puntos de contacto que deben responder para que un nodo funde un clúster, él incluido"})
      .at_least(1)
      .may_raise()
      .reviewed();
  f("stable-margin", &BootstrapSettings::stable_margin,
    {"time for which the list of contact points must not have changed",
     "tiempo que debe llevar sin cambios la lista de puntos de contacto"})
      .may_raise();
  f("contact-with-all-contact-points", &BootstrapSettings::contact_with_all_contact_points,
    {"every listed contact point must answer", "deben responder todos los puntos de contacto de la lista"})
      .may_become("true")
      .reviewed();
  f("new-cluster-enabled", &BootstrapSettings::new_cluster_enabled,
    {"a node may found a cluster", "un nodo puede fundar un clúster"});
  f("ready-only", &BootstrapSettings::ready_only,
    {"lists only ready pods, as DNS does without publishNotReadyAddresses",
     "solo enumera los pods listos, como el DNS sin publishNotReadyAddresses"});
}

void ClusterMembership::begin_bootstrap(Ctx& ctx) {
  bootstrap_ = Bootstrapping{.began = ctx.now(), .interval = kBootstrapInterval};
  look_up(ctx);
  ctx.arm(Timer::contact, with_jitter(ctx, kBootstrapInterval));
}

/// Without a deployment, the contact points are all nodes that run this protocol.
void ClusterMembership::look_up(Ctx& ctx) {
  const NodeId api = api_server_of(ctx);
  if (api == kNobody)
    return on_message(ctx, api, k8s::PodList{NodeSet(ctx.peers().begin(), ctx.peers().end())});
  ctx.send(api, k8s::ListPods{bootstrap_settings(ctx).ready_only});
  ctx.arm(Timer::look_up_fails, kResolveTimeout);
}

void ClusterMembership::on_message(Ctx& ctx, NodeId, const k8s::PodList& list) {
  if (!bootstrap_) return;
  const std::optional<NodeSet> before = std::exchange(bootstrap_->contact_points, list.pods);
  if (before != list.pods) bootstrap_->changed = ctx.now();
  for (const NodeId point : set_difference(list.pods, before.value_or(NodeSet{})))
    ctx.send(point, AskSeedNodes{});
  bootstrap_->interval = kBootstrapInterval;
  ctx.disarm(Timer::look_up_fails);
  ctx.arm(Timer::look_up, with_jitter(ctx, kBootstrapInterval));
}

void ClusterMembership::fail_look_up(Ctx& ctx) {
  bootstrap_->contact_points.reset();
  bootstrap_->interval = std::min(2 * bootstrap_->interval, kLongestLookUpWait);
  ctx.arm(Timer::look_up, with_jitter(ctx, bootstrap_->interval));
}

void ClusterMembership::on_message(Ctx& ctx, NodeId from, const AskSeedNodes&) const {
  SeedNodesAre answer;
  for (const Member& member : state_.gossip.members())
    if (member.status <= MemberStatus::up && !contains(unreachable_, member.id.node) &&
        answer.members.size() < kSeedsToExpose)
      insert(answer.members, member.id.node);
  ctx.send(from, answer);
}

void ClusterMembership::on_message(Ctx& ctx, NodeId from, const SeedNodesAre& answer) {
  if (!bootstrap_) return;
  if (answer.members.empty()) bootstrap_->answers[from] = ctx.now();
  discovered_ = set_difference(answer.members, {ctx.self()});
  if (discovered_.empty()) return;
  end_bootstrap(ctx);
  begin_joining(ctx);
}

void ClusterMembership::probe_contact_points(Ctx& ctx) {
  Bootstrapping& state = *bootstrap_;
  const NodeSet listed = state.contact_points.value_or(NodeSet{});
  NodeSet answering;
  for (const auto& [point, when] : state.answers)
    if (ctx.now() - when <= kProbingFailureTimeout && contains(listed, point)) answering.push_back(point);
  const FoundingObstacle obstacle = obstacle_to_founding(ctx, state, answering);
  const Text& reason = kObstacleTexts[static_cast<std::size_t>(obstacle)];
  if (obstacle == FoundingObstacle::none) {
    end_bootstrap(ctx);
    return admit(ctx, state_.self, own_version(ctx), &reason);
  }
  const bool is_late = ctx.now() - state.began > bootstrap_settings(ctx).stable_margin + kUsualBootstrap;
  if (is_late && std::exchange(state.reported, obstacle) != obstacle) {
    const NodeSet silent = set_difference(listed, answering);
    if (!state.contact_points) ctx.missing(api_server_of(ctx), state.began);
    else if (!silent.empty()) ctx.missing(silent.front(), state.began);
    ctx.mark(BootstrapWaits{}, {say(reason)});
  }
  for (const NodeId point : listed) ctx.send(point, AskSeedNodes{});
  ctx.arm(Timer::contact, with_jitter(ctx, kBootstrapInterval));
}

void ClusterMembership::end_bootstrap(Ctx& ctx) {
  bootstrap_.reset();
  for (const Timer timer : {Timer::look_up, Timer::look_up_fails, Timer::contact}) ctx.disarm(timer);
}

}  // namespace netsplit::membership
