#include "sim/hunt/rounds.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/check/expectations.hpp"
#include "sim/hunt/times.hpp"
#include "sim/net/network.hpp"

namespace netsplit::hunt {
namespace {

constexpr Text kRoundsNeedServers{"rounds need at least two nodes that are not clients",
                                  "las rondas necesitan al menos dos nodos que no sean clientes"};
constexpr Text kRoundsNeedSafety{
    "rounds judge only safety: always or never without a window, or a checker such as finally register.linearizable",
    "las rondas solo juzgan la seguridad: always o never sin ventana, o un verificador como finally register.linearizable"};

constexpr std::size_t kSlowRounds = 16;
/// Rounds do not move a step with more repetitions than this.
constexpr std::uint32_t kMostMovedRepetitions = 100;
/// A restart is so short that hardly a message finds the node down.
constexpr Duration kRestartTime = std::chrono::microseconds{1};

/// Whether the expectation must hold under any faults, and in a run of any length.
bool is_about_safety(const ExpectationSpec& spec, const Vocabulary& vocabulary) {
  if (spec.from || spec.until || spec.after || spec.by || spec.within || !spec.despite.empty()) return false;
  switch (spec.mode) {
    case ExpectationSpec::Mode::always:
    case ExpectationSpec::Mode::never: return true;
    case ExpectationSpec::Mode::eventually:
    case ExpectationSpec::Mode::at: return false;
    case ExpectationSpec::Mode::finally: break;
  }
  const auto metric = std::ranges::find(vocabulary.metrics(), spec.claim.text, &MetricInfo::name);
  return metric != vocabulary.metrics().end() && metric->kind == MetricInfo::Kind::finding &&
         metric->type == ValueType::flag && metric->better == Better::more;
}

/// Twice the mean delay between the first node and the farthest one.
Duration longest_usual_delay(const StormSetting& setting) {
  const Network network = make_network(*setting.example);
  Duration longest{0};
  for (const NodeId node : setting.pool)
    if (node != setting.pool.front())
      longest = std::max(longest, network.own_mean_delay(setting.pool.front(), node));
  return longest > Duration{0} ? 2 * longest : std::max(setting.scale / 10, Duration{1});
}

bool is_independent(const Step& step, const Blueprint& blueprint) {
  const auto depends_on_it = [&](const Step& other) { return std::ranges::contains(other.unless, step.id); };
  return step.moment.kind == Moment::Kind::at && step.unless.empty() &&
         !blueprint.waiting_for.contains(step.id) &&
         std::ranges::none_of(blueprint.scenario.timeline, depends_on_it);
}

/// Three blocks of nearly equal size, or two for two nodes. Of an odd number of nodes, any two blocks are a
/// majority, so the blocks behave like three nodes.
std::vector<NodeSet> draw_blocks(NodeSet nodes, Stream& stream) {
  INVARIANT(nodes.size() >= 2, "a cut needs two blocks");
  shuffle(stream, std::span(nodes));
  std::vector<NodeSet> blocks(std::min<std::size_t>(nodes.size(), 3));
  for (std::size_t n = 0; n < nodes.size(); ++n) insert(blocks[n % blocks.size()], nodes[n]);
  shuffle(stream, std::span(blocks));
  return blocks;
}

/// At most half of the nodes. It has a node that the previous side did not have.
NodeSet draw_side(NodeSet pool, const NodeSet& previous, Stream& stream) {
  INVARIANT(pool.size() >= 2 && previous.size() < pool.size(), "a side leaves some nodes outside");
  const std::size_t most = pool.size() / 2, count = stream.below(2) == 0 ? most : 1 + stream.below(most);
  NodeSet side{one_of(set_difference(pool, previous), stream)};
  shuffle(stream, std::span(pool));
  for (std::size_t n = 0; side.size() < count; ++n) insert(side, pool[n]);
  return side;
}

Json up_to(Duration most) {
  return Json::object().add("uniform", Json::array({Json("0s"), Json(text_of_time(most))}));
}

}  // namespace

Rounds::Rounds(const Quarry& quarry, StormSetting setting, const StormOptions& options)
    : setting_(std::move(setting)),
      repeats_commands_(options.repeats_commands),
      until_(options.rounds_until.value_or(setting_.scenario().length)),
      hop_(longest_usual_delay(setting_)) {
  while (grain_ * 100 <= std::min(hop_, setting_.scale)) grain_ *= 10;
  hop_ = rounded_down(hop_, grain_);
  const std::vector<Json>& expected = quarry.tree.find("expect")->items();
  for (std::size_t e = 0; e < expected.size(); ++e)
    if (is_about_safety(setting_.scenario().expectations[e], *setting_.example->expectations->vocabulary))
      safety_.push(expected[e]);
  unjudged_ = expected.size() - safety_.items().size();
  race_begin_ = setting_.messages ? setting_.messages->first : setting_.bounds.earliest;
  find_commands(quarry.tree);
  race_begin_ = rounded_down(std::min(race_begin_, until_ / 2), grain_);
  slow_begin_ = std::min(setting_.bounds.earliest, rounded_down(setting_.scenario().length / 10, grain_));
  if (setting_.has_early_messages()) slow_begin_ = std::min(slow_begin_, race_begin_);
  // The rounds must not be over before the first command may come.
  if (has_commands())
    slow_begin_ =
        std::max(slow_begin_, rounded_down(std::max(race_begin_ - 2 * setting_.scale, Duration{0}), grain_));
}

UserText Rounds::obstacle() const {
  if (setting_.pool.size() < 2) return say(kRoundsNeedServers);
  return safety_.items().empty() ? say(kRoundsNeedSafety) : UserText{};
}

void Rounds::find_commands(const Json& tree) {
  const Blueprint& example = *setting_.example;
  const Scenario& scenario = example.scenario;
  if (scenario.measure_from > Duration{0}) least_length_ = scenario.length;
  for (const Step& step : scenario.timeline) {
    const Json& written = timeline_of(tree)->items()[step.id.index()];
    const Duration at = example.steps[step.id.index()].at - kStart;
    if (!is_independent(step, example)) {
      least_length_ = scenario.length;
    } else if (effect_of(step.verb) == VerbEffect::gives_commands && step.times <= kMostMovedRepetitions) {
      // The system is ready for commands when the file gives its first one.
      race_begin_ = commands_.empty() ? at : std::min(race_begin_, at);
      commands_.push_back({written, step.id});
    } else if (!time_in(written, "at")) {
      least_length_ = std::max(least_length_, at);
    }
  }
  std::ranges::stable_sort(commands_, {},
                           [&](const Command& one) { return example.steps[one.step.index()].at; });
}

Duration Rounds::draw_time(Period period, Stream& stream) const {
  const auto choices = static_cast<std::uint64_t>(std::max(period.end - period.begin, Duration{0}) / grain_);
  return period.begin + grain_ * static_cast<std::int64_t>(stream.below(choices + 1));
}

std::vector<std::size_t> Rounds::all_commands() const {
  std::vector<std::size_t> all;
  for (std::size_t c = 0; c < commands_.size(); ++c)
    all.insert(all.end(), setting_.example->step(commands_[c].step).times, c);
  return all;
}

bool Rounds::has_few_commands() const {
  constexpr std::size_t kFewCommands = 8;
  return has_commands() && all_commands().size() <= kFewCommands;
}

std::vector<std::size_t> Rounds::racing_commands(Stream& stream) const {
  constexpr std::size_t kRacers[] = {2, 2, 3};
  std::vector<std::size_t> all = all_commands();
  shuffle(stream, std::span(all));
  const std::size_t count = one_of(kRacers, stream);
  while (repeats_commands_ && !all.empty() && all.size() < count)
    all.push_back(stream.below(commands_.size()));
  all.resize(std::min(all.size(), count));
  if (repeats_commands_ && !all.empty() && stream.below(4) == 0) all.push_back(one_of(all, stream));
  return all;
}

void Rounds::add_commands(std::vector<std::size_t> chosen, Period period, Stream& stream,
                          Steps& steps) const {
  period = {std::max(period.begin, race_begin_), std::min(period.end, until_)};
  std::ranges::sort(chosen);
  const std::size_t first = steps.size();
  for (const std::size_t c : chosen) {
    Json step = commands_[c].written;
    for (const char* key : {"name", "at", "every", "times", "draw"}) drop(step, key);
    // Steps with the same text would draw the same nodes.
    const Step& read = setting_.example->step(commands_[c].step);
    if (draws_anew(read))
      if (const auto nodes = text_of_target(read, stream.next(), setting_.scenario())) step.add("on", *nodes);
    steps.push_back({draw_time(period, stream), std::move(step)});
  }
  if (repeats_commands_) return;
  for (std::size_t s = first; s < steps.size(); ++s)
    for (std::size_t later = s + 1; later < steps.size(); ++later)
      if (steps[later].at < steps[s].at && *steps[later].step.find("on") == *steps[s].step.find("on"))
        std::swap(steps[s].at, steps[later].at);
}

void Rounds::add_fault(Json step, Period period, Steps& steps) const {
  const Duration lasts = std::min(period.end, until_) - period.begin;
  if (lasts > Duration{0}) steps.push_back({period.begin, std::move(step.add("for", text_of_time(lasts)))});
}

void Rounds::add_restart(const NodeSet& nodes, Duration at, Steps& steps) const {
  add_fault({{"crash", setting_.text_of(nodes)}}, {at, at + std::min(kRestartTime, grain_)}, steps);
}

Duration Rounds::add_moving_cut(std::vector<NodeSet> blocks, Stream& stream, Steps& steps) const {
  constexpr std::size_t kCuts[] = {1, 2, 2, 3};
  const std::size_t count = one_of(kCuts, stream);
  const char* const way = stream.below(2) == 0 ? " - " : " -> ";
  Duration at = race_begin_;
  if (stream.below(4) == 0) at += draw_time({Duration{0}, 4 * hop_}, stream);
  for (std::size_t cut = 0; cut < count; ++cut) {
    // The last cut outlasts the retries of the race, so that no late message repairs a mistake.
    const bool stays = cut + 1 == count && stream.below(4) != 0;
    const Duration lasts = stays ? 6 * hop_ + 2 * setting_.scale
                                 : draw_time({rounded_up(hop_ / 2, grain_), 7 * hop_ / 2}, stream);
    const NodeSet& other = blocks[1 + cut % (blocks.size() - 1)];
    add_fault({{"cut", setting_.text_of(blocks.front()) + way + setting_.text_of(other)}}, {at, at + lasts},
              steps);
    at += lasts;
    if (cut + 1 == count && !stays) return at + 6 * hop_ + 2 * setting_.scale;
  }
  return at;
}

void Rounds::add_quick(Candidate& candidate) const {
  Stream stream(combine(hash_name("quick rounds"), candidate.seed));
  Steps steps;
  const std::vector<std::size_t> racers = racing_commands(stream);
  add_commands(racers, {race_begin_, race_begin_ + 2 * hop_}, stream, steps);
  std::vector<NodeSet> blocks = draw_blocks(setting_.pool, stream);
  // The first block loses its links. Most races are decided on the links of a node that has got a command.
  if (!racers.empty() && stream.below(8) != 0) {
    const NodeSet& racer = setting_.example->steps[commands_[racers.front()].step.index()].nodes;
    std::stable_partition(blocks.begin(), blocks.end(),
                          [&](const NodeSet& block) { return !set_intersection(block, racer).empty(); });
  }
  const Duration end = add_moving_cut(blocks, stream, steps);
  const std::string pool = setting_.text_of(setting_.pool);
  add_fault({{"degrade", pool + " - " + pool}, {"extra-delay", up_to(hop_)}}, {race_begin_, end}, steps);
  if (stream.below(2) == 0) {
    const NodeSet& restarted = one_of(blocks, stream);
    const bool is_once = stream.below(4) == 0;
    for (int restart = 0; restart < (is_once ? 1 : 3); ++restart)
      add_restart(restarted, draw_time({race_begin_, race_begin_ + (is_once ? 10 : 5) * hop_}, stream),
                  steps);
  }
  apply(std::move(steps), end, candidate.tree);
}

void Rounds::add_isolation(const NodeSet& side, Period round, bool only_holds, Stream& stream,
                           Steps& steps) const {
  const std::string inside = setting_.text_of(side),
                    outside = setting_.text_of(set_difference(setting_.pool, side));
  const bool holds_sent = only_holds || stream.below(2) == 0,
             holds_received = only_holds || stream.below(2) == 0;
  const auto verb = [](bool holds) { return holds ? "hold" : "cut"; };
  if (holds_sent == holds_received)
    return add_fault({{verb(holds_sent), inside + " - " + outside}}, round, steps);
  add_fault({{verb(holds_sent), inside + " -> " + outside}}, round, steps);
  add_fault({{verb(holds_received), outside + " -> " + inside}}, round, steps);
}

void Rounds::add_slow(Candidate& candidate) const {
  constexpr std::uint64_t kMostCommands[] = {2, 4, 8};
  constexpr int kLongestDelays[] = {1, 2, 4};
  constexpr const char* kLateShares[] = {"10%", "30%"};
  constexpr Probability kRestartChance{0.3};
  Stream stream(combine(hash_name("slow rounds"), candidate.seed));
  const Duration scale = setting_.scale;
  const bool only_holds = stream.below(2) == 0, has_restarts = stream.below(3) != 0;
  const std::uint64_t most_commands = one_of(kMostCommands, stream);
  Steps steps;
  NodeSet side;
  Period round{slow_begin_, slow_begin_};
  // The scale may be the shortest or the longest time that an election takes.
  const Duration shortest = std::max(stream.below(2) == 0 ? rounded_down(scale / 2, grain_) : scale, grain_);
  for (std::size_t number = 0; number < kSlowRounds && round.end < until_; ++number) {
    round = {round.end, std::min(round.end + draw_time({shortest, 3 * shortest}, stream), until_)};
    side = draw_side(setting_.pool, side, stream);
    add_isolation(side, round, only_holds, stream, steps);
    if (has_restarts && stream.chance(kRestartChance))
      add_restart({one_of(setting_.pool, stream)}, round.begin, steps);
    if (!repeats_commands_ || commands_.empty()) continue;
    std::vector<std::size_t> chosen(stream.below(most_commands + 1));
    for (std::size_t& command : chosen) command = stream.below(commands_.size());
    add_commands(chosen, round, stream, steps);
  }
  const Period all{slow_begin_, round.end};
  if (!repeats_commands_) add_commands(all_commands(), all, stream, steps);
  if (stream.below(2) == 0) {
    const std::string pool = setting_.text_of(setting_.pool);
    Json late{{"degrade", pool + " - " + pool}};
    late["reorder"] = {{"chance", one_of(kLateShares, stream)},
                       {"by", up_to(one_of(kLongestDelays, stream) * scale)}};
    if (stream.below(2) == 0) late.add("duplicate", "30%");
    add_fault(std::move(late), all, steps);
  }
  // The messages that the last round has held still arrive.
  apply(std::move(steps), all.end + 2 * scale, candidate.tree);
}

void Rounds::apply(Steps steps, Duration length, Json& tree) const {
  INVARIANT(!safety_.items().empty(), "rounds have an expectation to judge");
  length = std::max(length, least_length_);
  if (length < setting_.scenario().length) tree.add("length", text_of_time(length));
  tree.add("expect", safety_);
  if (timeline_of(tree) == nullptr) tree.add("timeline", Json::array());
  std::vector<Json>& timeline = timeline_of(tree)->items();
  std::erase_if(timeline, [&](const Json& step) {
    return time_in(step, "at") > length || std::ranges::contains(commands_, step, &Command::written);
  });
  std::ranges::stable_sort(steps, {}, &TimedStep::at);
  for (TimedStep& timed : steps) {
    Json step{{"at", text_of_time(timed.at)}};
    for (JsonMember& member : timed.step.members()) step.add(member.key, std::move(member.value));
    timeline.push_back(std::move(step));
  }
}

}  // namespace netsplit::hunt
