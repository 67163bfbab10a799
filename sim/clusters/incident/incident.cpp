#include "sim/clusters/incident/incident.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/invariant.hpp"
#include "sim/clusters/address.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/modelled_cluster.hpp"

namespace netsplit::incident {
namespace {

using logs::Event;

constexpr double kLongestShutdown = 60;  // seconds

bool is_among(Kind kind, std::initializer_list<Kind> kinds) { return std::ranges::contains(kinds, kind); }

/// The usual seconds from the start of a planned leave to each of its lines.
constexpr std::pair<Kind, double> kLeaveDelays[] = {{Kind::leaving, 0},
                                                    {Kind::exiting, 1.5},
                                                    {Kind::exits, 2},
                                                    {Kind::removes_leaver, 3},
                                                    {Kind::exiting_unreachable, 7}};

/// Calls `visit` with a reference to each node of an event.
void for_each_node(auto& event, auto visit) {
  if (event.node != kNobody) visit(event.node);
  for (auto& peer : event.peers) visit(peer);
  for (auto& member : event.members) visit(member.node);
  for (auto& member : event.indirect) visit(member);
  for (auto& record : event.records) {
    visit(record.first);
    visit(record.second);
  }
}

/// Follows the members through the lines before the incident, and adds all that it names.
NodeSet members_of(const logs::Logs& logs, const Period& period) {
  std::set<NodeId> members, listed;
  bool has_list = false;
  for (const Event& event : logs.events) {
    if (event.time > period.until) break;
    if (logs::is_beside_cluster(event.kind)) continue;
    const bool is_before = event.time < period.from;
    for_each_node(event, [&](NodeId node) { (is_before ? members : listed).insert(node); });
    has_list = has_list || (!is_before && !event.members.empty() &&
                            event.members.size() >= event.member_count && event.kind != Kind::unreachable);
    if (!is_before) continue;
    if (is_among(event.kind, {Kind::shuts_down, Kind::exits})) members.erase(event.node);
    if (is_among(event.kind, {Kind::removes, Kind::removes_leaver, Kind::exiting_unreachable, Kind::decision,
                              Kind::downs}))
      for (const NodeId peer : event.peers) members.erase(peer);
  }
  // After a lasting split, an incident concerns only the clusters that its lines name.
  if (const EndState before = end_state(logs, {}, period.from - 1);
      before.is_split() && !before.may_have_merged)
    for (const RunningCluster& cluster : before.clusters)
      if (std::ranges::none_of(cluster.members, [&](NodeId node) { return listed.contains(node); }))
        for (const NodeId node : cluster.members) members.erase(node);
  if (!has_list) listed.merge(members);
  return {listed.begin(), listed.end()};
}

std::vector<double> activity_of(const logs::LogNode& node, const Period& period) {
  auto first =
      std::ranges::lower_bound(node.active, period.from - kQuietBetween + node.ahead, std::less<double>{});
  if (first != node.active.begin()) --first;
  std::vector<double> seconds;
  for (; first != node.active.end() && (seconds.empty() || seconds.back() < period.until + kQuietBetween);
       ++first)
    seconds.push_back(*first - node.ahead);
  return seconds;
}

std::optional<NodeId> oldest_of(const logs::Logs& logs, const Period& period) {
  std::optional<NodeId> oldest;
  for (const Event& event : logs.events) {
    if (event.time < period.from && is_among(event.kind, {Kind::founds, Kind::singleton_starts}))
      oldest = event.node;
    if (event.time < period.from && event.kind == Kind::up && event.peers.front() == event.node && !oldest)
      oldest = event.node;
    if (event.time >= period.from && event.time <= period.until && event.kind == Kind::decision &&
        !event.members.empty())
      if (const auto first = std::ranges::min(event.members, {}, &logs::LoggedMember::up_number);
          first.up_number > 0)
        return first.node;
  }
  return oldest;
}

void add_observations(std::size_t position, Incident& incident) {
  const Event& event = incident.events[position];
  const auto add = [&](Kind kind, NodeId node, NodeId peer) -> Observation& {
    return incident.seen.emplace_back(
        Observation{.kind = kind, .time = event.time, .node = node, .peer = peer, .event = position});
  };
  const auto was_seen = [&](NodeId node, NodeId peer) {
    return std::ranges::any_of(incident.seen, [&](const Observation& o) {
      return o.is_suspicion() && o.node == node && o.peer == peer;
    });
  };
  for (const auto& [observer, subject] : event.records)
    if (!was_seen(observer, subject)) add(Kind::unreachable, observer, subject).is_record = true;
  if (event.kind == Kind::decision && !event.peers.empty()) {
    add(event.kind, event.node, kNobody).down = event.peers;
    incident.seen.back().decision = event.decision;
  } else if (is_among(event.kind, {Kind::delayed, Kind::shuts_down, Kind::starts, Kind::exits})) {
    add(event.kind, event.node, kNobody);
  } else if (event.kind == Kind::disconnects) {
    // The peer has asked for it.
    const bool is_logged = std::ranges::any_of(incident.events, [&](const Event& e) {
      return e.kind == Kind::expels && e.node == event.peers.front() && contains(e.peers, event.node);
    });
    if (!is_logged) add(Kind::expels, event.peers.front(), event.node).is_record = true;
  } else if (is_among(event.kind,
                      {Kind::unreachable, Kind::reachable, Kind::auto_downs, Kind::removes,
                       Kind::removes_leaver, Kind::timeout, Kind::closed, Kind::expels, Kind::node_up})) {
    for (const NodeId peer : event.peers)
      if (event.kind != Kind::node_up || was_seen(event.node, peer) || was_seen(peer, event.node))
        add(event.kind, event.node, peer);
  }
}

void add_logged_faults(Incident& incident) {
  Fault pauses{FaultKind::pause}, leaves{FaultKind::leave};
  NodeSet leaving;
  const auto add = [](Fault& fault, const Span& span) {
    if (span.node == kNobody) return;
    insert(fault.these, span.node);
    insert(fault.spans, span);
  };
  for (const Event& event : incident.events) {
    // The last heartbeat was sent up to a second before the pause.
    if (event.kind == Kind::delayed && event.seconds > 1)
      add(pauses, {event.onset() + 0.5, event.time, false, event.node});
    const NodeId subject = event.peers.empty() ? event.node : event.peers.front();
    if (is_among(event.kind, {Kind::starts, Kind::joining})) erase(leaving, subject);
    for (const auto& [kind, delay] : kLeaveDelays)
      if (event.kind == kind && !contains(leaving, subject)) {
        add(leaves, {.start = event.time - delay, .node = subject});
        insert(leaving, subject);
      }
  }
  if (pauses.spans.size() > 1) pauses.kind = FaultKind::overload;
  for (const Fault& fault : {leaves, pauses})
    if (!fault.spans.empty()) incident.logged.push_back(fault);
}

/// A node is a newcomer if the first line that names it is about its start.
void find_newcomers(const logs::Logs& logs, const std::map<NodeId, NodeId>& numbers, Incident& incident) {
  std::set<NodeId> named;
  for (const Event& event : logs.events) {
    if (logs::is_beside_cluster(event.kind)) continue;
    const NodeId subject = is_among(event.kind, {Kind::starts, Kind::welcomed}) ? event.node
                           : is_among(event.kind, {Kind::joining, Kind::weakly_up, Kind::up})
                               ? event.peers.front()
                               : kNobody;
    if (event.time > incident.period.from && numbers.contains(subject) && !named.contains(subject))
      incident.members[numbers.at(subject).index()].joins = event.time - (event.kind == Kind::weakly_up ? 8
                                                                          : event.kind == Kind::up      ? 2
                                                                                                        : 0);
    for_each_node(event, [&](NodeId node) { named.insert(node); });
    if (logs::is_info(event.kind) && numbers.contains(event.node))
      incident.members[numbers.at(event.node).index()].has_info = true;
  }
}

/// Keeps the refusals and resets of suspected members. Leaves out those of a member that is downed, leaves or
/// starts.
void find_refusals(const logs::Logs& logs, const std::map<NodeId, NodeId>& numbers, Incident& incident) {
  constexpr double kBeforeSuspicion = 30, kNear = 10, kLongestStart = 60;  // seconds
  const auto has_ended = [&](NodeId member, double time) {
    return std::ranges::any_of(incident.events, [&](const Event& e) {
      const bool is_own = is_among(e.kind, {Kind::shuts_down, Kind::exits, Kind::terminates});
      const bool is_about =
          is_among(e.kind, {Kind::decision, Kind::downs, Kind::auto_downs, Kind::removes, Kind::leaving,
                            Kind::exiting, Kind::exiting_unreachable, Kind::removes_leaver});
      return e.time <= time && ((is_own && e.node == member) || (is_about && contains(e.peers, member)));
    });
  };
  // A process logs for some time before it listens.
  const auto is_starting = [&](NodeId member, double time) {
    return std::ranges::any_of(logs.events, [&](const Event& e) {
      return e.kind == Kind::starts && numbers.contains(e.node) && numbers.at(e.node) == member &&
             e.time >= time - 1 && e.time < time + kLongestStart;
    });
  };
  const auto is_running = [&](NodeId member, double time) {
    const std::vector<double>& active = incident.members[member.index()].active;
    const auto next = std::ranges::lower_bound(active, time);
    return next != active.end() && *next < time + kNear;
  };
  for (const Event& event :
       events_in(logs.events, {incident.period.from - kBeforeSuspicion, incident.period.until})) {
    if (!is_among(event.kind, {Kind::refused, Kind::reset}) || !numbers.contains(event.peers.front()))
      continue;
    const NodeId peer = numbers.at(event.peers.front());
    const bool is_suspected = std::ranges::any_of(incident.seen, [&](const Observation& o) {
      return ((o.is_suspicion() || o.kind == Kind::auto_downs) && o.peer == peer) || contains(o.down, peer);
    });
    const bool has_joined = incident.members[peer.index()].joins.value_or(event.time) <= event.time;
    const bool runs = is_running(peer, event.time);
    if (!is_suspected || !has_joined || has_ended(peer, event.time) ||
        (runs && is_starting(peer, event.time)))
      continue;
    incident.refusals.push_back({event.time, numbers.contains(event.node) ? numbers.at(event.node) : kNobody,
                                 peer, event.kind == Kind::reset, runs});
  }
  INVARIANT(std::ranges::is_sorted(incident.refusals, {}, &Refusal::time),
            "refusals are in the order of time");
}

/// A member that shuts down quarantines those that were downed with it. Their decisions are then effects.
void remove_late_quarantines(std::vector<Observation>& observations) {
  const std::vector<Observation> all = observations;
  std::erase_if(observations, [&](const Observation& o) {
    return o.decision == Decision::down_self_quarantined_by_remote &&
           std::ranges::any_of(all, [&](const Observation& earlier) {
             return is_downed_with_others(o.node, o.time, earlier.down, earlier.time);
           });
  });
}

/// Members that shut down together suspect and quarantine each other. That tells nothing about the fault.
void remove_shutdown_noise(std::vector<Observation>& observations) {
  std::map<NodeId, Observation> downed;
  std::erase_if(observations, [&](const Observation& o) {
    if (o.node == kNobody || o.is_record) return false;
    if (o.kind == Kind::starts) downed.erase(o.node);
    if (const auto last = downed.find(o.node);
        last != downed.end() && o.time < last->second.time + kLongestShutdown &&
        is_among(o.kind, {Kind::decision, Kind::unreachable, Kind::reachable, last->second.kind}))
      return true;
    if (o.kind == Kind::shuts_down || contains(o.down, o.node)) downed[o.node] = o;
    return false;
  });
}

}  // namespace

bool is_downed_with_others(NodeId node, double time, const NodeSet& downed, double downed_at) {
  constexpr double kClockDifference = 2;  // seconds
  return downed.size() > 1 && contains(downed, node) && downed_at < time + kClockDifference &&
         time < downed_at + kLongestShutdown;
}

void sift(std::vector<Observation>& observations) {
  constexpr double kBrief = 1.5;  // seconds
  constexpr double kOfRace = 0.25, kOfStorm = 0.05;
  remove_shutdown_noise(observations);
  remove_late_quarantines(observations);
  std::map<std::pair<NodeId, NodeId>, Observation*> suspicions;
  double last_connection = -kBrief, last_expulsion = -kBrief;
  for (Observation& o : observations) {
    if (o.decision == Decision::down_self_quarantined_by_remote) o.certainty = 2 * kOfRace;
    if (o.kind == Kind::unreachable) suspicions[{o.node, o.peer}] = &o;
    // The heartbeat was almost in time.
    if (const auto raised = suspicions.find({o.node, o.peer});
        o.kind == Kind::reachable && raised != suspicions.end() && o.time < raised->second->time + kBrief)
      o.certainty = raised->second->certainty = kOfRace;
    // When Erlang nodes meet again, `global` can close any connection because of old news.
    if (o.kind == Kind::node_up) last_connection = o.time;
    if (o.kind == Kind::expels) last_expulsion = o.time;
    if (o.kind != Kind::timeout && o.time < std::min(last_connection, last_expulsion) + kBrief)
      o.certainty = kOfStorm;
  }
}

bool Incident::has(Kind kind) const { return std::ranges::contains(events, kind, &Event::kind); }

bool Incident::watches_all() const { return members.size() <= system->logs.most_fully_watched; }

NodeSet Incident::present(double time) const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < members.size(); ++n)
    if (members[n].joins.value_or(time) <= time) nodes.push_back(NodeId{n});
  for (const Observation& o : seen) {
    if (o.time < time && o.kind == Kind::removes_leaver) erase(nodes, o.peer);
    if (o.time < time && o.kind == Kind::starts && o.node != kNobody) insert(nodes, o.node);
  }
  return nodes;
}

std::vector<Event> events_in(const std::vector<Event>& events, const Period& period) {
  return {std::ranges::lower_bound(events, period.from, {}, &Event::time),
          std::ranges::upper_bound(events, std::max(period.from, period.until), {}, &Event::time)};
}

Incident incident_in(const logs::Logs& logs, Period period, std::size_t least_members) {
  constexpr double kLinesBefore = 10, kLinesAfter = 90;  // seconds
  Incident incident{
      .period = period, .system = &system_of(logs), .is_excerpt = true, .knows_size = least_members > 0};
  NodeSet members = members_of(logs, period);
  std::ranges::sort(members, {}, [&](NodeId n) {
    const logs::LogNode& node = logs.nodes[n.index()];
    return clusters::parse_address(node.address).value_or(clusters::HostPort{node.address + node.name});
  });
  std::map<NodeId, NodeId> numbers;
  for (const NodeId n : members) {
    const logs::LogNode& node = logs.nodes[n.index()];
    numbers[n] = NodeId{static_cast<std::uint32_t>(incident.members.size())};
    incident.names.push_back(node.name);
    const std::vector<double> active = activity_of(node, period);
    incident.members.push_back({node.address, !active.empty(), false, active});
    if (active.empty()) continue;
    incident.is_excerpt = incident.is_excerpt && active.front() > period.from - kLinesBefore;
    incident.period.until = std::clamp(active.back(), incident.period.until, period.until + kLinesAfter);
  }
  for (Event& event : events_in(logs.events, period)) {
    if (logs::is_beside_cluster(event.kind)) continue;
    for_each_node(event, [&](NodeId& node) { node = numbers.at(node); });
    std::ranges::sort(event.peers);
    std::ranges::sort(event.indirect);
    least_members = std::max<std::size_t>(least_members, event.member_count);
    incident.knows_size = incident.knows_size || event.member_count > 0 ||
                          (event.kind == Kind::stuck && !event.members.empty());
    incident.events.push_back(std::move(event));
  }
  while (incident.members.size() < std::clamp<std::size_t>(least_members, 2, clusters::kMostModelled + 1)) {
    incident.members.emplace_back();
    incident.names.push_back(fmt::format("unnamed-{}", incident.members.size() - members.size()));
  }
  if (const auto oldest = oldest_of(logs, period); oldest && numbers.contains(*oldest))
    incident.oldest = numbers.at(*oldest);
  find_newcomers(logs, numbers, incident);
  // Only a contact with the node that is lost first limits the start of the fault.
  for (const Event& event : logs.events)
    if (event.kind == Kind::node_up && event.time < period.from && !incident.events.empty() &&
        numbers.contains(event.peers.front()) &&
        contains(incident.events.front().peers, numbers.at(event.peers.front())))
      incident.last_contact = event.time;
  for (std::size_t e = 0; e < incident.events.size(); ++e) add_observations(e, incident);
  sift(incident.seen);
  find_refusals(logs, numbers, incident);
  add_logged_faults(incident);
  return incident;
}

std::optional<double> first_crossing(const Fault& cut, double time, const Incident& incident) {
  for (const Event& event : incident.events) {
    const bool needs_both_ways = event.kind == Kind::reachable || event.kind == Kind::node_up;
    if (event.time <= time || (!needs_both_ways && event.kind != Kind::ignores_gossip)) continue;
    for (const NodeId peer : event.peers)
      if (cut.hits(peer, event.node) || (needs_both_ways && cut.hits(event.node, peer))) return event.time;
  }
  return {};
}

}  // namespace netsplit::incident
