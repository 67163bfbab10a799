// Proposes several faults at once. The beam adds one fault at a time, and can drop a true first fault whose
// run fits poorly without the later ones.

#include <algorithm>
#include <map>

#include "sim/base/invariant.hpp"
#include "sim/clusters/incident/proposals.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/incident/waves.hpp"

namespace netsplit::incident {
namespace {

/// A longer series is left to the proposals of loss. Each direction of a cut triples the runs.
constexpr std::size_t kLongestSeries = 8, kMostTurnedCuts = 3;

/// Colours the graph of the suspicions, the most constrained member first (Brélaz, 1979). Returns the sides,
/// the smallest first. No member suspects one of its own side.
std::vector<NodeSet> sides_in(const Wave& wave) {
  std::map<NodeId, NodeSet> rivals;
  for (const Observation& o : wave) {
    insert(rivals[o.node], o.peer);
    insert(rivals[o.peer], o.node);
  }
  std::vector<NodeSet> sides;
  const auto has_rival = [&](const NodeSet& side, const NodeSet& own) {
    return !set_intersection(side, own).empty();
  };
  while (!rivals.empty()) {
    const auto next = std::ranges::max_element(rivals, {}, [&](const auto& one) {
      return std::pair(
          std::ranges::count_if(sides, [&](const NodeSet& s) { return has_rival(s, one.second); }),
          one.second.size());
    });
    const auto side =
        std::ranges::find_if(sides, [&](const NodeSet& s) { return !has_rival(s, next->second); });
    insert(side == sides.end() ? sides.emplace_back() : *side, next->first);
    rivals.erase(next);
  }
  std::ranges::stable_sort(sides, {}, [](const NodeSet& side) { return side.size(); });
  return sides;
}

class SeriesReader {
 public:
  SeriesReader(const Incident& incident, const Model& model) : incident_(incident), model_(model) {}

  /// Empty if the series is too long.
  Faults read() {
    Wave rest = onsets_of(incident_.seen, incident_, model_);
    std::erase_if(rest, [](const Observation& o) { return o.node == kNobody; });
    while (true) {
      std::erase_if(rest, [&](const Observation& o) { return is_explained(o); });
      if (rest.empty()) return faults_;
      if (faults_.size() >= kLongestSeries) return {};
      const Wave wave = waves_of(rest, model_).front();
      rest.erase(rest.begin(), rest.begin() + std::ssize(wave));
      double start = 0;
      for (const Observation& o : wave) start += o.time / static_cast<double>(wave.size());
      add_crashes(wave, start);
      add_cuts(with_ring_rounds(wave, rest), start);
    }
  }

 private:
  bool is_explained(const Observation& o) const {
    const auto explains = [&](const Fault& fault) {
      const bool is_hit = fault.is_cut() ? fault.hits(o.node, o.peer)
                                         : contains(fault.these, o.peer) ||
                                               (!fault.is_crash() && contains(fault.these, o.node));
      return is_hit && o.time < fault.spans.back().end.value_or(o.time + 1);
    };
    return std::ranges::any_of(faults_, explains) || std::ranges::any_of(incident_.logged, explains);
  }

  std::optional<double> restart_after(NodeId node, double time) const {
    for (const double start : restarts_of(node, incident_))
      if (start > time) return start;
    return {};
  }

  /// Whether its log ends at about that time, or has a gap until its next start.
  bool falls_silent(NodeId node, double time) const {
    constexpr double kBeforeStart = 15;  // seconds in which a process logs before its cluster starts
    const std::vector<double>& active = incident_.members[node.index()].active;
    const auto next = std::ranges::upper_bound(active, time + model_.slack() + 1);
    const std::optional<double> restart = restart_after(node, time);
    return !active.empty() && (next == active.end() || (restart && *next > *restart - kBeforeStart));
  }

  void add_crashes(const Wave& wave, double start) {
    NodeSet silent;
    for (const Observation& o : wave)
      if (falls_silent(o.peer, start)) insert(silent, o.peer);
    if (!silent.empty())
      faults_.push_back({FaultKind::crash, silent, {}, {{start, restart_after(silent.front(), start)}}});
  }

  /// Adds the later suspicions with which the observers of a wave find the rest of the other side.
  Wave with_ring_rounds(Wave wave, const Wave& later) const {
    std::erase_if(wave, [&](const Observation& o) { return is_explained(o); });
    if (wave.empty() || model_.watches_all(incident_)) return wave;
    const Wave first = wave;
    std::ranges::copy_if(later, std::back_inserter(wave), [&](const Observation& o) {
      return o.time < first.front().time + kRingRounds * model_.detection() &&
             std::ranges::contains(first, o.node, &Observation::node) && !falls_silent(o.peer, o.time);
    });
    return wave;
  }

  /// Cuts each side off from the larger ones.
  void add_cuts(const Wave& wave, double start) {
    const std::vector<NodeSet> sides = sides_in(wave);
    NodeSet larger;
    for (const NodeSet& side : sides) larger = set_union(larger, side);
    for (const NodeSet& side : sides) {
      const FaultKind kind = larger == incident_.present(start) ? FaultKind::split : FaultKind::link;
      larger = set_difference(larger, side);
      if (!larger.empty()) faults_.push_back({kind, side, larger, {{start}}});
    }
    INVARIANT(
        std::ranges::all_of(wave, [&](const Observation& o) { return o.node == o.peer || is_explained(o); }),
        "the cuts of a wave explain all its suspicions");
  }

  const Incident& incident_;
  const Model& model_;
  Faults faults_;
};

}  // namespace

std::vector<Faults> series_proposals(const Incident& incident, const Model& model) {
  const Faults series = SeriesReader(incident, model).read();
  if (series.size() < 2) return {};
  std::vector<Faults> all{series};
  std::size_t turned = 0;
  for (std::size_t f = 0; f < series.size() && turned < kMostTurnedCuts; ++f) {
    if (!series[f].is_cut() || !model.watches_all(incident)) continue;
    ++turned;
    for (Faults other : std::vector(all)) {
      other[f].kind = FaultKind::one_way;
      all.push_back(other);
      std::swap(other[f].these, other[f].those);
      all.push_back(other);
    }
  }
  return all;
}

}  // namespace netsplit::incident
