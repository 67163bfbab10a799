#include "sim/hunt/storm.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/times.hpp"
#include "sim/run/changed_results.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/verbs.hpp"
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
    "Each storm planned {0} to {1} faults on {2}, between {3} and {4}. They lasted from {5} to {6}.",
    "Cada tormenta planeó de {0} a {1} fallos en {2}, entre {3} y {4}. Duraron de {5} a {6}."};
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
constexpr Text kStormLeftOut{"Not tried: {}, lost disks, and commands that the file lacks.",
                             "No se probaron: {}, discos perdidos ni órdenes que el archivo no tenga."};

/// Names the steps with this effect if a storm draws none of them. Otherwise, it is empty.
Text untried(VerbEffect effect, bool is_wide) {
  switch (effect) {
    case VerbEffect::resets_connections:
      if (is_wide) break;
      return {"resets and new names (wide-storm)", "resets y cambios de nombre (wide-storm)"};
    case VerbEffect::skews_clocks: return {"wrong clocks", "relojes erróneos"};
    case VerbEffect::slows_nodes: return {"slow nodes", "nodos lentos"};
    case VerbEffect::sets_parameters: return {"other settings", "otros ajustes"};
    case VerbEffect::taps_links: return {"intruders", "intrusos"};
    case VerbEffect::removes_nodes: return {"graceful shutdowns", "apagados ordenados"};
    case VerbEffect::adds_nodes: return {"new nodes", "nodos nuevos"};
    case VerbEffect::reboots_nodes: return {"other addresses or sizes", "otras direcciones o tamaños"};
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages:
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::restores_links:
    case VerbEffect::stops_nodes:
    case VerbEffect::churns_nodes:
    case VerbEffect::pauses_nodes:
    case VerbEffect::restarts_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::gives_commands: break;
  }
  return {};
}

UserText all_untried(bool is_wide) {
  std::vector<VerbEffect> effects;
  for (const Verb& verb : blank_verbs()) insert(effects, effect_of(verb));
  UserText all;
  for (const VerbEffect effect : effects)
    if (const Text words = untried(effect, is_wide); !words.empty()) all = joined(all, ", ", say(words));
  return all;
}

constexpr StormFault kStormFaults[] = {
    StormFault::crash, StormFault::crash,   StormFault::crash,   StormFault::kill, StormFault::pause,
    StormFault::split, StormFault::isolate, StormFault::isolate, StormFault::mute, StormFault::deafen,
    StormFault::link,  StormFault::hold,    StormFault::hold,    StormFault::lose, StormFault::reorder};
/// The first five of kStormFaults need no second node.
constexpr std::size_t kFaultsForOneNode = 5;
constexpr std::uint64_t kMostSeries = 5, kMostInSeries = 32, kPilotStorms = 24;
/// The longest fault, in units of the time scale.
constexpr int kLongestFault = 4;

template <class List>
const auto& one_of(const List& all, Stream& stream) {
  return all[static_cast<std::size_t>(stream.below(std::size(all)))];
}

Duration halved(Duration time, std::uint64_t times) { return Duration{time.count() >> times}; }

/// The second stream serves only storms that follow the messages.
std::pair<Stream, Stream> streams_of(std::uint64_t seed) {
  return {Stream(combine(hash_name("storm"), seed)), Stream(combine(hash_name("aiming"), seed))};
}

/// All nodes but the clients.
NodeSet storm_pool(const Scenario& scenario) {
  NodeRanges servers, all;
  for (const Group& group : scenario.groups) {
    const auto count = [&](NodeRole role) {
      return std::ranges::count(group.stack, role,
                                [](const StackEntry& layer) { return layer.protocol->appearance.role; });
    };
    all.push_back(group.nodes());
    if (count(NodeRole::client) == 0 ||
        count(NodeRole::client) + count(NodeRole::none) < std::ssize(group.stack))
      servers.push_back(group.nodes());
  }
  return nodes_of(servers.empty() ? all : servers);
}

/// Whether a new name matters to one of these nodes.
bool has_names(const Scenario& scenario, const NodeSet& pool) {
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack)
      if (layer.protocol->depends_on_name && contains(pool, group.first)) return true;
  return false;
}

/// The longest time among a layer's parameters, up to `most`.
Duration longest_parameter(const StackEntry& layer, const Group& group, Duration most) {
  const auto population = layer.protocol->make({1, layer.name, group.first, 1, layer.parameters});
  Duration longest{0};
  for (const FieldInfo& field : layer.protocol->parameters)
    if (field.type == FieldType::duration)
      if (const Duration time{std::get<std::int64_t>(field.get(population->config(0)))}; time <= most)
        longest = std::max(longest, time);
  return longest;
}

/// The time in which the slowest stack reacts. Without a declared reaction, its longest timeout stands for
/// it.
Duration time_scale(const Scenario& scenario, const NodeSet& pool, Duration window) {
  Duration declared{0}, guessed{0};
  for (const Group& group : scenario.groups) {
    if (!contains(pool, group.first)) continue;
    Duration sum{0};
    for (const StackEntry& layer : group.stack) {
      if (const auto reaction = reaction_of(layer, group, 1)) sum += std::min(reaction->within, window);
      guessed = std::max(guessed, longest_parameter(layer, group, window / 2));
    }
    declared = std::max(declared, sum);
  }
  const Duration scale = declared > Duration{0} ? declared : guessed > Duration{0} ? guessed : window / 20;
  return std::max(std::min(scale, window / kLongestFault), Duration{1});
}

/// The marks of a finished run, and the states in which its steps found a node.
Json what_occurred(const Simulation& run) {
  const Blueprint& blueprint = run.blueprint();
  Json marks = Json::array(), states = Json::array();
  for (const auto& [mark, tally] : run.tallies())
    if (const MarkInfo& info = blueprint.protocols[mark.layer.index()]->marks[mark.mark];
        !is_newer_than_storms(info))
      marks.push(info.name);
  for (const Step& step : blueprint.scenario.timeline) {
    const auto found = blueprint.found->find(step.id, 0);
    if (!found || found->front().empty()) continue;
    const std::vector<NodeSelection> sides = selections_of(step.verb);
    for (const NodeSelection::Term& term : sides.front().terms) states.push(term.state);
  }
  return Json::object().add("marks", std::move(marks)).add("states", std::move(states));
}

struct SendingTimes final : Observer {
  void on(const Record& record) override {
    if (record.kind != RecordKind::sent) return;
    first = std::min(first, record.time);
    last = record.time;
  }
  SimTime first = kForever, last = kStart;
};

}  // namespace

struct Storm::Series {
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

Storm::Storm(const Quarry& quarry, const Trials& trials, const StormOptions& options)
    : example_(trials.blueprint({quarry.tree, quarry.seed})),
      bounds_(quarry.bounds),
      pool_(storm_pool(example_->scenario)),
      scale_(
          options.scale.value_or(time_scale(example_->scenario, pool_, bounds_.latest - bounds_.earliest))),
      is_wide_(options.is_wide) {
  while (grain_ * 10'000 <= scale_) grain_ *= 10;
  for (const Group& group : example_->scenario.groups)
    if (contains(pool_, group.first)) states_ = set_union(states_, states_of(group));
  if (options.follows_messages) find_messages(quarry, trials);
  keep_what_occurs(quarry, trials);
}

void Storm::find_messages(const Quarry& quarry, const Trials& trials) {
  SendingTimes sendings;
  const auto seen = trials.inspect({quarry.tree, quarry.seed}, &sendings, [&](const Simulation&) {
    return Json::array({Json((sendings.first - kStart).count()), Json((sendings.last - kStart).count())});
  });
  if (!seen) return;
  const Duration first{seen->items()[0].integer()}, last{seen->items()[1].integer()};
  if (first < bounds_.latest) messages_ = {rounded_down(first, grain_), rounded_up(last, grain_)};
}

Bounds Storm::period_of(Stream& stream, Stream& aiming) const {
  Bounds period = bounds_;
  if (messages_) {
    const auto [first, last] = *messages_;
    if (last < bounds_.earliest + 2 * kLongestFault * scale_ || first > bounds_.earliest ||
        aiming.below(3) == 0)
      period.earliest = rounded_down(std::max(first - scale_, Duration{0}), grain_);
    // Faults make a protocol try again, so its messages go on for longer.
    period.latest = std::min(period.latest, last + 4 * kLongestFault * scale_);
  }
  // A short storm that finds something is easier to reduce.
  const Duration window = period.latest - period.earliest;
  period.latest = period.earliest +
                  std::min(window, std::max(halved(window, stream.below(3)), 2 * kLongestFault * scale_));
  return period;
}

Json Storm::bad_spell(const Bounds& period, Stream& stream) const {
  constexpr const char *kLateShares[] = {"30%", "50%", "60%"}, *kLostShares[] = {"10%", "30%"};
  const std::string nodes = text_of_nodes(pool_, example_->scenario);
  // Most races need a message that is late by just one round.
  constexpr int kRounds[] = {1, 2, 2, 2, 4, 8};
  const Duration most = draw_time(stream, one_of(kRounds, stream) * scale_);
  Json step{{"at", text_of_time(period.earliest)}, {"degrade", nodes + " - " + nodes}};
  step["reorder"]["chance"] = one_of(kLateShares, stream);
  step["reorder"]["by"]["uniform"] = Json::array({Json(text_of_time(most / 2)), Json(text_of_time(most))});
  for (const char* key : {"loss", "duplicate"})
    if (stream.below(3) == 0) step.add(key, one_of(kLostShares, stream));
  return step.add("for", text_of_time(period.latest - period.earliest));
}

void Storm::keep_what_occurs(const Quarry& quarry, const Trials& trials) {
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

void Storm::add_to(Candidate& candidate) const {
  if (timeline_of(candidate.tree) == nullptr) candidate.tree.add("timeline", Json::array());
  for (Json& step : steps_of(candidate.seed)) timeline_of(candidate.tree)->push(std::move(step));
}

std::vector<Json> Storm::steps_of(std::uint64_t seed) const {
  auto [stream, aiming] = streams_of(seed);
  const Bounds period = period_of(stream, aiming);
  std::vector<Json> steps;
  for (std::uint64_t left = 1 + stream.below(kMostSeries); left > 0; --left) {
    Series series = draw_series(stream, !steps.empty());
    if (is_wide_) widen(series, stream);
    add_series(series, period, stream, steps);
  }
  if (!messages_ || pool_.size() < 2 || aiming.below(2) != 0) return steps;
  // Races need nodes that run, so most spells come alone.
  if (aiming.below(4) != 0) steps.clear();
  steps.push_back(bad_spell(period, aiming));
  return steps;
}

Storm::Series Storm::draw_series(Stream& stream, bool may_follow_marks) const {
  Series series;
  series.fault = kStormFaults[stream.below(pool_.size() > 1 ? std::size(kStormFaults) : kFaultsForOneNode)];
  // A blink tests a restart or a single message. A longer fault makes the other nodes react.
  const bool is_blink = stream.below(series.fault <= StormFault::kill ? 2 : 6) == 0;
  series.lasts = halved(kLongestFault * scale_, is_blink ? 5 + stream.below(6) : stream.below(4));
  series.count = 1 + stream.below(kMostInSeries);
  if (!states_.empty() && stream.below(2) == 0)
    series.victim = fmt::format("any 1 of {} that is {}", text_of_nodes(pool_, example_->scenario),
                                one_of(states_, stream));
  series.wait = halved(2 * kLongestFault * scale_, stream.below(5));
  if (!may_follow_marks || marks_.empty() || stream.below(3) == 0) return series;

  series.mark = one_of(marks_, stream);
  series.wait = halved(scale_, 3 + stream.below(9));
  if (stream.below(4) != 0) series.victim = NodeSelection::kTrigger;
  return series;
}

void Storm::widen(Series& series, Stream& stream) const {
  const bool is_cut = series.fault >= StormFault::split && series.fault <= StormFault::link;
  if (is_cut && stream.below(4) == 0) series.fault = StormFault::reset;
  else if (is_cut) series.rejects = stream.below(2) == 0;
  series.renames =
      series.fault <= StormFault::kill && has_names(example_->scenario, pool_) && stream.below(2) == 0;
  std::vector<std::string> subjects;
  for (const auto& [field, type] : subject_fields(example_->scenario, series.mark))
    if (type == FieldType::node) subjects.push_back("that " + field);
  if (!subjects.empty() && stream.below(2) == 0) series.victim = one_of(subjects, stream);
}

void Storm::add_series(const Series& series, const Bounds& period, Stream& stream,
                       std::vector<Json>& steps) const {
  const Duration end = period.latest;
  const bool skips_marks = stream.below(2) == 0;
  Duration at = period.earliest + rounded_down(Duration{static_cast<std::int64_t>(
                                                   stream.below(static_cast<std::uint64_t>(scale_.count())))},
                                               grain_);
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

void Storm::add_fault(Json& step, const Series& series, Stream& stream) const {
  const auto text = [&](const NodeSet& nodes) { return text_of_nodes(nodes, example_->scenario); };
  NodeSet drawn{one_of(pool_, stream)};
  const NodeSet rest = set_difference(pool_, drawn);
  const std::string victim = series.victim.empty() ? text(drawn) : series.victim;
  const std::string others = text(series.victim.empty() ? rest : pool_);
  const auto peer = [&] { return text({one_of(rest, stream)}); };
  switch (series.fault) {
    case StormFault::crash: step.add("crash", victim); break;
    case StormFault::kill: step.add("crash", victim).add("how", "process"); break;
    case StormFault::pause: step.add("pause", victim); break;
    case StormFault::split: {
      const NodeId opposite = one_of(rest, stream);
      for (const NodeId node : rest)
        if (node != opposite && stream.below(2) == 0) insert(drawn, node);
      step.add("split", text(drawn) + " | " + text(set_difference(pool_, drawn)));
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
      const Duration most = draw_time(stream, halved(2 * scale_, stream.below(6)));
      step.add("degrade", victim + " - " + others)
          .add("duplicate", "30%")
          .add("extra-delay",
               Json::object().add("uniform", Json::array({Json("0s"), Json(text_of_time(most))})));
      break;
    }
  }
}

Duration Storm::draw_time(Stream& stream, Duration most) const {
  const auto half = static_cast<std::uint64_t>(most.count() / 2);
  const Duration time{static_cast<std::int64_t>(half + stream.below(half + 1))};
  Duration grain = grain_;
  while (grain * 100 <= time) grain *= 10;
  return std::max(rounded_down(time, grain), grain_);
}

std::vector<UserText> Storm::summary(std::uint64_t runs) const {
  // Further storms hardly widen the ranges.
  constexpr std::uint64_t kMostCounted = 1000;
  std::vector<std::size_t> counts;
  std::vector<Duration> lengths;
  Duration earliest = Duration::max(), latest{0};
  for (std::uint64_t seed = 1; seed <= std::min(runs, kMostCounted); ++seed) {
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
  std::vector<UserText> lines{
      say(kStormSize, counts.front(), counts.back(), text_of_nodes(pool_, example_->scenario), both(earliest),
          both(latest), both(lengths.front()), both(lengths.back())),
      say(kStormKinds)};
  if (is_wide_) lines.push_back(say(kStormResets));
  if (is_wide_ && has_names(example_->scenario, pool_)) lines.push_back(say(kStormNames));
  if (!states_.empty()) lines.push_back(say(kStormStates, fmt::format("{}", fmt::join(states_, ", "))));
  if (!marks_.empty()) lines.push_back(say(kStormMarks, fmt::format("{}", fmt::join(marks_, ", "))));
  lines.push_back(say(kStormLeftOut, all_untried(is_wide_)));
  return lines;
}

}  // namespace netsplit::hunt
