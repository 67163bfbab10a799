#include "sim/hunt/series.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/hunt/times.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/words/words.hpp"

#include <fmt/ranges.h>

#include <algorithm>

namespace netsplit::hunt {

enum class StormFault : std::uint8_t {
  crash,
  kill,
  pause,
  split,
  isolate,
  mute,
  deafen,
  link,
  reset,
  hold,
  lose,
  reorder
};

namespace {

constexpr Text kStormSize{
    "Each run with series planned {0} to {1} faults on {2}, between {3} and {4}. They lasted from {5} to {6}.",
    "Cada ejecución con series planeó de {0} a {1} fallos en {2}, entre {3} y {4}. Duraron de {5} a {6}."};
constexpr Text kStormKinds{
    "Tried: crashes of hosts and processes, pauses, partitions, cuts of single links and directions, and held, lost, delayed and duplicated messages.",
    "Se probaron: caídas de máquinas y procesos, pausas, particiones, cortes de un enlace o de un sentido, y mensajes retenidos, perdidos, retrasados y duplicados."};
constexpr Text kStormResets{
    "Some cuts rejected packets, and some faults reset connections.",
    "Algunos cortes rechazaron paquetes, y algunos fallos cortaron conexiones con un reset."};
constexpr Text kStormNames{"Some crashed nodes returned under a new name.",
                           "Algunos nodos caídos volvieron con otro nombre."};
constexpr Text kStormStates{"Some faults struck nodes in these states: {}.",
                            "Algunos fallos se dirigieron a nodos en estos estados: {}."};
constexpr Text kStormMarks{"Some came just after these marks: {}.",
                           "Algunos llegaron justo después de estas marcas: {}."};

constexpr StormFault kStormFaults[] = {
    StormFault::crash, StormFault::crash,   StormFault::crash,   StormFault::kill, StormFault::pause,
    StormFault::split, StormFault::isolate, StormFault::isolate, StormFault::mute, StormFault::deafen,
    StormFault::link,  StormFault::hold,    StormFault::hold,    StormFault::lose, StormFault::reorder};
/// The first five of kStormFaults need no second node.
constexpr std::size_t kFaultsForOneNode = 5;
constexpr std::uint64_t kMostSeries = 5, kMostInSeries = 32, kPilotStorms = 24;
Duration halved(Duration time, std::uint64_t times) { return Duration{time.count() >> times}; }

/// The second stream serves only storms that follow the messages.
std::pair<Stream, Stream> streams_of(std::uint64_t seed) {
  return {Stream(combine(hash_name("storm"), seed)), Stream(combine(hash_name("aiming"), seed))};
}

/// Whether a new name matters to one of these nodes.
bool has_names(const Scenario& scenario, const NodeSet& pool) {
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack)
      if (layer.protocol->depends_on_name && contains(pool, group.first)) return true;
  return false;
}

/// The marks of a finished run, and the states in which its steps found a node.
Json what_occurred(const Simulation& run) {
  const Blueprint& blueprint = run.blueprint();
  Json marks = Json::array(), states = Json::array();
  for (const auto& [mark, tally] : run.tallies())
    marks.push(blueprint.protocols[mark.layer.index()]->marks[mark.mark].name);
  for (const Step& step : blueprint.scenario.timeline) {
    const auto found = blueprint.found->find(step.id, 0);
    if (!found || found->front().empty()) continue;
    const std::vector<NodeSelection> sides = selections_of(step.verb);
    for (const NodeSelection::Term& term : sides.front().terms) states.push(term.state);
  }
  return Json::object().add("marks", std::move(marks)).add("states", std::move(states));
}

}  // namespace

struct SeriesStorm::Series {
  StormFault fault = StormFault::crash;
  /// Empty: a random node.
  std::string victim;
  /// Empty: the faults come at random times.
  std::string mark;
  /// The longest fault, and the longest time since the mark or since the previous fault.
  Duration lasts{}, wait{};
  std::uint64_t count = 1;
  bool rejects = false, renames = false;
};

SeriesStorm::SeriesStorm(const Quarry& quarry, const Trials& trials, StormSetting setting, bool is_wide)
    : setting_(std::move(setting)), is_wide_(is_wide) {
  for (const Group& group : setting_.scenario().groups)
    if (contains(setting_.pool, group.first)) states_ = set_union(states_, states_of(group));
  keep_what_occurs(quarry, trials);
}

Bounds SeriesStorm::period_of(Stream& stream, Stream& aiming) const {
  Bounds period = setting_.bounds;
  if (setting_.messages) {
    const auto [first, last] = *setting_.messages;
    if (setting_.has_early_messages() || first > setting_.bounds.earliest || aiming.below(3) == 0)
      period.earliest = rounded_down(std::max(first - setting_.scale, Duration{0}), setting_.grain);
    // The time before measure-from is the scenario's start-up.
    period.earliest =
        std::max(period.earliest, std::min(setting_.scenario().measure_from, setting_.bounds.earliest));
    // Faults make a protocol try again, so its messages go on for longer.
    period.latest = std::min(period.latest, last + 4 * kLongestFault * setting_.scale);
  }
  // A short storm that finds something is easier to reduce.
  const Duration window = period.latest - period.earliest;
  period.latest = period.earliest + std::min(window, std::max(halved(window, stream.below(3)),
                                                              2 * kLongestFault * setting_.scale));
  return period;
}

Json SeriesStorm::bad_spell(const Bounds& period, Stream& stream) const {
  constexpr const char *kLateShares[] = {"30%", "50%", "60%"}, *kLostShares[] = {"10%", "30%"};
  const std::string nodes = setting_.text_of(setting_.pool);
  // Most races need a message that is late by just one round.
  constexpr int kRounds[] = {1, 2, 2, 2, 4, 8};
  const Duration most = draw_time(stream, one_of(kRounds, stream) * setting_.scale);
  Json step{{"at", text_of_time(period.earliest)}, {"degrade", nodes + " - " + nodes}};
  step["reorder"]["chance"] = one_of(kLateShares, stream);
  step["reorder"]["by"]["uniform"] = Json::array({Json(text_of_time(most / 2)), Json(text_of_time(most))});
  for (const char* key : {"loss", "duplicate"})
    if (stream.below(3) == 0) step.add(key, one_of(kLostShares, stream));
  return step.add("for", text_of_time(period.latest - period.earliest));
}

void SeriesStorm::keep_what_occurs(const Quarry& quarry, const Trials& trials) {
  std::vector<std::string> marks, states;
  for (std::uint64_t seed = 1; seed <= kPilotStorms; ++seed) {
    Candidate pilot{quarry.tree, seed};
    add_to(pilot);
    const auto seen = trials.inspect(pilot, nullptr, what_occurred);
    if (!seen) continue;
    for (const Json& mark : seen->find("marks")->items()) insert(marks, mark.text());
    for (const Json& state : seen->find("states")->items()) insert(states, state.text());
  }
  marks_ = std::move(marks);
  states_ = set_intersection(states_, states);
}

void SeriesStorm::add_to(Candidate& candidate) const {
  if (timeline_of(candidate.tree) == nullptr) candidate.tree.add("timeline", Json::array());
  for (Json& step : steps_of(candidate.seed)) timeline_of(candidate.tree)->push(std::move(step));
}

std::vector<Json> SeriesStorm::steps_of(std::uint64_t seed) const {
  auto [stream, aiming] = streams_of(seed);
  const Bounds period = period_of(stream, aiming);
  std::vector<Json> steps;
  for (std::uint64_t left = 1 + stream.below(kMostSeries); left > 0; --left) {
    Series series = draw_series(stream, !steps.empty());
    if (is_wide_) widen(series, stream);
    add_series(series, period, stream, steps);
  }
  if (!setting_.messages || setting_.pool.size() < 2 || aiming.below(2) != 0) return steps;
  // Races need nodes that run, so most spells come alone.
  if (aiming.below(4) != 0) steps.clear();
  steps.push_back(bad_spell(period, aiming));
  return steps;
}

SeriesStorm::Series SeriesStorm::draw_series(Stream& stream, bool may_follow_marks) const {
  Series series;
  series.fault =
      kStormFaults[stream.below(setting_.pool.size() > 1 ? std::size(kStormFaults) : kFaultsForOneNode)];
  // A blink tests a restart or a single message. A longer fault makes the other nodes react.
  const bool is_blink = stream.below(series.fault <= StormFault::kill ? 2 : 6) == 0;
  series.lasts = halved(kLongestFault * setting_.scale, is_blink ? 5 + stream.below(6) : stream.below(4));
  series.count = 1 + stream.below(kMostInSeries);
  if (!states_.empty() && stream.below(2) == 0)
    series.victim =
        fmt::format("any 1 of {} that is {}", setting_.text_of(setting_.pool), one_of(states_, stream));
  series.wait = halved(2 * kLongestFault * setting_.scale, stream.below(5));
  if (!may_follow_marks || marks_.empty() || stream.below(3) == 0) return series;

  series.mark = one_of(marks_, stream);
  series.wait = halved(setting_.scale, 3 + stream.below(9));
  if (stream.below(4) != 0) series.victim = NodeSelection::kTrigger;
  return series;
}

void SeriesStorm::widen(Series& series, Stream& stream) const {
  const bool is_cut = series.fault >= StormFault::split && series.fault <= StormFault::link;
  if (is_cut && stream.below(4) == 0) series.fault = StormFault::reset;
  else if (is_cut) series.rejects = stream.below(2) == 0;
  series.renames = series.fault <= StormFault::kill && has_names(setting_.scenario(), setting_.pool) &&
                   stream.below(2) == 0;
  std::vector<std::string> subjects;
  for (const auto& [field, type] : subject_fields(setting_.scenario(), series.mark))
    if (type == FieldType::node) subjects.push_back("that " + field);
  if (!subjects.empty() && stream.below(2) == 0) series.victim = one_of(subjects, stream);
}

void SeriesStorm::add_series(const Series& series, const Bounds& period, Stream& stream,
                             std::vector<Json>& steps) const {
  const Duration end = period.latest;
  const bool skips_marks = stream.below(2) == 0;
  Duration at = period.earliest + rounded_down(Duration{static_cast<std::int64_t>(stream.below(
                                                   static_cast<std::uint64_t>(setting_.scale.count())))},
                                               setting_.grain);
  for (std::uint64_t number = 1; number <= series.count && at < end; ++number) {
    Duration lasts = draw_time(stream, series.lasts);
    const Duration wait = draw_time(stream, series.wait);
    Json step = Json::object();
    if (series.mark.empty()) {
      step.add("at", text_of_time(at));
      lasts = std::min(lasts, end - at);
      at += wait;
    } else {
      const Duration until = end - lasts - wait;
      if (until <= period.earliest || (skips_marks && stream.below(2) == 0)) continue;
      step.add("after", fmt::format("{}#{} from {} until {}", series.mark, number,
                                    text_of_time(period.earliest), text_of_time(until)));
      // In `degrade`, "delay" is that of the link.
      if (series.fault < StormFault::lose) step.add("delay", text_of_time(wait));
    }
    add_fault(step, series, stream);
    if (series.rejects) step.add("how", "reject");
    if (series.renames) step.add("identity", "new");
    if (series.fault != StormFault::reset) step.add("for", text_of_time(lasts));
    steps.push_back(std::move(step));
  }
}

void SeriesStorm::add_fault(Json& step, const Series& series, Stream& stream) const {
  const auto text = [&](const NodeSet& nodes) { return setting_.text_of(nodes); };
  NodeSet drawn{one_of(setting_.pool, stream)};
  const NodeSet rest = set_difference(setting_.pool, drawn);
  const std::string victim = series.victim.empty() ? text(drawn) : series.victim;
  const std::string others = text(series.victim.empty() ? rest : setting_.pool);
  const auto peer = [&] { return text({one_of(rest, stream)}); };
  switch (series.fault) {
    case StormFault::crash: step.add("crash", victim); break;
    case StormFault::kill: step.add("crash", victim).add("how", "process"); break;
    case StormFault::pause: step.add("pause", victim); break;
    case StormFault::split: {
      const NodeId opposite = one_of(rest, stream);
      for (const NodeId node : rest)
        if (node != opposite && stream.below(2) == 0) insert(drawn, node);
      step.add("split", text(drawn) + " | " + text(set_difference(setting_.pool, drawn)));
      break;
    }
    case StormFault::isolate: step.add("cut", victim + " - " + others); break;
    case StormFault::mute: step.add("cut", victim + " -> " + others); break;
    case StormFault::deafen: step.add("cut", others + " -> " + victim); break;
    case StormFault::link: step.add("cut", victim + " - " + peer()); break;
    case StormFault::reset:
      step.add("reset", victim + " - " + (stream.below(2) == 0 ? others : peer()));
      break;
    case StormFault::hold:
      step.add("hold", victim + " -> " + (stream.below(2) == 0 ? others : peer()));
      break;
    case StormFault::lose: step.add("degrade", victim + " - " + others).add("loss", "50%"); break;
    case StormFault::reorder: {
      const Duration most = draw_time(stream, halved(2 * setting_.scale, stream.below(6)));
      step.add("degrade", victim + " - " + others)
          .add("duplicate", "30%")
          .add("extra-delay",
               Json::object().add("uniform", Json::array({Json("0s"), Json(text_of_time(most))})));
      break;
    }
  }
}

Duration SeriesStorm::draw_time(Stream& stream, Duration most) const {
  const auto half = static_cast<std::uint64_t>(most.count() / 2);
  const Duration time{static_cast<std::int64_t>(half + stream.below(half + 1))};
  Duration grain = setting_.grain;
  while (grain * 100 <= time) grain *= 10;
  return std::max(rounded_down(time, grain), setting_.grain);
}

std::vector<UserText> SeriesStorm::summary(std::span<const std::uint64_t> seeds) const {
  std::vector<std::size_t> counts;
  std::vector<Duration> lengths;
  Duration earliest = Duration::max(), latest{0};
  for (const std::uint64_t seed : seeds) {
    const std::vector<Json> steps = steps_of(seed);
    insert(counts, steps.size());
    auto [stream, aiming] = streams_of(seed);
    const Bounds period = period_of(stream, aiming);
    earliest = std::min(earliest, period.earliest);
    latest = std::max(latest, period.latest);
    for (const Json& step : steps)
      if (const auto lasts = time_in(step, "for")) insert(lengths, *lasts);
  }
  if (lengths.empty()) return {};
  std::vector<UserText> lines{say(kStormSize, counts.front(), counts.back(), setting_.text_of(setting_.pool),
                                  both(earliest), both(latest), both(lengths.front()), both(lengths.back())),
                              say(kStormKinds)};
  if (is_wide_) lines.push_back(say(kStormResets));
  if (is_wide_ && has_names(setting_.scenario(), setting_.pool)) lines.push_back(say(kStormNames));
  if (!states_.empty()) lines.push_back(say(kStormStates, fmt::format("{}", fmt::join(states_, ", "))));
  if (!marks_.empty()) lines.push_back(say(kStormMarks, fmt::format("{}", fmt::join(marks_, ", "))));
  return lines;
}

}  // namespace netsplit::hunt
