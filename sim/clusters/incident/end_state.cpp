#include "sim/clusters/incident/end_state.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

bool names_all_singleton_hosts(const logs::Logs& logs) {
  return std::ranges::none_of(logs.events, [](const logs::Event& e) {
    return (e.kind == Kind::singleton_starts || e.kind == Kind::singleton_stops) && e.node == kNobody;
  });
}

void place_singleton(const SingletonRun& run, EndState& state) {
  if (const auto unknown = std::ranges::find(state.unknown, run.host, &UnknownNode::node);
      unknown != state.unknown.end())
    unknown->had_singleton = true;
  for (RunningCluster& cluster : state.clusters)
    if (contains(cluster.members, run.host) && state.runs(run.host))
      insert(cluster.singletons[run.singleton], run.host);
}

void check_places(const EndState& state) {
  NodeSet placed = set_union(set_union(state.stopped, state.joining), state.paused);
  for (const UnknownNode& one : state.unknown)
    INVARIANT(!contains(placed, one.node), "a node that has stopped or is joining is not unknown");
  for (const RunningCluster& cluster : state.clusters) {
    INVARIANT(!cluster.members.empty() && set_intersection(placed, cluster.members).empty(),
              "a cluster has members, and each node has one place");
    placed = set_union(placed, cluster.members);
  }
}

}  // namespace

bool EndState::runs(NodeId node) const {
  const auto is_silent = [&](const UnknownNode& one) { return one.node == node && one.is_lost; };
  return std::ranges::any_of(clusters, [&](const auto& one) { return contains(one.members, node); }) &&
         std::ranges::none_of(unknown, is_silent);
}

std::size_t EndState::singleton_copies() const {
  std::map<std::uint64_t, std::size_t> copies;
  std::size_t most = 0;
  for (const RunningCluster& cluster : clusters)
    for (const auto& [singleton, hosts] : cluster.singletons)
      most = std::max(most, copies[singleton] += hosts.size());
  return most;
}

bool breaks_its_rhythm(const logs::LogNode& node, double end) {
  // The rhythm is that of the last minutes of its log. Unit: seconds.
  constexpr double kObserved = 180, kLongestGap = 60, kGapsOfSilence = 5;
  const std::optional<double> last = last_line_of(node, end);
  double gap = 1;
  for (std::optional<double> line = last; line && *line > *last - kObserved;) {
    const double later = *std::exchange(line, last_line_of(node, *line - 0.5));
    gap = std::max(gap, line ? later - *line : kObserved);
  }
  return last && gap <= kLongestGap && end - *last > std::max(kLongestGap, kGapsOfSilence * gap);
}

void add_suspicion(NodeId observer, const NodeSet& subjects, std::vector<OpenSuspicion>& all) {
  if (subjects.empty()) return;
  OpenSuspicion joined{{observer}, subjects};
  std::erase_if(all, [&](const OpenSuspicion& other) {
    if (set_intersection(other.subjects, subjects).empty()) return false;
    joined = {set_union(joined.observers, other.observers), set_union(joined.subjects, other.subjects)};
    return true;
  });
  all.push_back(std::move(joined));
}

EndState end_state(const logs::Logs& logs, const std::vector<SingletonRun>& singletons,
                   std::optional<double> until) {
  const double end = until.value_or(std::numeric_limits<double>::max());
  std::vector<logs::Event> events;
  std::ranges::copy_if(logs.events, std::back_inserter(events), [&](const logs::Event& e) {
    return e.has_time && e.time <= end && e.node != kNobody;
  });
  EndState state = system_of(logs).end_state(events, logs, end);
  state.names = names_in(logs);
  state.until = until;
  state.shows_singletons = !singletons.empty() && names_all_singleton_hosts(logs);
  for (RunningCluster& cluster : state.clusters)
    for (const NodeId member : cluster.members)
      cluster.last_line =
          std::max(cluster.last_line, last_line_of(logs.nodes[member.index()], end).value_or(0));
  for (const SingletonRun& run : singletons)
    if (state.shows_singletons && run.is_open) place_singleton(run, state);
  std::ranges::stable_sort(state.clusters, std::greater{},
                           [](const RunningCluster& one) { return one.members.size(); });
  check_places(state);
  return state;
}

}  // namespace netsplit::incident
