#include "sim/clusters/logs/clocks.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::logs {
namespace {

constexpr Text kOtherZone{"{} logs in a time zone that is {} {}. Its times were corrected",
                          "«{}» usa una zona horaria que va {} {}. Sus horas se han corregido"};
constexpr Text kAhead{"ahead", "por delante"}, kBehind{"behind", "por detrás"};

constexpr double kZoneStep = 900, kNearInZone = 100, kLargestSkew = 200;  // seconds
/// Only a node's last events are compared, because the work is quadratic.
constexpr std::size_t kMostAnchors = 100, kMostCompared = 2000;

constexpr Kind kShared[] = {Kind::unreachable, Kind::reachable, Kind::timeout, Kind::closed, Kind::node_up};
/// The first event is about the node that logs the second one.
constexpr std::pair<Kind, Kind> kConsequences[] = {
    {Kind::up, Kind::welcomed},        {Kind::joining, Kind::welcomed},    {Kind::exiting, Kind::exits},
    {Kind::expels, Kind::disconnects}, {Kind::unreachable, Kind::delayed}, {Kind::timeout, Kind::closed}};

bool is_anchor(const Event& event) {
  return event.has_time && event.node != kNobody &&
         (std::ranges::contains(kShared, event.kind) ||
          std::ranges::any_of(kConsequences, [&](const auto& pair) {
            return pair.first == event.kind || pair.second == event.kind;
          }));
}

bool belong_together(const Event& a, const Event& b) {
  if (a.kind == b.kind && std::ranges::contains(kShared, a.kind))
    return contains(b.peers, a.peers.front()) || (contains(a.peers, b.node) && contains(b.peers, a.node));
  const auto causes = [](const Event& first, const Event& second) {
    return contains(first.peers, second.node) &&
           std::ranges::contains(kConsequences, std::pair(first.kind, second.kind));
  };
  const auto reports = [](const Event& first, const Event& second) {
    return first.kind == Kind::timeout && second.kind == Kind::expels && first.peers == second.peers;
  };
  return causes(a, b) || causes(b, a) || reports(a, b) || reports(b, a);
}

using Anchors = std::vector<Event>;

std::map<NodeId, Anchors> anchors_of(const std::vector<Event>& events) {
  std::map<NodeId, Anchors> anchors;
  for (auto event = events.rbegin(); event != events.rend(); ++event)
    if (is_anchor(*event) && anchors[event->node].size() < kMostAnchors) {
      // The others notice a pause about 4 s after its start.
      anchors[event->node].push_back({event->kind, event->onset() + (event->kind == Kind::delayed ? 4.5 : 0),
                                      event->node, event->peers});
    }
  return anchors;
}

/// Returns by how much each of `own` is later than each of `others` that belongs to it.
std::vector<double> differences(const Anchors& own, const Anchors& others) {
  std::vector<double> all;
  for (const Event& a : own)
    for (const Event& b : others)
      if (belong_together(a, b)) all.push_back(a.time - b.time);
  return all;
}

void add_shifted(const Anchors& own, double ahead, Anchors& all) {
  for (const Event& event : own)
    if (all.size() < kMostCompared) all.emplace_back(event).time -= ahead;
}

/// Returns the multiple of 15 min that the most differences are near. It prefers the same zone.
std::optional<double> zone_offset(const std::vector<double>& all, bool have_dates) {
  std::map<double, double> votes;
  for (const double difference : all) {
    const double offset = kZoneStep * std::round(difference / kZoneStep);
    if (std::abs(difference - offset) < kNearInZone && (!have_dates || std::abs(offset) < kDay))
      votes[offset] += std::remainder(offset, kDay) == 0 ? 1000 : 1;
  }
  if (votes.empty()) return {};
  return std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; })->first;
}

/// Gets the events in the order of time, and finds those that their writer has just logged.
class Repeats {
 public:
  bool has(const Event& event) {
    if (!event.has_time) return false;
    // Without a writer, a copy may come from another node. A repetitive line shows that its cause lasts.
    const double window = event.node == kNobody || is_repetitive(event.kind) ? 0.01
                          : event.kind == Kind::timeout                      ? 5
                                                                             : 3;
    const auto key = [&](Kind kind) {
      return Key(kind, event.node, event.peers, event.decision, event.seconds, event.singleton);
    };
    const auto is_recent = [&](Kind kind) {
      const auto earlier = last_.find(key(kind));
      return earlier != last_.end() && event.time - earlier->second <= window;
    };
    // RabbitMQ repeats Erlang's message in its own words.
    if (is_recent(event.kind) || (event.kind == Kind::node_down && is_recent(Kind::timeout))) return true;
    for (const auto& [loss, recovery] : kOpposites)
      if (event.kind == loss || event.kind == recovery)
        last_.erase(key(event.kind == loss ? recovery : loss));
    last_[key(event.kind)] = event.time;
    return false;
  }

 private:
  using Key = std::tuple<Kind, NodeId, NodeSet, std::optional<Decision>, double, std::uint64_t>;
  static constexpr std::pair<Kind, Kind> kOpposites[] = {{Kind::unreachable, Kind::reachable},
                                                         {Kind::closed, Kind::node_up},
                                                         {Kind::node_down, Kind::node_up},
                                                         {Kind::timeout, Kind::node_up},
                                                         {Kind::singleton_stops, Kind::singleton_starts}};
  std::map<Key, double> last_;
};

}  // namespace

void shift_clocks(const ClockOffsets& offsets, Logs& logs) {
  for (const auto& [node, ahead] : offsets)
    if (node != kNobody) logs.nodes[node.index()].ahead += ahead;
  for (Event& event : logs.events)
    if (const auto own = offsets.find(event.node); own != offsets.end() && event.has_time)
      event.time -= own->second;
  std::ranges::stable_sort(logs.events, {}, &Event::time);
  Repeats repeats;
  std::erase_if(logs.events, [&](const Event& event) { return repeats.has(event); });
}

void align_zones(const ClockOffsets& given, Logs& logs, const config::FieldNames& names) {
  shift_clocks(given, logs);
  auto anchors = anchors_of(logs.events);
  std::vector<NodeId> waiting;
  for (std::uint32_t n = 0; n < logs.nodes.size(); ++n)
    if (!logs.nodes[n].active.empty()) waiting.push_back(NodeId{n});
  std::ranges::stable_sort(waiting, std::greater{}, [&](NodeId n) {
    return std::tuple(logs.nodes[n.index()].has_date, logs.nodes[n.index()].has_zone, given.contains(n),
                      !anchors[n].empty());
  });
  if (waiting.empty()) return;
  const LogNode& reference = logs.nodes[waiting.front().index()];
  ClockOffsets offsets{{waiting.front(), 0}};
  Anchors placed = anchors[waiting.front()];
  // A node may share events only with a later one.
  for (const bool is_last_round : {false, true})
    for (const NodeId n : waiting) {
      if (offsets.contains(n)) continue;
      const LogNode& node = logs.nodes[n.index()];
      const bool is_known = given.contains(n) || (node.has_zone && reference.has_zone);
      const auto found =
          is_known ? std::nullopt : zone_offset(differences(anchors[n], placed), node.has_date);
      if (!found && !is_known && !is_last_round) continue;
      const double days = std::round((node.active.back() - node.ahead - reference.active.back()) / kDay);
      add_shifted(anchors[n], offsets[n] = found.value_or(node.has_date ? 0 : days * kDay), placed);
      if (const double zone = node.has_date ? offsets[n] : std::remainder(offsets[n], kDay); zone != 0)
        logs.assumed.push_back(names.sentence(
            say(kOtherZone, node.name, duration_text(std::chrono::seconds{std::llround(std::abs(zone))}),
                zone > 0 ? kAhead : kBehind),
            config::Field::clock));
    }
  shift_clocks(offsets, logs);
}

ClockOffsets suspected_skews(const std::vector<Event>& events) {
  const auto most_agreed = [](const std::vector<double>& all) {
    return std::ranges::max(all, {}, [&](double one) {
      return std::pair(std::ranges::count_if(all, [&](double other) { return std::abs(one - other) < 1.5; }),
                       -std::abs(one));
    });
  };
  ClockOffsets offsets;
  Anchors placed;
  std::vector<double> all{};
  for (const auto& [node, own] : anchors_of(events)) {
    std::vector<double> near = differences(own, placed);
    std::erase_if(near, [](double difference) { return std::abs(difference) > kLargestSkew; });
    near.resize(std::clamp<std::size_t>(near.size(), 1, kMostCompared));
    all.push_back(offsets[node] = most_agreed(near));
    add_shifted(own, all.back(), placed);
  }
  const double usual = all.empty() ? 0 : most_agreed(all);
  for (auto& [node, ahead] : offsets) ahead = std::round(ahead - usual);
  std::erase_if(offsets, [](const auto& offset) { return std::abs(offset.second) <= 2; });
  return offsets;
}

}  // namespace netsplit::logs
