#include "sim/clusters/incident/proposals.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "sim/clusters/incident/fit.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/incident/waves.hpp"

namespace netsplit::incident {
namespace {

/// The time from the end of a fault to the line that shows it. Unit: seconds.
constexpr double kReconnectLead = 0.6;
/// The time from a reset to its line. A step of a scenario has tenths of a second. Unit: seconds.
constexpr double kResetLead = 0.1;
/// A node that connects again sooner has not restarted. Unit: seconds.
constexpr double kQuickestRestart = 0.5;

/// Puts each member on the other side than those that it suspects, and returns the smaller side.
NodeSet smaller_side(const Wave& wave) {
  std::map<NodeId, NodeSet> opposite;
  for (const Observation& o : wave)
    if (o.node != kNobody) {
      insert(opposite[o.node], o.peer);
      insert(opposite[o.peer], o.node);
    }
  NodeSet side;
  while (!opposite.empty()) {
    NodeSet these, those;
    for (NodeSet next{opposite.begin()->first}; !next.empty(); std::swap(these, those))
      for (const NodeId node : std::exchange(next, {}))
        if (const auto placed = opposite.extract(node)) {
          insert(these, node);
          next = set_union(next, placed.mapped());
        }
    side = set_union(side, these.size() < those.size() ? these : those);
  }
  return side;
}

/// Counts the suspicions in which one member loses most others at the same time, or they lose it. Random loss
/// hits each link at a time of its own.
std::size_t unanimous_onsets(const std::vector<Wave>& waves, const Incident& incident) {
  const auto writers = std::ranges::count(incident.members, true, &IncidentMember::has_log);
  const auto most = std::clamp<std::ptrdiff_t>(writers - 1, 2, 4);
  std::size_t count = 0;
  for (const Wave& wave : waves)
    for (const Observation& o : wave)
      if (std::ranges::count(wave, o.peer, &Observation::peer) >= most ||
          std::ranges::count(wave, o.node, &Observation::node) >= most)
        ++count;
  return count;
}

class Proposer {
 public:
  Proposer(const Incident& incident, const Model& model)
      : incident_(incident), model_(model), shown_(incident.system->logs) {}

  void add_wave(const Wave& wave) {
    std::map<NodeId, NodeSet> by_observer;
    double start = 0;
    for (const Observation& o : wave) {
      insert(by_observer[o.node], o.peer);
      insert(by_observer[kNobody], o.peer);
      start += o.time / static_cast<double>(wave.size());
    }
    if (!wave.empty() && wave.front().kind == Kind::closed && wave.front().node != kNobody)
      add_reset(wave.front());
    std::set<NodeSet> choices;
    // In a large cluster, each member watches only some others, so no single one names a whole side.
    const bool is_partly_watched = !model_.watches_all(incident_);
    for (const auto& [observer, lost] : by_observer)
      if (!is_partly_watched || observer == kNobody || choices.empty()) choices.insert(lost);
    if (const NodeSet side = smaller_side(wave); is_partly_watched && !side.empty()) choices.insert(side);
    for (const NodeSet& lost : choices) {
      const NodeSet rest = set_difference(incident_.present(start), lost);
      if (rest.empty()) continue;
      NodeSet watchers;
      for (const Observation& o : wave)
        if (contains(lost, o.peer) && contains(rest, o.node)) insert(watchers, o.node);
      add_stops(lost, rest, start);
      add_cuts(FaultKind::split, lost, rest, start);
      if (watchers != rest && !watchers.empty()) add_cuts(FaultKind::link, lost, watchers, start);
      if (watchers.empty() && lost.size() == 2)
        add_cuts(FaultKind::link, {lost.front()}, {lost.back()}, start);
      for (const NodeId other : watchers.empty() && lost.size() == 1 && rest.size() > 1 ? rest : NodeSet{})
        add_cuts(FaultKind::link, lost, {other}, start);
      if (watchers.size() != 1) continue;
      add_own_pause(watchers.front(), start, wave.front().kind);
      add_cuts(FaultKind::split, watchers, set_difference(set_union(lost, rest), watchers), start);
    }
  }

  /// A node that restarts within the detection time is never suspected.
  void add_restart(NodeId node, double time) {
    for (const FaultKind kind : {FaultKind::crash, FaultKind::kill})
      add({kind, {node}, {}, {{time - model_.detection() / 2, time}}});
  }

  /// A connection has closed without a timeout. A log of the peer must show that it lived on.
  void add_reset(const Observation& closing) {
    const std::vector<double>& active = incident_.members[closing.peer.index()].active;
    const bool returns = std::ranges::any_of(incident_.seen, [&](const Observation& o) {
      return o.kind == Kind::node_up && o.time >= closing.time &&
             std::minmax(o.node, o.peer) == std::minmax(closing.node, closing.peer);
    });
    const auto [first, second] = std::minmax(closing.node, closing.peer);
    if (returns || active.empty() || active.back() >= closing.time - model_.slack())
      add({FaultKind::reset, {first}, {second}, {{closing.time - kResetLead}}});
  }

  Faults take() const { return {all_.begin(), all_.end()}; }

 private:
  void add(Fault fault) {
    if (fault.kind == FaultKind::pause && fault.spans.size() > 1) fault.kind = FaultKind::overload;
    if (!is_refuted(fault, incident_, model_)) all_.insert(std::move(fault));
  }

  /// Follows the suspicions between two sides from the start on. Returns the spans in which they were apart.
  std::vector<Span> spans_between(const Fault& sides, double start) const {
    std::vector<Span> spans{{start}};
    std::set<std::pair<NodeId, NodeId>> open;
    for (const Observation& o : incident_.seen) {
      if (o.is_record || o.time < start || !sides.hits(o.node, o.peer)) continue;
      Span& last = spans.back();
      const double onset = o.time - (o.kind == Kind::closed ? 0 : model_.detection());
      const bool is_open =
          open.contains({o.node, o.peer}) || (o.kind == Kind::node_up && open.contains({o.peer, o.node}));
      if ((o.kind == Kind::reachable || o.kind == Kind::node_up) && is_open && !last.end)
        last = {last.start, o.time - kReconnectLead, !shown_.shows_end_of_fault};
      if (!o.is_suspicion() || (o.kind == Kind::closed && o.certainty < 1)) continue;
      const bool is_repeated = !open.emplace(o.node, o.peer).second;
      if (is_repeated && !last.end)
        last = {last.start,
                std::max(last.start + 1, std::min(onset - 2, last.start + model_.detection() + 3)), true};
      if (!last.end || (!is_repeated && onset < *last.end - model_.slack())) continue;
      spans.push_back({std::max(onset + 0.4, *last.end + 0.5)});
      open = {{o.node, o.peer}};
    }
    return spans;
  }

  std::set<std::vector<Span>> timings(const NodeSet& these, const NodeSet& those, double start) const {
    std::vector<Span> spans = spans_between({FaultKind::split, these, those}, start);
    std::set<std::vector<Span>> all{spans, {spans.front()}};
    // Gossip can cross long before the heartbeats, whose connection has backed off further.
    std::vector<Span> crossed = spans;
    for (Span& span : crossed)
      if (const auto time =
              first_crossing({FaultKind::split, these, those}, span.start + model_.slack(), incident_);
          time && *time < span.end.value_or(*time + 1))
        span = {span.start, time};
    all.insert(crossed);
    all.insert(std::vector{crossed.front()});
    // The retransmissions of a run can come a little later than the real ones.
    if (crossed.front() != spans.front()) all.insert(std::vector{Span{start, *crossed.front().end + 1}});
    // Only lines of the level INFO show the end.
    if (!spans.back().end && shown_.shows_end_of_fault &&
        std::ranges::none_of(incident_.members, &IncidentMember::has_info)) {
      spans.back() = {spans.back().start, spans.back().start + model_.detection() + 3, true};
      all.insert(spans);
    }
    return all;
  }

  void add_cuts(FaultKind kind, NodeSet these, NodeSet those, double start) {
    if (std::pair(those.size(), those) < std::pair(these.size(), these)) std::swap(these, those);
    for (const std::vector<Span>& spans : timings(these, those, start)) {
      for (Fault cut : Faults{{kind, these, those, spans},
                              {FaultKind::one_way, these, those, spans},
                              {FaultKind::one_way, those, these, spans}}) {
        add(cut);
        cut.rejects = true;
        if (shows_firewall(cut)) add(cut);
      }
    }
  }

  /// Without a sign that a refusing member has lived on, the end of its process is the simpler explanation.
  bool shows_firewall(const Fault& cut) const {
    return std::ranges::any_of(incident_.refusals, [&](const Refusal& refusal) {
      const bool is_on_link = refusal.node == kNobody
                                  ? contains(set_union(cut.these, cut.those), refusal.peer)
                                  : cut.hits(refusal.node, refusal.peer);
      return is_on_link && (refusal.is_peer_running || cut.spans.front().end);
    });
  }

  void add_stops(const NodeSet& lost, const NodeSet& rest, double start) {
    for (const std::vector<Span>& spans : timings(lost, rest, start))
      add({FaultKind::pause, lost, {}, spans});
    const std::vector<double>& active = incident_.members[lost.front().index()].active;
    if (const auto next = std::ranges::upper_bound(active, start + model_.slack() + 1);
        next != active.end() && *next > start + model_.detection() + model_.slack())
      add({FaultKind::pause, lost, {}, {{start, *next + 0.2}}});
    Span crash{start};
    if (!shown_.shows_starts) crash = spans_between({FaultKind::split, lost, rest}, start).front();
    for (const NodeId node : lost)
      for (const double time : restarts_of(node, incident_))
        if (time > start) crash.end = std::min(time, crash.end.value_or(time));
    if (!shown_.shows_starts && crash.end && *crash.end + kReconnectLead < start + kQuickestRestart) return;
    add({FaultKind::crash, lost, {}, {crash}});
    // A restarted process is heard sooner than a rebooted host, to which the connections have backed off.
    const bool is_refused =
        std::ranges::any_of(incident_.refusals, [&](const Refusal& r) { return contains(lost, r.peer); });
    if (shown_.shows_closed_connections || crash.end || is_refused) add({FaultKind::kill, lost, {}, {crash}});
  }

  /// A node that wakes up suspects all others, or finds its connections closed.
  void add_own_pause(NodeId node, double onset, Kind sign) {
    const double end = onset + (sign == Kind::closed ? 0 : model_.detection());
    add({FaultKind::pause, {node}, {}, {{end - model_.detection() - 2 * model_.slack(), end, true}}});
  }

  const Incident& incident_;
  const Model& model_;
  const SystemLogs& shown_;
  std::set<Fault> all_;
};

}  // namespace

Faults proposals_for(const std::vector<Observation>& unexplained, const Incident& incident,
                     const Model& model) {
  Proposer proposer(incident, model);
  const std::vector<Wave> waves = waves_of(onsets_of(unexplained, incident, model), model);
  for (std::size_t w = 0; w < std::min<std::size_t>(waves.size(), 2); ++w) proposer.add_wave(waves[w]);
  // Clocks that differ can tear one wave in two.
  if (waves.size() > 1 && waves[1].back().time < waves[0].front().time + 4 * model.slack()) {
    Wave both = waves[0];
    both.insert(both.end(), waves[1].begin(), waves[1].end());
    proposer.add_wave(both);
  }
  for (const Observation& o : unexplained)
    if (const NodeId node = o.kind == Kind::starts    ? o.node
                            : o.kind == Kind::removes ? o.peer
                                                      : kNobody;
        node != kNobody)
      for (const double time : restarts_of(node, incident)) proposer.add_restart(node, time);
  return proposer.take();
}

Faults rivals_of(const Fault& fault, const Incident& incident, const Model& model) {
  Wave wave = onsets_of(incident.seen, incident, model);
  std::erase_if(wave, [&](const Observation& o) {
    return std::abs(o.time - fault.spans.front().start) > 1.3 * model.slack();
  });
  Proposer proposer(incident, model);
  proposer.add_wave(wave);
  return proposer.take();
}

Faults loss_proposals(const Incident& incident, const Model& model) {
  Wave onsets = onsets_of(incident.seen, incident, model);
  std::erase_if(onsets, [](const Observation& o) { return o.is_record || o.node == kNobody; });
  std::set<std::pair<NodeId, NodeId>> pairs;
  for (const Observation& o : onsets) pairs.emplace(o.node, o.peer);
  const auto recoveries = std::max(std::ranges::count(incident.seen, Kind::reachable, &Observation::kind),
                                   2 * (std::ssize(onsets) - std::ssize(pairs)));
  if (!incident.system->logs.shows_packet_loss || waves_of(onsets, model).size() < 3 ||
      2 * recoveries < std::ssize(onsets))
    return {};
  Span span{onsets.front().time - 1, onsets.back().time + model.detection(), true};
  const NodeSet all = incident.present(span.start);
  const auto is_hub = [&](NodeId node) {
    return 5 * std::ranges::count_if(
                   onsets, [&](const Observation& o) { return o.node == node || o.peer == node; }) >=
           4 * std::ssize(onsets);
  };
  const NodeSet hubs = [&] {
    NodeSet nodes;
    std::ranges::copy_if(all, std::back_inserter(nodes), is_hub);
    return nodes;
  }();
  // One log cannot tell its own links from the whole network.
  const bool has_one_log = std::ranges::count(incident.members, true, &IncidentMember::has_log) == 1;
  const bool is_irregular = 2 * unanimous_onsets(waves_of(onsets, model), incident) < onsets.size();
  Faults faults;
  for (const int percent : {20, 35, 50, 65}) {
    for (const NodeId hub : hubs)
      faults.push_back({FaultKind::loss, {hub}, set_difference(all, {hub}), {span}, percent});
    if (hubs.size() == 2) faults.push_back({FaultKind::loss, {hubs.front()}, {hubs.back()}, {span}, percent});
    if ((hubs.empty() && is_irregular) || has_one_log)
      faults.push_back({FaultKind::loss, all, all, {span}, percent});
  }
  return faults;
}

Faults variations_of(const Fault& fault, const std::vector<Observation>& unexplained, const Model& model) {
  constexpr std::size_t kMostEnds = 3;
  Faults all;
  for (const double shift : {-model.slack() / 2, model.slack() / 2}) {
    for (Span& span : all.emplace_back(fault).spans) span.start += shift;
    if (!fault.spans.front().end || fault.is_crash()) continue;
    for (Span& span : all.emplace_back(fault).spans)
      if (span.end) *span.end += shift;
  }
  // News of a downing can cross a cut only after its end.
  for (std::size_t o = 0; fault.has_open_end() && o < std::min(unexplained.size(), kMostEnds); ++o)
    if (const double start = fault.spans.back().start; unexplained[o].time > start + model.detection() + 2)
      all.emplace_back(fault).spans.back() = {start, unexplained[o].time - 1, true};
  return all;
}

}  // namespace netsplit::incident
