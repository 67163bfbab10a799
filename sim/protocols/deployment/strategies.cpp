// Decides which pods to create and to delete. Source: Kubernetes, pkg/controller: deployment/rolling.go,
// statefulset/stateful_set_control.go, and ActivePodsWithRanks in controller_utils.go.

#include <algorithm>
#include <bit>
#include <functional>
#include <tuple>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/deployment/deployment.hpp"

namespace netsplit::k8s {

bool Controller::is_available(const Ctx& ctx, const PodRecord& pod) {
  return !pod.is_terminating && pod.ready_since && ctx.now() - *pod.ready_since >= ctx.config().min_ready;
}

Controller::Census Controller::census(const Ctx& ctx) const {
  Census count;
  for (const PodRecord& pod : durable.pods) {
    if (pod.is_terminating) continue;
    ++(is_fresh(pod) ? count.fresh : count.old);
    if (pod.ready_since) ++count.ready;
    if (is_available(ctx, pod)) ++(is_fresh(pod) ? count.fresh_available : count.old_available);
  }
  return count;
}

void Controller::scale(Ctx& ctx, std::uint32_t replicas) {
  const std::uint32_t before = std::exchange(durable.replicas, replicas);
  const auto* const update = std::get_if<RollingUpdate>(&ctx.config().strategy);
  const Census now = census(ctx);
  if (update == nullptr || before == 0 || now.old == 0 || now.fresh == 0) return;
  const std::uint32_t most_before = before + update->surge(before), most = replicas + update->surge(replicas);
  share_out(ctx, {most_before, replicas == 0 ? 0 : most});
}

/// Source: scale() in deployment/sync.go. The largest ReplicaSet gets its share first, and then the rounding.
/// Among equal ones, the newer is first in growing, and the older in shrinking.
void Controller::share_out(Ctx& ctx, Totals most) {
  ReplicaSet fresh{durable.wanted.version};
  std::vector<ReplicaSet*> sets;
  sets.reserve(durable.replica_sets.size() + 1);
  for (ReplicaSet& set : durable.replica_sets) sets.push_back(set.version == fresh.version ? &fresh : &set);
  if (!std::ranges::contains(sets, &fresh)) sets.push_back(&fresh);
  fresh.size = pods_of(fresh.version);
  std::erase_if(sets, [](const ReplicaSet* set) { return set->size == 0; });
  std::int64_t left = most.after;
  for (const ReplicaSet* set : sets) left -= set->size;
  const bool grows = left > 0;
  if (grows) std::ranges::reverse(sets);
  std::ranges::stable_sort(sets, std::greater{}, &ReplicaSet::size);
  std::vector<std::int64_t> sizes;
  for (const ReplicaSet* set : sets) {
    const std::int64_t share = (2 * most.after * set->size + most.before) / (2 * most.before) - set->size;
    const std::int64_t bounded = grows ? std::min(share, left) : std::max(share, left),
                       change = left == 0 ? 0 : bounded;
    sizes.push_back(set->size + change);
    left -= change;
  }
  sizes.front() = std::max<std::int64_t>(sizes.front() + left, 0);
  for (std::size_t i = 0; i < sets.size(); ++i) resize(ctx, *sets[i], static_cast<std::uint32_t>(sizes[i]));
}

std::uint32_t Controller::pods_of(std::uint32_t version) const {
  return static_cast<std::uint32_t>(std::ranges::count_if(durable.pods, [&](const PodRecord& pod) {
    return !pod.is_terminating && pod.spec.version == version;
  }));
}

void Controller::resize(Ctx& ctx, ReplicaSet& set, std::uint32_t size) {
  set.size = size;
  std::uint32_t count = pods_of(set.version);
  for (; count > size; --count) retire(ctx, first_to_go(ctx, set.version));
  for (; count < size; ++count) {
    create_pod(ctx);
    durable.pods.back().spec.version = set.version;
    durable.pods.back().spec.never_starts = durable.broken_versions.contains(set.version);
  }
}

Controller::ReplicaSet& Controller::first_to_shrink(const Ctx& ctx) {
  const auto rank = [&](const ReplicaSet& set) {
    const bool is_idle = set.size == 0 || set.version == durable.wanted.version;
    return std::pair(is_idle, is_idle || is_available(ctx, first_to_go(ctx, set.version)));
  };
  return *std::min_element(durable.replica_sets.begin(), durable.replica_sets.end(),
                           [&](const ReplicaSet& a, const ReplicaSet& b) { return rank(a) < rank(b); });
}

/// A terminating pod counts nowhere, so the controller does not wait for its end.
void Controller::apply(Ctx& ctx, const RollingUpdate& update) {
  const std::uint32_t replicas = durable.replicas, most = replicas + update.surge(replicas),
                      least = replicas - update.unavailable(replicas);
  // An old ReplicaSet replaces its lost pods.
  for (ReplicaSet& set : durable.replica_sets)
    if (set.version != durable.wanted.version) resize(ctx, set, set.size);
  for (;;) {
    const Census now = census(ctx);
    if (now.fresh > replicas) {
      retire(ctx, first_to_go(ctx, durable.wanted.version));
    } else if (now.fresh < replicas && now.old + now.fresh < most) {
      create_pod(ctx);
    } else if (now.old > 0 && now.old + now.fresh_available > least) {
      // Unavailable old pods go first, so this also keeps `least` available.
      ReplicaSet& set = first_to_shrink(ctx);
      resize(ctx, set, set.size - 1);
    } else {
      return;
    }
  }
}

void Controller::apply(Ctx& ctx, const Recreate&) {
  for (ReplicaSet& set : durable.replica_sets) set.size = 0;
  bool has_old = false;
  for (PodRecord& pod : durable.pods) {
    if (is_fresh(pod)) continue;
    has_old = true;
    retire(ctx, pod);
  }
  if (!has_old) apply(ctx, RollingUpdate{});
}

void Controller::apply(Ctx& ctx, const StatefulSet& set) {
  const bool is_ordered = set.pod_management_policy == StatefulSet::Policy::ordered_ready;
  std::vector<PodRecord>& all = durable.pods;
  // A `set` step may select a rolling update later.
  for (ReplicaSet& old : durable.replica_sets) old.size = pods_of(old.version);
  for (std::uint32_t ordinal = 0; ordinal < durable.replicas; ++ordinal) {
    const auto pod =
        std::find_if(all.begin(), all.end(), [&](const PodRecord& one) { return one.ordinal == ordinal; });
    if (pod != all.end() && is_available(ctx, *pod)) continue;
    if (pod == all.end()) create_pod(ctx, ordinal);
    if (is_ordered) return;
  }
  std::stable_sort(all.begin(), all.end(),
                   [](const PodRecord& a, const PodRecord& b) { return a.ordinal < b.ordinal; });
  for (auto pod = all.rbegin(); pod != all.rend(); ++pod) {
    const bool is_surplus = pod->ordinal >= durable.replicas;
    if (is_surplus || !is_fresh(*pod)) retire(ctx, *pod);
    // Before 1.34, updateStatefulSet waited for isHealthy, which ignores minReadySeconds.
    const bool is_done = ctx.config().like == Rules::until_1_33 && !is_ordered
                             ? !pod->is_terminating && pod->ready_since
                             : is_available(ctx, *pod);
    if (!is_done && (is_ordered || !is_surplus)) return;
  }
}

Controller::PodRecord& Controller::first_to_go(const Ctx& ctx, std::uint32_t version) {
  std::vector<std::int32_t> on_host(hosts_ + 1);
  const auto host_of = [&](const PodRecord& pod) {
    return places_.contains(pod.node) ? places_.at(pod.node).host : hosts_;
  };
  // getPodsToDelete ranks the pods once, so those that this step has deleted still count.
  for (const PodRecord& pod : durable.pods)
    if (!pod.is_terminating || pod.deleted == ctx.now()) ++on_host[host_of(pod)];
  const auto rank = [&](const PodRecord& pod) {
    // Since Kubernetes 1.22, ages compare by their logarithm, and the random uid decides within a class.
    const auto age = static_cast<std::uint64_t>((ctx.now() - pod.ready_since.value_or(pod.created)).count());
    return std::tuple(pod.is_terminating || pod.spec.version != version, pod.node != kNobody, pod.is_running,
                      pod.ready_since.has_value(), is_available(ctx, pod), pod.deletion_cost,
                      -on_host[host_of(pod)], pod.ready_since ? 0 : -std::int64_t{pod.restarts},
                      std::bit_width(age), pod.uid);
  };
  return *std::min_element(durable.pods.begin(), durable.pods.end(),
                           [&](const PodRecord& a, const PodRecord& b) { return rank(a) < rank(b); });
}

void Controller::retire(Ctx& ctx, PodRecord& pod) {
  constexpr Text kOldVersion{"the rollout replaces version {}", "el despliegue sustituye la versión {}"};
  constexpr Text kTooMany{"replicas is {}", "replicas es {}"};
  if (!pod.is_terminating && pod.node != kNobody) {
    if (is_fresh(pod) || !durable.rollout) ctx.mark(PodDeleted{pod.node}, {say(kTooMany, durable.replicas)});
    else ctx.mark(PodDeleted{pod.node}, {say(kOldVersion, pod.spec.version), {durable.rollout->cause}});
  }
  delete_pod(ctx, pod);
}

void Controller::follow_rollout(Ctx& ctx) {
  constexpr Text kNoReplicas{"replicas is 0", "replicas es 0"};
  if (!durable.rollout) return;
  RolloutState& rollout = *durable.rollout;
  const Census now = census(ctx);
  rollout.fewest_ready = std::min(rollout.fewest_ready, now.ready);
  // Source: DeploymentProgressing in deployment/util/deployment_util.go.
  const Census last = std::exchange(rollout.last, now);
  const bool has_moved = now.fresh > last.fresh || now.old < last.old || now.ready > last.ready ||
                         now.old_available + now.fresh_available > last.old_available + last.fresh_available;
  if (now.fresh_available > rollout.most_updated || has_moved)
    ctx.arm(Timer::deadline, ctx.config().progress_deadline);
  rollout.most_updated = std::max(rollout.most_updated, now.fresh_available);
  if (now.old > 0 || now.fresh_available < durable.replicas) return;
  const Duration took = ctx.now() - rollout.began;
  ctx.disarm(Timer::deadline);
  ctx.measure(0, took);
  ctx.mark(RolledOut{durable.wanted.version, rollout.fewest_ready, took},
           {say(durable.replicas == 0 ? kNoReplicas : RolledOut::because), {rollout.cause}});
  durable.rollout.reset();
}

}  // namespace netsplit::k8s
