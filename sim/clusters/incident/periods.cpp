// Divides the events of logs into incidents.

#include <algorithm>
#include <set>

#include "sim/base/invariant.hpp"
#include "sim/clusters/incident/incident.hpp"

namespace netsplit::incident {
namespace {

/// The seconds of health that divide two incidents: after a member was given up, and otherwise. A flapping
/// link, an overload and a rolling restart have shorter breaks than the second.
constexpr double kCalmAfterLoss = 20, kCalmAfterScare = 90;

bool is_trouble(const logs::Event& event) {
  constexpr Kind kTroubles[] = {Kind::unreachable,
                                Kind::delayed,
                                Kind::decision,
                                Kind::instability,
                                Kind::second_look,
                                Kind::auto_downs,
                                Kind::downs,
                                Kind::removes,
                                Kind::shuts_down,
                                Kind::new_incarnation,
                                Kind::quarantined,
                                Kind::leaving,
                                Kind::exiting,
                                Kind::exits,
                                Kind::removes_leaver,
                                Kind::expels,
                                Kind::name_conflict,
                                Kind::partitioned,
                                Kind::exiting_unreachable,
                                Kind::partial_partition,
                                Kind::minority,
                                Kind::autoheal};
  return std::ranges::contains(kTroubles, event.kind) || logs::is_lost_connection(event.kind) ||
         !event.records.empty();
}

/// Follows whether any member still misses another one.
class Health {
 public:
  void follow(const logs::Event& event) {
    if (event.kind == Kind::unreachable || logs::is_lost_connection(event.kind))
      for (const NodeId peer : event.peers) lost_.emplace(event.node, peer);
    switch (event.kind) {
      case Kind::node_up: lost_.erase({event.peers.front(), event.node}); [[fallthrough]];
      case Kind::reachable:
        for (const NodeId peer : event.peers) lost_.erase({event.node, peer});
        return;
      case Kind::removes:
        insert(removed_, event.peers.front());
        has_lost_member_ = true;
        [[fallthrough]];
      case Kind::removes_leaver: return forget(event.peers.front());
      case Kind::shuts_down: has_lost_member_ = true; [[fallthrough]];
      case Kind::exits:
      case Kind::starts:
        std::erase_if(lost_, [&](const auto& pair) { return pair.first == event.node; });
        return;
      case Kind::founds:
      case Kind::welcomed: return erase(removed_, event.node);
      default: return;
    }
  }

  /// Whether the event begins a new incident after so many seconds without any.
  bool begins_incident(const logs::Event& event, double calm) const {
    const bool is_healthy =
        std::ranges::all_of(lost_, [&](const auto& pair) { return contains(removed_, pair.first); });
    // A member that was removed can wake up much later.
    return is_healthy && is_trouble(event) && !contains(removed_, event.node) &&
           calm >= (has_lost_member_ ? kCalmAfterLoss : kCalmAfterScare);
  }

  /// An old suspicion whose end no line shows must not hold all later incidents together.
  void begin_incident() {
    lost_.clear();
    has_lost_member_ = false;
  }

 private:
  void forget(NodeId member) {
    std::erase_if(lost_, [&](const auto& pair) { return pair.first == member || pair.second == member; });
  }

  /// Each observer with a member that it cannot reach.
  std::set<std::pair<NodeId, NodeId>> lost_;
  /// Those that have not joined again.
  NodeSet removed_;
  /// In the present incident.
  bool has_lost_member_ = false;
};

}  // namespace

std::vector<Period> troubled_periods(const std::vector<logs::Event>& events) {
  // A late reunion belongs to the trouble before it.
  constexpr Kind kLateKinds[] = {Kind::reachable, Kind::node_up, Kind::partitioned, Kind::auto_downs,
                                 Kind::downs};
  std::vector<Period> periods;
  Health health;
  for (const logs::Event& event : events) {
    if (!event.has_time || logs::is_beside_cluster(event.kind)) continue;
    const double patience = std::ranges::contains(kLateKinds, event.kind) ? kLongestIncident : kQuietBetween;
    const double calm = periods.empty() ? patience : event.onset() - periods.back().until;
    if (calm < patience && !health.begins_incident(event, calm)) {
      periods.back() = {std::min(periods.back().from, event.onset()), event.time};
    } else if (is_trouble(event)) {
      periods.push_back({event.onset(), event.time});
      health.begin_incident();
    }
    health.follow(event);
    // The line after a long pause shows that it began in an earlier period.
    while (periods.size() > 1 && periods.back().from <= periods[periods.size() - 2].until) {
      const Period last = periods.back();
      periods.pop_back();
      periods.back() = {std::min(periods.back().from, last.from), last.until};
    }
  }
  INVARIANT(std::ranges::is_sorted(periods, {}, &Period::from), "incidents follow each other");
  return periods;
}

}  // namespace netsplit::incident
