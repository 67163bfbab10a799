#include "sim/clusters/incident/timeline.hpp"

#include <algorithm>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kRepeats{"{} (again until {})", "{} (se repite hasta las {})"};
constexpr Text kWereDowned{"The logs show that {0} {1:was|were} downed.",
                           "Los registros muestran la baja de {0}."};
constexpr Text kRemovedEachOther{"The logs show a split brain: {} removed each other.",
                                 "Los registros muestran un cerebro dividido: {} se expulsaron mutuamente."};
constexpr Text kRanApart{
    "The logs show a split brain: two sides ran apart, and their data may still differ.",
    "Los registros muestran un cerebro dividido: dos lados funcionaron por separado, y sus datos aún pueden diferir."};

constexpr Text kRabbitPaused{"The logs show that RabbitMQ paused on {}.",
                             "Los registros muestran que RabbitMQ se detuvo en {}."};
constexpr Text kTwoSingletons{
    "Two singletons existed for {}: {} started one at {}, while {} still had its own.",
    "Hubo dos copias de la instancia única durante {}: «{}» arrancó una a las {}, cuando «{}» aún tenía la suya."};
constexpr Text kStillTwo{
    "Two singletons may still be running: {1} started one at {2}, and no line shows that {3} stopped its own.",
    "Puede que sigan activas dos copias de la instancia única: «{1}» arrancó una a las {2}, y ninguna línea muestra que «{3}» detuviera la suya."};
constexpr Text kSingletonGap{
    "No singleton ran for {0}: {3} stopped it, and {1} then started it.",
    "La instancia única estuvo parada {0}: «{3}» la detuvo, y después la arrancó «{1}»."};

struct EventGroup {
  logs::Event event;
  NodeSet writers;
  std::vector<std::string> places;
  double last = 0;
};

/// Adds each group to the first recent one that it `joins`.
template <class Joins>
std::vector<EventGroup> merged(std::vector<EventGroup> groups, Joins joins) {
  constexpr std::ptrdiff_t kRecent = 100;
  std::vector<EventGroup> all;
  for (EventGroup& group : groups) {
    const auto earlier =
        std::find_if(all.end() - std::min(std::ssize(all), kRecent), all.end(), [&](const EventGroup& other) {
          return other.event.kind == group.event.kind && other.event.decision == group.event.decision &&
                 other.event.seconds == group.event.seconds &&
                 other.event.is_about_leaver() == group.event.is_about_leaver() && group.event.has_time &&
                 joins(other, group);
        });
    if (earlier == all.end()) {
      all.push_back(std::move(group));
      continue;
    }
    earlier->writers = set_union(earlier->writers, group.writers);
    earlier->event.peers = set_union(earlier->event.peers, group.event.peers);
    earlier->places.append_range(group.places);
    earlier->last = std::max(earlier->last, group.last);
  }
  return all;
}

}  // namespace

std::vector<std::string> names_in(const logs::Logs& logs) {
  std::vector<std::string> names;
  names.reserve(logs.nodes.size());
  for (const logs::LogNode& node : logs.nodes) names.push_back(node.name);
  return names;
}

std::string short_path(const std::string& path, const logs::Logs& logs) {
  const auto [first, last] = std::ranges::minmax_element(logs.files);
  const std::string common(first->begin(),
                           std::mismatch(first->begin(), first->end(), last->begin(), last->end()).first);
  const std::string folders = common.substr(0, common.rfind('/') + 1);
  return path.substr(path.starts_with(folders) ? folders.size() : 0);
}

std::string place_of(const logs::Event& event, const logs::Logs& logs) {
  return fmt::format("{}:{}", printable(short_path(logs.files[event.file], logs)), event.line);
}

std::vector<TimelineRow> timeline_of(const std::vector<logs::Event>& events, const logs::Logs& logs,
                                     const Naming& naming, bool merges) {
  constexpr double kTogether = 2, kRepeating = 70;  // seconds
  std::vector<EventGroup> groups;
  groups.reserve(events.size());
  for (const logs::Event& event : events)
    groups.push_back({event, {event.node}, {place_of(event, logs)}, event.time});
  if (merges) {
    groups = merged(std::move(groups), [](const EventGroup& a, const EventGroup& b) {
      const bool repeats = logs::is_repetitive(a.event.kind) && a.event.peers == b.event.peers &&
                           a.event.records == b.event.records && b.last < a.last + kRepeating;
      return a.writers == b.writers &&
             (repeats || (a.event.kind != Kind::decision && b.last <= a.event.time + 1.1));
    });
    groups = merged(std::move(groups), [](const EventGroup& a, const EventGroup& b) {
      return a.event.peers == b.event.peers && a.writers != b.writers &&
             b.event.time <= a.event.time + kTogether &&
             (a.event.kind != Kind::stuck || a.event.records == b.event.records);
    });
  }
  std::vector<TimelineRow> rows;
  for (EventGroup& group : groups) {
    UserText text = logs::event_text(group.event, group.writers, naming.names, naming.sides);
    if (group.last > group.event.time + 2 * kTogether)
      text = say(kRepeats, text, logs::clock_text(group.last));
    rows.push_back({group.event.has_time ? std::optional(group.event.time) : std::nullopt,
                    logs::kind_key(group.event.kind), text, std::move(group.places), group.writers,
                    group.event.peers});
  }
  return rows;
}

std::vector<UserText> logged_outcome(const std::vector<logs::Event>& events, const Naming& naming) {
  NodeSet downed, rivals, paused;
  std::set<std::pair<NodeId, NodeId>> removals;
  for (const logs::Event& event : events) {
    if (event.kind == Kind::partitioned || event.kind == Kind::name_conflict) return {say(kRanApart)};
    if (event.kind == Kind::minority) insert(paused, event.node);
    if (event.kind == Kind::shuts_down && event.node != kNobody) insert(downed, event.node);
    // A side that downs all members cannot stop those that it does not reach.
    if (event.kind == Kind::decision && event.downs_itself && event.node != kNobody)
      insert(downed, event.node);
    if (event.kind == Kind::removes || event.kind == Kind::auto_downs ||
        (event.kind == Kind::decision && (!event.downs_itself || event.decision == Decision::down_reachable)))
      downed = set_union(downed, event.peers);
    for (const logs::LoggedMember& member : event.members)
      if (member.status == MemberStatus::down) insert(downed, member.node);
    if (event.kind == Kind::starts || event.kind == Kind::welcomed)
      std::erase_if(removals, [&](const auto& removal) { return removal.second == event.node; });
    if (event.kind != Kind::removes || event.node == event.peers.front()) continue;
    removals.emplace(event.node, event.peers.front());
    if (removals.contains({event.peers.front(), event.node})) rivals = set_union(event.peers, {event.node});
  }
  if (!rivals.empty()) return {say(kRemovedEachOther, logs::nodes_text(rivals, naming.names))};
  if (!paused.empty()) return {say(kRabbitPaused, logs::nodes_text(paused, naming.names, naming.sides))};
  if (downed.empty()) return {};
  return {say(kWereDowned, logs::nodes_text(downed, naming.names, naming.sides),
              logs::grammatical_number(downed, naming.sides))};
}

std::optional<double> last_line_of(const logs::LogNode& node, double until) {
  const auto after = std::ranges::upper_bound(node.active, until + node.ahead, std::less<double>{});
  if (after == node.active.begin()) return {};
  return *std::prev(after) - node.ahead;
}

std::vector<SingletonRun> singleton_runs(const logs::Logs& logs, double until) {
  std::vector<SingletonRun> runs;
  // The positions of the open runs, by node and singleton.
  std::map<NodeId, std::map<std::uint64_t, std::size_t>> open;
  std::map<std::pair<NodeId, std::uint64_t>, std::size_t> latest;
  for (const logs::Event& event : logs.events) {
    if (event.node == kNobody || !event.has_time || event.time > until) continue;
    auto& own = open[event.node];
    const bool starts = event.kind == Kind::singleton_starts,
               stops = event.kind == Kind::singleton_stops && event.singleton != 0;
    const bool stops_all = (event.kind == Kind::singleton_stops && !stops) ||
                           event.kind == Kind::shuts_down || event.kind == Kind::exits;
    const std::pair key(event.node, event.singleton);
    // A log can begin after the start of its singleton.
    if ((starts && !own.contains(event.singleton)) || (stops && !latest.contains(key))) {
      latest[key] = runs.size();
      runs.push_back({.singleton = event.singleton,
                      .node = logs.nodes[event.node.index()].name,
                      .period = {starts ? event.time : 0, event.time},
                      .host = event.node});
    }
    // An instance can end long after it was told to.
    if (starts || stops) own[event.singleton] = latest[key];
    // A restart does not show when the old process ended.
    const bool restarts =
        event.kind == Kind::starts || event.kind == Kind::founds || event.kind == Kind::welcomed;
    std::erase_if(own, [&](const auto& one) {
      SingletonRun& run = runs[one.second];
      run.has_stopped = stops_all || (stops && one.first == event.singleton);
      if (!restarts) run.period.until = event.time;
      return restarts || run.has_stopped;
    });
  }
  for (const auto& [node, own] : open)
    for (const auto& one : own) {
      SingletonRun& run = runs[one.second];
      run.is_open = true;
      run.period.until =
          std::max(run.period.until, last_line_of(logs.nodes[node.index()], until).value_or(0));
    }
  std::ranges::stable_sort(runs, {}, [](const SingletonRun& run) { return run.period.from; });
  return runs;
}

UserText singleton_harm(const std::vector<SingletonRun>& runs, const Period& period, const UserText& doubt) {
  // In seconds. Clocks differ, and a planned hand-over takes a moment.
  double overlap = 2, gap = 5;
  UserText of_overlap, of_gap;
  std::map<std::uint64_t, const SingletonRun*> longest;
  for (const SingletonRun& run : runs) {
    const SingletonRun*& earlier = longest.try_emplace(run.singleton, &run).first->second;
    const double from = run.period.from;
    const auto sentence = [&](const Text& text, double seconds) {
      return say(text, logs::span_text(seconds), run.node, logs::clock_text(from), earlier->node);
    };
    if (earlier->node != run.node && from >= period.from && from <= period.until) {
      const double both =
          (run.has_stopped ? std::min(run.period.until, earlier->period.until) : earlier->period.until) -
          from;
      if (both > overlap)
        of_overlap =
            sentence(run.has_stopped || earlier->has_stopped ? kTwoSingletons : kStillTwo, overlap = both);
      if (-both > gap && earlier->has_stopped) of_gap = sentence(kSingletonGap, gap = -both);
    }
    if (run.period.until > earlier->period.until) earlier = &run;
  }
  return !of_overlap.empty() ? of_overlap : !doubt.empty() ? doubt : of_gap;
}

}  // namespace netsplit::incident
