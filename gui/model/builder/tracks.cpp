#include "gui/model/builder/tracks.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "gui/model/builder/tiers.hpp"
#include "sim/base/say.hpp"
#include "sim/report/numbers/numbers.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kTrackFault{"faults", "fallos"};
constexpr Text kTrackOff{"switched off: {}", "desactivado: {}"};
constexpr Text kTrackRunning{"{} running", "{} en marcha"};
constexpr Text kTrackHosts{"{0} {0:host|hosts} up", "{0} {0:máquina activa|máquinas activas}"};
constexpr Text kTrackDown{"down", "{0:parado|parados}"};
constexpr Text kTrackRequests{"requests not ok", "sin éxito"};
constexpr Text kTrackNoFailure{"none", "ninguna petición"};
constexpr std::size_t kMostStepTracks = 3;

Track::Bar step_bar(const Step& step, const Blueprint& blueprint, const Recording* run) {
  Period period{blueprint.steps[step.id.index()].at};
  if (step.lasts) period.end = period.begin + *step.lasts;
  if (run != nullptr)
    for (const Band& band : run->bands)
      if (band.kind == Band::Kind::fault && band.fault == step.id && band.occurrence == 0)
        period = {band.begin, step.lasts ? band.begin + *step.lasts : band.end};
  if (traits_of(step.verb).undo == Undo::nothing) period.end = period.begin;
  const UserText label = fault_label(step.id, blueprint);
  if (is_ruled_out(step.id, blueprint)) return {period, say(kTrackOff, label), Paint::none, step.id};
  return {period, label, traits_of(step.verb).role == VerbRole::fault ? Paint::harm : Paint::line, step.id};
}

}  // namespace

std::vector<Track> step_tracks(const Blueprint& blueprint, const Recording* run) {
  std::vector<Track> tracks{{say(kTrackFault)}};
  for (const Step& step : blueprint.scenario.timeline) {
    const Track::Bar bar = step_bar(step, blueprint, run);
    const auto overlaps = [&](const Track::Bar& other) {
      return other.period.begin <= bar.period.end && bar.period.begin <= other.period.end;
    };
    std::size_t row = 0;
    while (row < std::min(tracks.size(), kMostStepTracks - 1) &&
           std::ranges::any_of(tracks[row].bars, overlaps))
      ++row;
    if (row == tracks.size()) tracks.emplace_back();
    tracks[row].bars.push_back(bar);
  }
  return tracks;
}

std::vector<NodeSet> unseparated_sets(const NodeSet& nodes, const Blueprint& blueprint) {
  std::vector<NodeSet> sets{nodes};
  for (const FaultId fault : faults_of(blueprint))
    for (const NodeSet& side : blueprint.steps[fault.index()].sides)
      for (const NodeSet& whole : std::exchange(sets, {})) {
        const NodeSet outside = set_difference(whole, side);
        if (!outside.empty()) sets.push_back(outside);
        if (outside != whole) sets.push_back(set_difference(whole, outside));
      }
  std::ranges::sort(sets, {}, [](const NodeSet& set) { return set.front().index(); });
  return sets;
}

Track running_track(const NodeSet& nodes, const Recording& run) {
  const std::size_t all = nodes.size();
  // The bands of one node can overlap.
  std::map<SimTime, std::map<NodeId, int>> changes{{kStart, {}}};
  for (const Band& band : run.bands) {
    if ((band.kind != Band::Kind::crashed && band.kind != Band::Kind::absent) || !contains(nodes, band.node))
      continue;
    ++changes[band.begin][band.node];
    if (band.end < run.end()) --changes[band.end][band.node];
  }
  Track track{both(short_nodes(nodes, *run.blueprint))};
  // The process of such a node can be stopped while the node is up.
  const Blueprint& blueprint = *run.blueprint;
  const bool has_supervisor = std::ranges::any_of(nodes, [&](NodeId node) {
    const auto& stack = blueprint.scenario.groups[blueprint.group_of[node.index()].index()].stack;
    return !stack.empty() && stack.front().protocol->supervises;
  });
  std::map<NodeId, int> down;
  for (const auto& [time, bands] : changes) {
    for (const auto& [node, by] : bands) {
      down[node] += by;
      if (down[node] == 0) down.erase(node);
    }
    const std::size_t running = all - down.size();
    if (!track.bars.empty()) track.bars.back().period.end = time;
    if (running == 0) track.bars.push_back({{time}, say(kTrackDown, all), Paint::none});
    else
      track.bars.push_back({{time},
                            say(has_supervisor ? kTrackHosts : kTrackRunning, running),
                            running == all ? Paint::dim : Paint::wait});
  }
  return track;
}

Track condition_track(const Lesson::Condition& condition) {
  Track track{condition.name};
  for (const auto& [begin, end] : condition.spans)
    track.bars.push_back({{begin, end},
                          end == kForever ? condition.name : both(to_three_digits(end - begin)),
                          condition.is_harm ? Paint::harm : Paint::wait});
  return track;
}

Track requests_track(const numbers::Numbers& run) {
  Track track{say(kTrackRequests)};
  SimTime time = kStart;
  std::int64_t failed = 0;
  for (const numbers::Requests& slice : run.slices) {
    if (slice.not_ok > 0) {
      if (failed == 0) track.bars.push_back({{time}, {}, Paint::wait});
      failed += slice.not_ok;
      track.bars.back().period.end = time + slice.length;
      track.bars.back().says = both(count_text(failed));
    } else if (slice.ok > 0) {
      failed = 0;
    }
    time += slice.length;
  }
  if (track.bars.empty()) track.bars.push_back({{kStart}, say(kTrackNoFailure), Paint::dim});
  return track;
}

Track endings_track(const std::vector<EndingSpan>& spans) {
  constexpr Text kIfEnds{"if it ends here", "si acaba aquí"};
  Track track{say(kIfEnds)};
  for (const EndingSpan& span : spans)
    track.bars.push_back({span.period, span.ending.brief, span.ending.tone});
  return track;
}

std::vector<Track> effect_tracks(const Json& tree, const Recording& run, const Lesson* lesson) {
  constexpr std::size_t kMostStates = 2;
  std::vector<Track> tracks;
  for (const NodeSet& side : unseparated_sets(main_tier(tree, run.blueprint->scenario).nodes, *run.blueprint))
    tracks.push_back(running_track(side, run));
  if (lesson == nullptr) return tracks;
  if (lesson->numbers && lesson->numbers->total.sent > 0) tracks.push_back(requests_track(*lesson->numbers));
  const auto& states = lesson->conditions;
  for (std::size_t i = 1; i <= std::min(kMostStates, states.size()); ++i)
    tracks.push_back(condition_track(states[states.size() - i]));
  return tracks;
}

}  // namespace netsplit::gui::builder
