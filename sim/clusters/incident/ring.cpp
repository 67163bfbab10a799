#include "sim/clusters/incident/ring.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/clusters/incident/fit.hpp"
#include "sim/clusters/incident/waves.hpp"

namespace netsplit::incident {

RingMatcher::RingMatcher(const Incident& incident, const Model& model, const Faults& faults)
    : incident_(incident), model_(model), rounds_(kRingRounds * model.detection()) {
  std::map<std::vector<bool>, std::size_t> numbers;
  for (std::uint32_t n = 0; !model.watches_all(incident) && n < incident.members.size(); ++n) {
    std::vector<bool> places;
    for (const Fault& fault : faults)
      places.insert(places.end(), {contains(fault.these, NodeId{n}), contains(fault.those, NodeId{n})});
    roles_.push_back(numbers.emplace(places, numbers.size()).first->second);
  }
}

bool RingMatcher::decides(const Observation& observation) const {
  // While gossip spreads, each member that misses the lower addresses acts as a leader.
  constexpr Kind kRandomWriters[] = {Kind::unreachable, Kind::reachable, Kind::decision, Kind::removes};
  return !roles_.empty() && std::ranges::contains(kRandomWriters, observation.kind);
}

bool RingMatcher::are_alike(const Observation& line, const Observation& event) const {
  const auto is_same_role = [&](NodeId one, NodeId other) {
    return one == kNobody || other == kNobody || roles_[one.index()] == roles_[other.index()];
  };
  return line.kind == event.kind && line.down == event.down &&
         (!line.decision || line.decision == event.decision) && is_same_role(line.node, event.node) &&
         is_same_role(line.peer, event.peer);
}

bool RingMatcher::explains(const std::vector<Observation>& events, const Observation& line) const {
  const double margin = tolerance(line, model_) - 1;
  // Only the first round has a fixed time. A removal waits for the gossip of all members.
  const bool is_later_round =
      line.is_record || line.kind == Kind::removes ||
      std::ranges::any_of(incident_.seen, [&](const Observation& o) {
        return are_alike(line, o) && o.time < line.time - margin && o.time > line.time - rounds_;
      });
  return std::ranges::any_of(events, [&](const Observation& event) {
    return are_alike(line, event) &&
           event.time < line.time + (line.kind == Kind::removes ? rounds_ : margin) &&
           (line.is_record || event.time > line.time - (is_later_round ? rounds_ : margin));
  });
}

bool RingMatcher::is_logged(const Observation& event) const {
  const auto has_line = [&](double later, bool needs_same_peer) {
    return std::ranges::any_of(incident_.seen, [&](const Observation& line) {
      return are_alike(line, event) && (!needs_same_peer || line.peer == event.peer) &&
             line.time > event.time - rounds_ && (line.is_record || line.time < event.time + later);
    });
  };
  // The members that watch this one may lack a log.
  if (!std::ranges::all_of(incident_.members, &IncidentMember::has_log))
    return event.kind != Kind::decision || has_line(tolerance(event, model_), false);
  if (event.kind == Kind::removes) return has_line(rounds_, true);
  return has_line(tolerance(event, model_), false) &&
         (event.kind != Kind::unreachable || has_line(rounds_, true));
}

void RingMatcher::drop_logged(std::vector<Observation>& events) const {
  std::set<std::pair<Kind, NodeId>> unlogged;
  std::erase_if(events, [&](const Observation& event) {
    return decides(event) && (is_logged(event) || !unlogged.emplace(event.kind, event.peer).second);
  });
}

}  // namespace netsplit::incident
