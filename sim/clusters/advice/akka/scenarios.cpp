// The members of an Akka cluster, on hosts and in pods.

#include <fmt/format.h>

#include <algorithm>

#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/trials.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/forming_cluster.hpp"

namespace netsplit::advice {
namespace {

Json member_stack(const Json& membership, const Cluster& cluster) {
  // So few that all their shards have a place when the fault begins.
  constexpr std::size_t kEntitiesPerMember = 3;
  Json stack =
      Json::array({Json{{"phi-accrual", Json::object()}}, Json{{"membership", membership}},
                   Json{{"split-brain", {{"strategy", "$strategy"}, {"stable-after", "$stable-after"}}}}});
  if (!cluster.has_sharding) return stack.push("singleton");
  stack.push("replicated-data").push("singleton").push("sharding");
  return stack.push({{"visits", {{"entities", kEntitiesPerMember * cluster.size()}}}});
}

/// The visits begin when the cluster has formed, so that none fails without a fault.
void add_visits(HealthyCluster& healthy) {
  constexpr Duration kWarmUp = std::chrono::seconds{15};
  healthy.timeline.push({{"at", config::time_value(healthy.formed)},
                         {"set", "visits.rate"},
                         {"on", "all but lease1"},
                         {"to", fmt::format("{}/s", kVisitsPerSecond)}});
  healthy.formed += kWarmUp;
  healthy.expectations.push({{"name", "one entity"}, {"never", "entity.held-twice"}});
}

/// The cluster forms with the defaults of Bootstrap. With new-cluster-enabled off, it could not.
Json discovery_step(const std::string& discovery) {
  return {{"at", "25s"},
          {"set", "membership.discovery"},
          {"on", "all but lease1"},
          {"to", value_of_setting(discovery)}};
}

clusters::FormingCluster on_hosts(const Cluster& cluster, NodeId oldest, bool has_newcomers) {
  clusters::ModelledCluster model = cluster.model;
  model.members[oldest.index()].age_rank = 0;
  const Json stack = member_stack({{"seed-nodes", model.members[oldest.index()].name}}, cluster);
  clusters::FormingCluster parts = clusters::forming_cluster(model, stack);
  if (has_newcomers) {
    constexpr Duration kJoining = std::chrono::seconds{15};
    parts.nodes.add("newcomer", {{"count", cluster.surge}, {"absent", true}, {"stack", stack}});
    parts.timeline.push(
        {{"name", "rollout"}, {"at", to_text(to_quantity(parts.formed - kJoining))}, {"join", "newcomer"}});
    parts.formed += kJoining;
  }
  parts.nodes.add("lease", {{"names", "lease1"}, {"stack", Json::array({"lease"})}});
  return parts;
}

/// The node of the lease is also the API server. Each member has a spare node for its replacement.
clusters::FormingCluster in_pods(const CatalogueEntry& entry, const Cluster& cluster) {
  clusters::ModelledCluster model = cluster.model;
  for (clusters::ModelledMember& member : model.members) member.age_rank = 1;
  NodeSet seeds = model.everybody();
  seeds.resize(std::min(seeds.size(), cluster.seed_nodes));
  Json stack = member_stack({{"discovery", entry.discovery}, {"seed-nodes", model.set_text(seeds)}}, cluster);
  const Json probe{{"http-get", Json::object()}};
  stack.items().insert(stack.items().begin(), Json{{"pod", {{"readiness-probe", probe}}}});
  clusters::FormingCluster parts = clusters::forming_cluster(model, stack);
  parts.nodes.add("newcomer",
                  {{"names", fmt::format("newcomer0001..newcomer{:04}", cluster.size())}, {"stack", stack}});
  const Json update = cluster.restarts.keeps_addresses
                          ? Json{{"stateful-set", {{"pod-management-policy", "parallel"}}}}
                          : Json{{"rolling-update", {{"max-surge", cluster.surge}, {"max-unavailable", 0}}}};
  Json deployment{{"replicas", cluster.size()}, {"strategy", update}};
  if (cluster.min_ready > Duration{0}) deployment.add("min-ready", config::time_value(cluster.min_ready));
  parts.nodes.add("lease",
                  {{"names", "lease1"}, {"stack", Json::array({"lease", Json{{"deployment", deployment}}})}});
  if (const std::string& own = cluster.restarts.discovery;
      !entry.fault.is_aside && !own.empty() && own != config::kBootstrap)
    parts.timeline.push(discovery_step(own));
  // A StatefulSet replaces its last pod first. So from its second rollout on, it begins with the oldest
  // members.
  if (cluster.restarts.keeps_addresses &&
      std::ranges::contains(entry.steps, Json{{"do", "deployment.rollout"}, {"on", "{lease}"}}))
    parts.timeline.push(
        {{"after", "rolled-out"}, {"delay", "1s"}, {"do", "deployment.rollout"}, {"on", "lease1"}});
  return parts;
}

}  // namespace

HealthyCluster Akka::healthy(const CatalogueEntry& entry, const Cluster& cluster,
                             const Placement& placement) const {
  const clusters::FormingCluster parts =
      entry.fault.kind == FaultKind::restart
          ? in_pods(entry, cluster)
          : on_hosts(cluster, placement.oldest, entry.fault.kind == FaultKind::rollout);
  HealthyCluster healthy{
      {{"strategy", "keep-majority"}, {"stable-after", config::default_of(config::kStableAfter)}},
      parts.nodes,
      parts.timeline,
      Json::array({Json{{"name", "one cluster"}, {"never", "two-clusters"}},
                   Json{{"name", "one authority"}, {"never", "double-authority"}}}),
      parts.formed};
  if (cluster.has_sharding) add_visits(healthy);
  return healthy;
}

std::vector<std::string> Akka::sets_for(const config::Parameters& settings, const Fault& fault,
                                        const Trial& trial, const Json& scenario) const {
  std::vector<std::string> sets;
  for (const auto& [parameter, value] : settings.by_parameter())
    if (parameter != config::kDiscovery && parameter != config::kPreStop)
      sets.push_back(fmt::format("{}={}", parameter, value));
  if (fault.kind != FaultKind::restart || fault.is_aside) return sets;
  if (const auto discovery = settings.values.find(config::kDiscovery); discovery != settings.values.end())
    sets.push_back("/timeline/-=" + to_json_text(discovery_step(discovery->second)));
  if (const auto hook = settings.values.find(config::kPreStop); hook != settings.values.end()) {
    // The hook is a part of the grace period, so the process keeps the default of Kubernetes for its
    // shutdown.
    constexpr Duration kUsualGrace = std::chrono::seconds{30};
    const Duration wait = batch::time_of_label(hook->second).value_or(Duration{0});
    sets.push_back("pod.pre-stop=" + hook->second);
    sets.push_back("pod.termination-grace-period=" + config::time_value(wait + kUsualGrace));
    sets.push_back(longer_by(scenario, wait * static_cast<std::int64_t>(2 * trial.members + 1)));
  }
  return sets;
}

}  // namespace netsplit::advice
