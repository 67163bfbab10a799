#include "sim/clusters/incident/outline.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kSmallerSide{"the smaller side", "la parte minoritaria"},
    kLargerSide{"the larger side", "la parte mayoritaria"},
    kOtherMembers{"the other members", "los demás miembros"};
constexpr Text kLetteredSides[] = {
    {"side A", "la parte A"}, {"side B", "la parte B"}, {"side C", "la parte C"}, {"side D", "la parte D"}};
/// These replace two rows in which the sides say the same of each other.
constexpr std::pair<Kind, Text> kMutualEvents[] = {
    {Kind::unreachable,
     {"each side marks the other as unreachable", "cada parte marca a la otra como inalcanzable"}},
    {Kind::reachable, {"each side reaches the other again", "cada parte vuelve a alcanzar a la otra"}},
    {Kind::timeout,
     {"each side hears no tick from the other, and disconnects",
      "ninguna parte recibe ticks de la otra, y se desconectan"}},
    {Kind::removes, {"each side removes the other", "cada parte expulsa a la otra"}}};

/// The kinds that can be key events, the most telling first.
constexpr Kind kKeyKinds[] = {
    Kind::decision,          Kind::auto_downs,  Kind::partitioned,   Kind::name_conflict,
    Kind::minority,          Kind::unreachable, Kind::timeout,       Kind::singleton_starts,
    Kind::singleton_stops,   Kind::delayed,     Kind::founds,        Kind::instability,
    Kind::second_look,       Kind::removes,     Kind::reachable,     Kind::lease_won,
    Kind::lease_lost,        Kind::closed,      Kind::expels,        Kind::drops,
    Kind::partial_partition, Kind::autoheal,    Kind::autoheal_ends, Kind::terminates,
    Kind::removes_leaver,    Kind::node_up,     Kind::starts};
/// Without a decision, these show who was lost and why nobody acted.
constexpr Kind kKindsWithoutDecision[] = {Kind::downs, Kind::shuts_down, Kind::stuck, Kind::quarantined};
constexpr Kind kConnectionKinds[] = {Kind::refused, Kind::reset, Kind::link_fails, Kind::cannot_connect,
                                     Kind::quarantines};

std::vector<Kind> kinds_to_show(const std::vector<logs::Event>& events, bool needs_connections) {
  const auto has = [&](Kind kind) { return std::ranges::contains(events, kind, &logs::Event::kind); };
  std::vector<Kind> kinds;
  if (needs_connections) std::ranges::copy(kConnectionKinds, std::back_inserter(kinds));
  std::ranges::copy(kKeyKinds, std::back_inserter(kinds));
  if (!has(Kind::decision) && !has(Kind::auto_downs))
    std::ranges::copy(kKindsWithoutDecision, std::back_inserter(kinds));
  if (!has(Kind::timeout) && !has(Kind::closed)) kinds.push_back(Kind::node_down);
  return kinds;
}

/// Members that shut down together quarantine and suspect each other.
bool is_effect_of_shutdown(const logs::Event& line, const std::vector<logs::Event>& decisions) {
  if (line.peers.empty() ||
      (line.kind != Kind::unreachable && line.decision != Decision::down_self_quarantined_by_remote))
    return false;
  return std::ranges::any_of(decisions, [&](const logs::Event& e) {
    const bool is_after = line.kind == Kind::decision || e.time < line.time;
    return is_after && is_downed_with_others(line.peers.front(), line.time, e.peers, e.time);
  });
}

/// Empty if there are too many, or if a name would stand for one member.
logs::Sides lettered(const std::vector<NodeSet>& parts) {
  logs::Sides sides;
  for (const NodeSet& part : parts) {
    if (parts.size() > std::size(kLetteredSides) || part.size() < 2) return {};
    sides.push_back({part, kLetteredSides[sides.size()]});
  }
  return sides;
}

/// The members of a side find the other sides in several rounds, and each finds other members. Gives those
/// lines one time and the same peers, so that they share a row.
void join_rounds(std::vector<logs::Event>& events, const logs::Sides& sides) {
  constexpr double kLongestRounds = 20;  // seconds
  const auto side_of = [&](NodeId node) {
    const auto side = std::ranges::find_if(sides, [&](const auto& one) { return contains(one.nodes, node); });
    return side == sides.end() ? NodeSet{node} : side->nodes;
  };
  std::map<NodeSet, std::vector<logs::Event*>> rounds;
  std::set<NodeSet> has_ended;
  for (logs::Event& event : events) {
    const NodeSet own = side_of(event.node);
    if (event.kind == Kind::reachable) has_ended.insert(own);
    if (sides.empty() || event.kind != Kind::unreachable || has_ended.contains(own) ||
        contains(own, event.peers.front()))
      continue;
    if (auto& lines = rounds[own]; lines.empty() || event.time < lines.front()->time + kLongestRounds)
      lines.push_back(&event);
  }
  for (const auto& [side, lines] : rounds) {
    NodeSet peers;
    for (const logs::Event* const line : lines) peers = set_union(peers, line->peers);
    for (logs::Event* const line : lines) {
      line->time = lines.front()->time;
      line->peers = peers;
    }
  }
  std::ranges::stable_sort(events, {}, &logs::Event::time);
}

void join_mutual_rows(std::vector<TimelineRow>& rows, const logs::Sides& sides) {
  constexpr double kTogether = 5;  // seconds
  if (sides.size() != 2) return;
  for (auto row = rows.begin(); row != rows.end(); ++row) {
    const auto* const mutual = std::ranges::find(kMutualEvents, row->kind,
                                                 [](const auto& one) { return logs::kind_key(one.first); });
    // One member can remove a side in the name of its own.
    const auto is_about = [&](const TimelineRow& one, std::size_t side) {
      return one.kind == row->kind && one.time && one.peers == sides[side].nodes &&
             (one.writers == sides[1 - side].nodes ||
              (mutual->first == Kind::removes && std::ranges::includes(sides[1 - side].nodes, one.writers)));
    };
    if (mutual == std::end(kMutualEvents) || (!is_about(*row, 0) && !is_about(*row, 1))) continue;
    const auto answer = std::find_if(std::next(row), rows.end(), [&](const TimelineRow& other) {
      return is_about(other, is_about(*row, 0) ? 1 : 0) && *other.time <= *row->time + kTogether;
    });
    if (answer == rows.end()) continue;
    row->text = say(mutual->second);
    row->places.append_range(answer->places);
    rows.erase(answer);
  }
}

}  // namespace

logs::Sides sides_of(const Explanation& explanation, const Incident& incident) {
  if (const std::vector<NodeSet> parts = many_sides_of(explanation.ties.front().faults); !parts.empty())
    return lettered(parts);
  const Fault first = std::ranges::min(explanation.ties.front().faults, {},
                                       [](const Fault& fault) { return fault.spans.front().start; });
  const NodeSet members = incident.present(first.spans.front().start),
                others = set_difference(members, first.these);
  const bool is_series = first.those.empty() && explanation.ties.front().faults.size() > 1;
  // A partial cut has no two sides. Neither has a series of crashes.
  if (first.these.empty() || is_series || (!first.those.empty() && first.those != others)) return {};
  const auto [fewer, more] =
      first.these.size() <= others.size() ? std::pair(first.these, others) : std::pair(others, first.these);
  if (fewer.size() < 2 || first.those.empty()) {
    const NodeSet& rest = first.those.empty() ? others : more;
    if (rest.size() <= 2) return {};
    return logs::Sides{{rest, kOtherMembers, true}};
  }
  if (fewer.size() == more.size()) return lettered({fewer, more});
  return {{fewer, kSmallerSide}, {more, kLargerSide}};
}

std::vector<TimelineRow> key_events(const std::vector<logs::Event>& events, const logs::Logs& logs,
                                    const Naming& naming, bool needs_connections) {
  const std::vector<Kind> kinds = kinds_to_show(events, needs_connections);
  std::vector<logs::Event> decisions, chosen;
  std::ranges::copy_if(events, std::back_inserter(decisions),
                       [](const logs::Event& e) { return e.kind == Kind::decision && e.peers.size() > 1; });
  std::ranges::copy_if(events, std::back_inserter(chosen), [&](const logs::Event& e) {
    return std::ranges::contains(kinds, e.kind) && !is_effect_of_shutdown(e, decisions);
  });
  if (naming.names.size() > system_of(logs).logs.most_fully_watched) join_rounds(chosen, naming.sides);
  std::vector<TimelineRow> rows = timeline_of(chosen, logs, naming, true);
  join_mutual_rows(rows, naming.sides);
  // Each kind gets two rows, one for each side, before any kind gets a third.
  std::map<std::string_view, std::size_t> seen;
  std::vector<std::tuple<std::size_t, std::ptrdiff_t, std::size_t>> ranks;
  ranks.reserve(rows.size());
  for (std::size_t r = 0; r < rows.size(); ++r)
    ranks.emplace_back(seen[rows[r].kind]++ / 2,
                       std::ranges::find(kinds, rows[r].kind, logs::kind_key) - kinds.begin(), r);
  std::ranges::sort(ranks);
  ranks.resize(std::min(ranks.size(), kMostKeyEvents));
  std::ranges::sort(ranks, {}, [](const auto& rank) { return std::get<2>(rank); });
  std::vector<TimelineRow> key;
  key.reserve(ranks.size());
  for (const auto& rank : ranks) key.push_back(std::move(rows[std::get<2>(rank)]));
  return key;
}

}  // namespace netsplit::incident
