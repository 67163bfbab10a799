#include "sim/clusters/incident/fit.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/math.hpp"
#include "sim/clusters/incident/ring.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

/// In the last seconds of its tolerance, a line costs a part of its weight.
constexpr double kFading = 2;
constexpr double kLeastAgreement = 0.8, kCostOfContradiction = 1.5;
constexpr std::size_t kRefutingLines = 3;

double weight_of(const Observation& o) {
  switch (o.kind) {
    case Kind::delayed:
    case Kind::starts: return 3;
    case Kind::decision:
    case Kind::timeout: return 2;
    case Kind::removes:
    case Kind::removes_leaver:
    case Kind::exits:
    case Kind::expels:
    case Kind::node_up: return 0.5;
    default: return 1;
  }
}

bool is_same_fact(const Observation& line, const Observation& event) {
  // A node that wakes up may close a connection just before it would find it closed.
  const bool is_same_end = line.kind == Kind::closed && event.kind == Kind::node_down;
  return (line.kind == event.kind || is_same_end) && (line.node == kNobody || line.node == event.node) &&
         line.peer == event.peer && line.down == event.down &&
         (!line.decision || line.decision == event.decision);
}

/// Whether the node's log would have a line for this event of a run.
bool would_be_logged(const Observation& event, const Incident& incident, const Model& model) {
  const IncidentMember& member = incident.members[event.node.index()];
  if (!member.has_log || event.time > incident.period.until) return false;
  const auto is_given_up = [&](const Observation& o) {
    return o.is_suspicion() && o.peer == event.node && o.time + model.slack() >= member.active.back();
  };
  // A log that ends before its node falls silent is evidence. Any other log was cut off by the user.
  if (event.time > member.active.back() + 30 && std::ranges::none_of(incident.seen, is_given_up))
    return false;
  if (event.time < member.active.front() - model.slack() && member.has_info) return false;
  // If a node wakes up and shuts down at once, it is open what else it had time for.
  if (std::ranges::any_of(incident.seen, [&](const Observation& woken) {
        return woken.kind == Kind::delayed && woken.node == event.node &&
               event.time > woken.time - model.slack() &&
               std::ranges::any_of(incident.seen, [&](const Observation& end) {
                 return end.kind == Kind::shuts_down && end.node == event.node &&
                        std::abs(end.time - woken.time) < model.detection();
               });
      }))
    return false;
  // A member that no line names may have had a lower address, and led.
  const bool is_of_leader = event.kind == Kind::decision || event.kind == Kind::auto_downs ||
                            event.kind == Kind::removes || event.kind == Kind::removes_leaver;
  if (is_of_leader && incident.members.back().address.empty()) return false;
  switch (event.kind) {
    case Kind::delayed: return incident.system->logs.shows_pauses;
    case Kind::unreachable:
    case Kind::decision:
    case Kind::timeout:
    case Kind::expels: return true;
    case Kind::closed: return incident.has(Kind::closed);
    case Kind::starts:
    case Kind::node_up:
    case Kind::node_down: return false;
    default: return member.has_info;
  }
}

bool is_rejected_by(const Fault& cut, const Refusal& refusal, const Model& model) {
  // The answer to a packet can be rejected too, and its sender then resets the connection.
  const bool is_on_link = refusal.node == kNobody
                              ? contains(set_union(cut.these, cut.those), refusal.peer)
                              : cut.hits(refusal.node, refusal.peer) ||
                                    (refusal.is_reset && cut.hits(refusal.peer, refusal.node));
  return is_on_link && std::ranges::any_of(cut.spans, [&](const Span& span) {
           return refusal.time > span.start - model.slack() &&
                  refusal.time < span.end.value_or(refusal.time) + model.slack();
         });
}

/// A host answers only if it runs and the process does not. So it cannot refuse just after its own crash.
bool explains(const Fault& fault, const Refusal& refusal, const Model& model) {
  constexpr double kShortestReboot = 20;  // seconds
  if (fault.rejects) return is_rejected_by(fault, refusal, model);
  if (!fault.is_crash() || !contains(fault.these, refusal.peer)) return false;
  const double earliest = fault.kind == FaultKind::kill ? -model.slack() : kShortestReboot;
  return refusal.time > fault.spans.front().start + earliest;
}

/// Returns the first refusal and the first reset of each member that no fault explains. The transport repeats
/// them, so further ones add no evidence.
std::vector<Contradiction> unexplained_refusals(const Faults& faults, const Incident& incident,
                                                const Model& model) {
  std::vector<Contradiction> found;
  for (const Refusal& refusal : incident.refusals) {
    const auto sign = refusal.is_reset ? Contradiction::Sign::reset : Contradiction::Sign::refusal;
    if (std::ranges::none_of(
            found, [&](const Contradiction& c) { return c.peer == refusal.peer && c.sign == sign; }) &&
        std::ranges::none_of(faults, [&](const Fault& fault) { return explains(fault, refusal, model); }))
      found.push_back({refusal.time, refusal.node, refusal.peer, sign});
  }
  return found;
}

/// Lines of the same second count once.
std::vector<Contradiction> contradictions(const Fault& fault, const Incident& incident, const Model& model) {
  // A process logs for some time before its cluster starts.
  const double margin = model.slack() + 1, before_end = fault.is_crash() ? 60 : margin;
  const auto is_during = [&](double time) {
    return std::ranges::any_of(fault.spans, [&](const Span& span) {
      return time > span.start + margin &&
             time < span.end.value_or(incident.period.until + before_end + 1) - before_end;
    });
  };
  std::vector<Contradiction> found;
  const auto add = [&](const Contradiction& line) {
    if (found.empty() || std::abs(line.time - found.back().time) >= 1) found.push_back(line);
  };

  const bool stops_nodes = fault.those.empty();
  for (const NodeId node : stops_nodes ? fault.these : NodeSet{})
    for (const double time : incident.members[node.index()].active)
      if (is_during(time)) add({time, node});
  for (const logs::Event& event : incident.events)
    if (event.kind == Kind::ignores_gossip && fault.kind != FaultKind::loss &&
        fault.kind != FaultKind::reset && is_during(event.time) &&
        (stops_nodes ? contains(fault.these, event.peers.front())
                     : fault.hits(event.peers.front(), event.node)))
      add({event.time, event.node, event.peers.front()});
  return found;
}

/// Whether a single line makes the fault impossible.
bool is_excluded(const Fault& fault, const Incident& incident, const Model& model) {
  const Span& span = fault.spans.front();
  if (span.start < incident.last_contact - model.slack() - 1) return true;
  // Both nodes have run from their loss of each other until Mnesia's first report. It repeats the report if
  // one of them restarts later.
  const auto report = std::ranges::find_if(incident.events, [&](const logs::Event& line) {
    return line.kind == Kind::partitioned &&
           (contains(fault.these, line.node) || !set_intersection(fault.these, line.peers).empty());
  });
  return fault.is_crash() && report != incident.events.end() && report->is_while_running &&
         span.start < report->time && span.end.value_or(report->time) > report->time - model.slack();
}

void judge_fit(const Incident& incident, Fit& fit) {
  double agreeing = 0, differing = static_cast<double>(fit.against.size());
  const auto capped = [](const Observation& o) { return std::min(weight_of(o), 2.0); };
  for (const Observation& o : incident.seen) agreeing += capped(o);
  for (const Observation& o : fit.missed) {
    agreeing -= capped(o);
    differing += capped(o) * o.certainty;
  }
  for (const Observation& o : fit.extra) differing += capped(o) * o.certainty;
  fit.is_good = agreeing >= kLeastAgreement * (agreeing + differing);
}

Fit compare_loosely(const Run& run, const Incident& incident, const Model& model, const Fault& loss) {
  constexpr double kCostOfChance = 0.2;
  Fit fit{.is_loose = true};
  double logged = 1, simulated = 1;
  for (const Observation& line : incident.seen) {
    const bool is_on_link = line.is_suspicion() || line.kind == Kind::reachable;
    const bool occurs = (!is_on_link || loss.hits(line.node, line.peer)) &&
                        std::ranges::any_of(run.events, [&](const Observation& e) {
                          return e.kind == line.kind && e.decision == line.decision;
                        });
    if (!occurs) fit.missed.push_back(line);
    fit.cost += weight_of(line) * (occurs ? kCostOfChance : 1);
    logged += line.is_suspicion() && !line.is_record ? 1 : 0;
  }
  for (const Observation& event : run.events) {
    simulated += event.is_suspicion() && incident.members[event.node.index()].has_log &&
                         event.time <= incident.period.until
                     ? 1
                     : 0;
    if (event.kind == Kind::decision && !incident.has(Kind::decision) &&
        would_be_logged(event, incident, model))
      fit.cost += weight_of(event);
  }
  fit.cost += 2 * std::abs(math::log(logged / simulated));
  judge_fit(incident, fit);
  return fit;
}

}  // namespace

double tolerance(const Observation& observation, const Model& model) {
  // A process that has just woken up can take seconds to work off its queues.
  if (observation.decision == Decision::down_self_quarantined_by_remote ||
      observation.kind == Kind::shuts_down)
    return model.slack() + kFading + 7;
  switch (observation.kind) {
    case Kind::decision:
    case Kind::auto_downs: return model.slack() + kFading + 1;
    case Kind::removes: return model.slack() + kFading + 3;
    // The application's shutdown takes a time that netsplit does not know.
    case Kind::exits:
    case Kind::removes_leaver: return 20;
    default: return model.slack() + kFading;
  }
}

Fit compare(const Run& run, const Incident& incident, const Model& model, const Faults& faults) {
  if (const auto loss = std::ranges::find(faults, FaultKind::loss, &Fault::kind); loss != faults.end())
    return compare_loosely(run, incident, model, *loss);
  Fit fit;
  std::vector<Observation> events = run.events;
  sift(events);
  const RingMatcher ring(incident, model, faults);
  ring.drop_logged(events);
  std::vector<bool> is_taken(events.size());
  for (const Observation& line : incident.seen) {
    if (ring.decides(line)) {
      if (ring.explains(run.events, line)) continue;
      fit.missed.push_back(line);
      fit.cost += weight_of(line) * line.certainty;
      continue;
    }
    double nearest = tolerance(line, model);
    std::optional<std::size_t> match;
    for (std::size_t e = 0; e < events.size() && events[e].time < line.time + nearest; ++e) {
      const double apart =
          line.is_record ? std::max(0.0, events[e].time - line.time) : std::abs(events[e].time - line.time);
      if (apart >= nearest || is_taken[e] || !is_same_fact(line, events[e])) continue;
      nearest = apart;
      match = e;
    }
    if (match) is_taken[*match] = true;
    else fit.missed.push_back(line);
    fit.cost += match ? std::max(0.0, 1 - (tolerance(line, model) - nearest) / kFading) *
                            std::min(weight_of(line), 1.0)
                      : weight_of(line) * line.certainty;
  }
  double unlogged = 0;
  for (std::size_t e = 0; e < events.size(); ++e) {
    if (is_taken[e] || !would_be_logged(events[e], incident, model)) continue;
    unlogged += weight_of(events[e]) * events[e].certainty;
    if (!incident.is_excerpt) fit.extra.push_back(events[e]);
  }
  // In an excerpt, missing lines only order the ties.
  fit.cost += incident.is_excerpt ? std::min(unlogged / 8, 0.5) : unlogged;
  for (const Fault& fault : faults)
    if (!std::ranges::contains(incident.logged, fault))
      std::ranges::copy(contradictions(fault, incident, model), std::back_inserter(fit.against));
  std::ranges::copy(unexplained_refusals(faults, incident, model), std::back_inserter(fit.against));
  fit.cost += kCostOfContradiction * static_cast<double>(fit.against.size());
  judge_fit(incident, fit);
  return fit;
}

bool is_refuted(const Fault& fault, const Incident& incident, const Model& model) {
  return is_excluded(fault, incident, model) ||
         contradictions(fault, incident, model).size() >= kRefutingLines;
}

}  // namespace netsplit::incident
