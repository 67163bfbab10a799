// Finds silent hosts, taints them within the limits of their zones, and evicts their pods. Source:
// Kubernetes, pkg/controller/nodelifecycle/node_lifecycle_controller.go.

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/deployment/deployment.hpp"

namespace netsplit::k8s {
namespace {

constexpr Duration kTaintInterval = std::chrono::seconds{10}, kSlowTaintInterval = std::chrono::seconds{100};
constexpr std::size_t kUnhealthyZonePercent = 55, kLeastUnhealthyHosts = 3, kLargeZoneHosts = 50;

constexpr Text kZoneIsDisrupted{
    "{0} of the {1} hosts in the zone {2} are silent, so it taints no further host there while that lasts",
    "no responden {0} de las {1} máquinas de la zona {2}, así que no marca ninguna más allí mientras siga así"};

}  // namespace

void Controller::list_hosts(const Ctx& ctx) {
  std::map<std::string_view, std::size_t> named_hosts, named_zones;
  std::vector<std::size_t> zone_of_host;
  for (const NodeId node : published_.all) {
    const std::string_view name = ctx.host_of(node);
    const std::size_t host = name.empty() ? hosts_ : named_hosts.try_emplace(name, hosts_).first->second;
    if (host == hosts_) {
      ++hosts_;
      const std::string_view zone = ctx.zone_of(node);
      zone_of_host.push_back(named_zones.try_emplace(zone, named_zones.size()).first->second);
      zones_.resize(named_zones.size());
      zones_[zone_of_host.back()].name = zone;
      ++zones_[zone_of_host.back()].hosts;
    }
    places_[node] = {host, zone_of_host[host], ctx.now()};
  }
}

void Controller::monitor_hosts(Ctx& ctx) {
  for (auto& [node, place] : places_) {
    if (place.lost_since || ctx.now() - place.heard < ctx.config().node_monitor_grace_period) continue;
    place.lost_since = ctx.now();
    PodRecord* const pod = pod_on(node);
    if (pod == nullptr) continue;
    pod->ready_since.reset();
    ctx.missing(node, place.heard);
    ctx.mark(HostLost{node});
  }
}

void Controller::taint_hosts(Ctx& ctx) {
  std::vector<std::set<std::size_t>> lost(zones_.size());
  std::size_t all_lost = 0;
  for (const auto& [node, place] : places_)
    if (place.lost_since && place.status && !place.status->leaves &&
        lost[place.zone].insert(place.host).second)
      ++all_lost;
  const bool were_all_lost = std::exchange(are_all_lost_, all_lost == hosts_);
  if (!are_all_lost_) {
    for (std::size_t zone = 0; zone < zones_.size(); ++zone) taint_in_zone(ctx, zone, lost[zone]);
    return;
  }
  if (!were_all_lost)
    ctx.mark(EvictionsStop{static_cast<std::uint32_t>(hosts_), static_cast<std::uint32_t>(hosts_)});
  for (Zone& zone : zones_) zone.has_stopped = true;
  for (auto& [node, place] : places_) place.tainted_since.reset();
}

/// Source: ComputeZoneState and setLimiterInZone. A zone without any healthy host keeps the usual rate.
void Controller::taint_in_zone(Ctx& ctx, std::size_t position, const std::set<std::size_t>& lost) {
  Zone& zone = zones_[position];
  INVARIANT(lost.size() <= zone.hosts, "a zone has lost more hosts than it has");
  const bool is_disrupted = lost.size() >= kLeastUnhealthyHosts && lost.size() < zone.hosts &&
                            lost.size() * 100 >= kUnhealthyZonePercent * zone.hosts;
  const bool stops = is_disrupted && zone.hosts <= kLargeZoneHosts,
             had_stopped = std::exchange(zone.has_stopped, stops);
  if (stops && !had_stopped) {
    const EvictionsStop mark{static_cast<std::uint32_t>(lost.size()), static_cast<std::uint32_t>(zone.hosts)};
    if (zone.name.empty()) ctx.mark(mark);
    else ctx.mark(mark, {.says = say(kZoneIsDisrupted, mark.lost, mark.hosts, zone.name)});
  }
  if (stops) return;
  const Duration interval = is_disrupted ? kSlowTaintInterval : kTaintInterval;
  // SwapLimiter: after a stop, the new limiter has no token.
  if (had_stopped) zone.next_taint = ctx.now() + interval;
  if (ctx.now() < zone.next_taint) return;
  std::optional<std::size_t> host;
  for (auto& [node, place] : places_) {
    const bool is_in_cluster = lost.contains(place.host) || pod_on(node) != nullptr;
    if (place.zone != position || !place.lost_since || place.tainted_since || !is_in_cluster ||
        host.value_or(place.host) != place.host)
      continue;
    host = place.host;
    place.tainted_since = ctx.now();
    zone.next_taint = ctx.now() + interval;
  }
}

void Controller::evict(Ctx& ctx) {
  for (PodRecord& pod : durable.pods) {
    const auto found = places_.find(pod.node);
    if (pod.is_terminating || found == places_.end()) continue;
    const Place& place = found->second;
    if (!place.tainted_since || ctx.now() - *place.tainted_since < ctx.config().toleration) continue;
    ctx.missing(pod.node, place.heard);
    ctx.mark(Evicted{pod.node});
    delete_pod(ctx, pod);
    if (std::holds_alternative<StatefulSet>(ctx.config().strategy)) ctx.mark(ReplacementWaits{pod.node});
  }
}

void Controller::mark_waits(Ctx& ctx) {
  for (const PodRecord& pod : durable.pods) {
    const auto found = places_.find(pod.node);
    if (pod.is_terminating || found == places_.end()) continue;
    Place& place = found->second;
    if (place.tainted_since && !std::exchange(place.is_marked_waiting, true)) {
      ctx.missing(pod.node, place.heard);
      ctx.mark(EvictionWaits{pod.node, ctx.config().toleration});
    }
    // A pod in its usual start-up holds up a rollout too, but needs no mark.
    const bool is_stuck = is_fresh(pod) && !pod.ready_since && (pod.spec.never_starts || pod.restarts > 0);
    if (is_stuck && durable.rollout && !std::exchange(durable.rollout->is_marked_waiting, true))
      ctx.mark(RolloutWaits{pod.node}, {.says = {}, .causes = {durable.rollout->cause}});
  }
}

}  // namespace netsplit::k8s
