// Gives each member a lane, and adds lanes for the inferred faults and the singleton.

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/base/display.hpp"
#include "sim/clusters/incident/page/page.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

struct DotWords {
  Kind kind;
  Text label;
};
constexpr Text kLosesLabel{"loses {}", "pierde a {}"}, kDownsLabel{"downs {}", "da de baja a {}"},
    kReachesLabel{"reaches {}", "alcanza a {}"};
constexpr DotWords kDotWords[] = {{Kind::unreachable, {"cannot reach {}", "no alcanza a {}"}},
                                  {Kind::timeout, kLosesLabel},
                                  {Kind::closed, kLosesLabel},
                                  {Kind::node_down, kLosesLabel},
                                  {Kind::disconnects, kLosesLabel},
                                  {Kind::drops, kLosesLabel},
                                  {Kind::reachable, kReachesLabel},
                                  {Kind::node_up, kReachesLabel},
                                  {Kind::decision, kDownsLabel},
                                  {Kind::auto_downs, kDownsLabel},
                                  {Kind::removes, {"removes {}", "expulsa a {}"}},
                                  {Kind::delayed, {"continues", "continúa"}},
                                  {Kind::shuts_down, {"shuts down", "se apaga"}},
                                  {Kind::exits, {"leaves", "sale"}},
                                  {Kind::starts, {"starts", "arranca"}},
                                  {Kind::singleton_starts, {"starts a singleton", "arranca una instancia"}}};
constexpr Text kFaultLane{"fault", "fallo"}, kSingletonLane{"singleton", "instancia única"},
    kNoLog{"no log", "sin registro"}, kACut{"a cut", "un corte"},
    kInferredBand{"inferred: {}", "deducido: {}"},
    kFirstOfSeveral{"one of {} that fit", "uno de {} posibles"},
    kEndsHere{"ends in this time", "termina en este tramo"},
    kNoEnd{"no line shows its end", "ninguna línea muestra su final"}, kOnNode{"on {}", "en {}"},
    kTwoFor{"two for {}", "dos durante {}"}, kStillTwoLabel{"two", "dos"},
    kNoneFor{"none logged for {}", "no consta durante {}"};

const DotWords* dot_words(Kind kind) {
  const auto* const found = std::ranges::find(kDotWords, kind, &DotWords::kind);
  return found == std::end(kDotWords) ? nullptr : found;
}

class LaneMaker {
 public:
  LaneMaker(const Replay& replay, const std::vector<std::string>& names, const Page& page)
      : replay_(replay),
        incident_(replay.incident),
        names_(names),
        axis_(page.axis),
        words_(replay, page.language),
        language_(page.language) {}

  Page::Lane member(NodeId node) const {
    const std::size_t n = node.index();
    if (!incident_.members[n].has_log) return {names_[n], words_.in(kNoLog)};
    return {names_[n], names_[n] == incident_.names[n] ? "" : incident_.names[n], states(node), dots(node)};
  }

  Page::Lane fault(const Fault& fault) const {
    const std::size_t count = replay_.explanations.all.size();
    Page::Lane lane{words_.in(kFaultLane), count > 1 ? words_.in(kFirstOfSeveral, count) : ""};
    const bool is_between_sides = fault.is_cut() && replay_.best()->ties.front().faults.size() == 1 &&
                                  fault.these.size() + fault.those.size() == names_.size();
    const std::string label = words_.in(
        kInferredBand,
        is_between_sides ? say(kACut) : fault_text(fault, names_, replay_.best()->ties.size() == 1));
    for (const Span& span : fault.spans) {
      lane.bands.push_back({{span.start, span.earliest_end.value_or(span.end.value_or(axis_.until))},
                            Page::Look::inferred,
                            label});
      if (span.earliest_end)
        lane.bands.push_back({{*span.earliest_end, span.latest_end.value_or(axis_.until)},
                              Page::Look::uncertain,
                              words_.in(span.latest_end ? kEndsHere : kNoEnd)});
    }
    return lane;
  }

  Page::Lane singleton(std::uint64_t which) const {
    Page::Lane lane{words_.in(kSingletonLane)};
    std::optional<double> covered;
    for (const SingletonRun& run : replay_.singletons) {
      if (run.singleton != which) continue;
      const auto n =
          static_cast<std::size_t>(std::ranges::find(incident_.names, run.node) - incident_.names.begin());
      const bool is_last = std::ranges::none_of(replay_.singletons, [&](const SingletonRun& other) {
        return other.singleton == which && other.period.from > run.period.from;
      });
      const Period own{run.period.from,
                       is_last && !run.has_stopped ? axis_.until : std::min(run.period.until, axis_.until)};
      const double both_until = std::min(covered.value_or(own.from), own.until);
      lane.bands.push_back({{std::max(own.from, both_until), own.until},
                            Page::Look::singleton,
                            words_.in(kOnNode, n < names_.size() ? names_[n] : run.node)});
      if (both_until > own.from + 2)
        lane.bands.push_back({{own.from, both_until},
                              Page::Look::harm,
                              both_until < axis_.until
                                  ? words_.in(kTwoFor, logs::span_text(both_until - own.from))
                                  : words_.in(kStillTwoLabel)});
      if (both_until < own.from - 2 && both_until > axis_.from)
        lane.bands.push_back({{both_until, own.from},
                              Page::Look::harm,
                              words_.in(kNoneFor, logs::span_text(own.from - both_until))});
      covered = std::max(covered.value_or(0), own.until);
    }
    return lane;
  }

 private:
  std::vector<Page::Band> states(NodeId node) const {
    std::vector<Page::Band> bands;
    NodeSet lost;
    double since = incident_.members[node.index()].joins.value_or(axis_.from);
    bool is_up = true;
    const auto end_band = [&](double time) {
      const Page::Look look = lost.empty() ? Page::Look::calm : Page::Look::suspects;
      if (is_up && !bands.empty() && bands.back().look == look && bands.back().period.until == since)
        bands.back().period.until = time;
      else if (is_up) bands.push_back({{since, time}, look});
      since = time;
    };
    for (const logs::Event& event : incident_.events) {
      // Only the leader logs a removal.
      const bool is_removal = event.kind == Kind::removes && !contains(lost, event.node);
      if (event.node != node && !is_removal) continue;
      end_band(event.time);
      if (is_removal || event.kind == Kind::reachable || event.kind == Kind::node_up)
        lost = set_difference(lost, event.peers);
      else if (event.kind == Kind::unreachable || logs::is_lost_connection(event.kind))
        lost = set_union(lost, event.peers);
      if (event.kind != Kind::starts && event.kind != Kind::shuts_down && event.kind != Kind::exits) continue;
      is_up = event.kind == Kind::starts;
      lost.clear();
    }
    end_band(axis_.until);
    // The lane of a member that stops for good ends with its log.
    for (const Fault& fault :
         replay_.explanations.all.empty() ? Faults{} : replay_.best()->ties.front().faults)
      if (fault.those.empty() && contains(fault.these, node) && !fault.spans.back().end && !bands.empty())
        bands.back().period.until =
            std::min(bands.back().period.until, incident_.members[node.index()].active.back() + 1);
    return bands;
  }

  /// Lines of one kind that follow each other closely share a dot.
  std::vector<Page::Dot> dots(NodeId node) const {
    std::vector<Page::Dot> all;
    logs::Event shown;
    std::string place;
    for (std::size_t e = 0; e < incident_.events.size(); ++e) {
      const logs::Event& event = incident_.events[e];
      const DotWords* const words = dot_words(event.kind);
      if (event.node != node || words == nullptr) continue;
      if (all.empty() || shown.kind != event.kind || event.time > shown.time + 2) {
        shown = event;
        place = replay_.places.at(e);
        all.emplace_back();
      }
      shown.peers = set_union(shown.peers, event.peers);
      all.back() = {shown.time, words_.in(words->label, logs::nodes_text(shown.peers, names_)),
                    fmt::format("{} · {} · {}", place, logs::clock_text(shown.time),
                                logs::event_text(shown, {node}, names_).in(language_)),
                    event.kind == Kind::shuts_down};
    }
    return all;
  }

  const Replay& replay_;
  const Incident& incident_;
  const std::vector<std::string>& names_;
  Period axis_;
  ReplayWording words_;
  Language language_;
};

}  // namespace

void add_lanes(const Replay& replay, const std::vector<std::string>& names, Page& page) {
  constexpr std::size_t kMostSingletons = 3;
  if (replay.incident.events.empty()) return;
  // A poor fit is not drawn.
  const Faults faults = replay.explanations.all.empty() ? Faults{} : replay.best()->ties.front().faults;
  page.axis = {replay.incident.period.from, replay.incident.period.from};
  for (const Fault& fault : faults) page.axis.from = std::min(page.axis.from, fault.spans.front().start);
  for (const logs::Event& event : replay.incident.events)
    if (dot_words(event.kind) != nullptr) page.axis.until = event.time;
  const double margin = std::max(2.0, (page.axis.until - page.axis.from) / 10);
  page.axis = {page.axis.from - margin, page.axis.until + margin};

  const LaneMaker maker(replay, names, page);
  const NodeSet first_side = faults.empty() ? NodeSet{} : faults.front().these;
  for (const NodeId node : first_side) page.lanes.push_back(maker.member(node));
  for (const Fault& fault : faults) page.lanes.push_back(maker.fault(fault));
  for (std::uint32_t n = 0; n < names.size(); ++n)
    if (!contains(first_side, NodeId{n})) page.lanes.push_back(maker.member(NodeId{n}));
  std::set<std::uint64_t> drawn;
  for (const SingletonRun& run : replay.singletons)
    if (drawn.size() < kMostSingletons && drawn.insert(run.singleton).second)
      page.lanes.push_back(maker.singleton(run.singleton));
}

double position_of(double time, const Period& axis) {
  return std::clamp(100 * (time - axis.from) / (axis.until - axis.from), 0.0, 100.0);
}

std::vector<double> ticks_of(const Period& axis) {
  constexpr double kMostTicks = 8, kSteps[] = {1, 2, 5, 10, 20, 30, 60, 120, 300, 600};
  const double least = (axis.until - axis.from) / kMostTicks;
  const auto* const round = std::ranges::lower_bound(kSteps, least);
  const double step = round == std::end(kSteps) ? least : *round;
  std::vector<double> ticks;
  for (auto tick = std::llround(axis.from / step + 0.8);
       (static_cast<double>(tick) + 0.3) * step < axis.until; ++tick)
    ticks.push_back(static_cast<double>(tick) * step);
  return ticks;
}

std::vector<double> label_extents(const std::vector<Page::Dot>& dots, const Period& axis) {
  constexpr double kLetterWidth = 0.72;  // per cent of the narrowest track
  std::vector<double> extents(dots.size());
  double taken = 0;
  for (std::size_t d = 0; d < dots.size(); ++d) {
    const double at = position_of(dots[d].time, axis),
                 next = d + 1 < dots.size() ? position_of(dots[d + 1].time, axis) : 100;
    const double width = kLetterWidth * static_cast<double>(display_width(dots[d].label) + 1);
    extents[d] = at + width <= next ? width : at - width >= taken ? -width : 0;
    if (extents[d] != 0) taken = std::max(at, at + extents[d]);
  }
  return extents;
}

}  // namespace netsplit::incident
