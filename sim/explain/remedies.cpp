#include "sim/explain/remedies.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <exception>
#include <limits>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/explain/remedy_price.hpp"
#include "sim/node/setting.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using causes::Lever;

constexpr std::array<std::int64_t, 3> kFactors{2, 4, 8};
constexpr std::int64_t kFactorOfWord = 3, kFactorOfOff = 1000;
constexpr std::size_t kMostRemedies = 3, kMostAlternatives = 3;
/// Parameters without a lever get this share of the events. A run counts as at least so many events, and far
/// more if it starts programs.
constexpr std::uint64_t kShareToVary = 20, kLeastEvents = 20'000, kEventsOfPrograms = 500'000;

constexpr Text kWithSetting{"With {}", "Con {}"};
constexpr Text kWithSpeed{"With {0} working {1} times as fast", "Con una velocidad de {0} {1} veces mayor"};
constexpr Text kWithBandwidth{"With a bandwidth of {0} on {1}", "Con un ancho de banda de {0} en {1}"};
constexpr Text kRemedyHolds{"{0}, it holds{1}.", "{0}, se cumple{1}."};
constexpr Text kRemedyFails{"{0}, it still fails{1}.", "{0}, sigue sin cumplirse{1}."};
constexpr Text kRemedyReads{": {0} is {1}", ": {0} vale {1}"};
constexpr Text kHoldsAlready{" from the beginning of its time", " desde que empieza su plazo"};
/// The shifts of the faults in the runs that confirm a remedy, in thousandths of the first fault's time. They
/// are no multiples of usual periods.
constexpr std::array<std::int64_t, 3> kShifts{43, -109, 227};

std::string in_bits(Bandwidth bandwidth) {
  std::int64_t number = bandwidth.bits_per_second;
  std::string prefix;
  for (const char* larger : {"k", "M", "G"}) {
    if (number % 1000 != 0) break;
    number /= 1000;
    prefix = larger;
  }
  return fmt::to_string(number) + prefix + "bit/s";
}

/// A number of 0 often turns a feature off. Returns a usual value for it.
std::optional<ParameterChange> turned_on(const LayerParameter& parameter) {
  constexpr Duration kUsualTime = std::chrono::seconds{5};
  if (!parameter.number() || parameter.number()->number != 0) return {};
  const FieldType type = parameter.number()->field->type;
  if (type == FieldType::duration) return parameter.with_number(kUsualTime.count());
  return type == FieldType::integer ? parameter.with_number(1) : std::nullopt;
}

/// Whether the layer makes the requests of a history. Its parameters describe the load.
bool is_client(LayerId layer, const Blueprint& blueprint) {
  const ProtocolInfo& protocol = *blueprint.protocols[layer.index()];
  return !protocol.history.empty() &&
         std::ranges::count(protocol.parameters, FieldType::rate, &FieldInfo::type) != 0;
}

/// The layers that lie on the paths, and those that the expectation reads.
std::vector<LayerId> layers_on_paths(const causes::Analysis& analysis, const Simulation& simulation,
                                     const Story& story, std::size_t expectation) {
  std::vector<LayerId> layers;
  for (const std::uint32_t mark : analysis.marks)
    if (mark < story.marks().size()) layers.push_back(story.marks()[mark].layer);
  const Expectations& plan = simulation.judge().plan();
  for (const LayerId layer : causes::layers_of(plan.watches[plan.expectations[expectation].watch].claim))
    layers.push_back(layer);
  return layers;
}

/// Adds the layers that run on the nodes of the paths, and then all others.
std::vector<LayerId> with_other_layers(std::vector<LayerId> layers, const causes::Analysis& analysis,
                                       const Blueprint& blueprint) {
  const std::vector<LayerWiring>& all = blueprint.wiring->layers;
  std::vector<bool> is_on_path(blueprint.scenario.groups.size(), analysis.steps.empty());
  for (const LayerId layer : layers) is_on_path[all[layer.index()].group.index()] = true;
  const std::vector<std::string>& names = blueprint.scenario.node_names;
  for (const causes::Analysis::Step& step : analysis.steps)
    if (const auto node = std::ranges::find(names, step.node); node != names.end())
      is_on_path[blueprint.group_of[static_cast<std::size_t>(node - names.begin())].index()] = true;
  for (const bool is_first : {true, false})
    for (std::size_t i = all.size(); i-- > 0;)
      if (is_on_path[all[i].group.index()] == is_first)
        layers.push_back(LayerId{static_cast<std::uint16_t>(i)});
  return layers;
}

}  // namespace

RemedySearch::RemedySearch(const Simulation& simulation, ExpectationIndex expectation,
                           std::vector<Lever> levers, std::uint64_t most_events, std::size_t stated)
    : simulation_(simulation),
      expectation_(expectation.value),
      stated_(stated),
      first_(first_disturbance(simulation)),
      events_left_(most_events),
      events_to_vary_(most_events / kShareToVary) {
  for (Lever& lever : levers) {
    if (lever.layer == kNoLayer) {
      ladders_.push_back({{{kFactors[0]}, {kFactors[1]}, {kFactors[2]}}, std::move(lever)});
      continue;
    }
    const LayerParameter parameter(simulation.blueprint(), lever.layer, lever.setting);
    add_ladder(parameter, lever, true);
    if (const auto others = parameter.alternatives(); !others.empty() && lever.kind == Lever::Kind::lower)
      ladders_.push_back({{{kFactorOfWord, others.front()}}, lever});
  }
}

void RemedySearch::add_ladder(const LayerParameter& parameter, const Lever& lever, bool is_declared) {
  if (!parameter.number()) return;
  const std::int64_t start =
      parameter.number()->number != 0 ? parameter.number()->number : lever.if_off.count();
  Ladder ladder{.rungs = {}, .lever = is_declared ? std::optional(lever) : std::nullopt};
  std::int64_t last = start;
  // A time of 0 has no scale, so its steps are wider.
  const bool is_wide = !is_declared && parameter.number()->number == 0;
  // A timeout of minutes may have to fall to seconds.
  const bool falls_far = !is_declared && !is_wide && lever.kind == Lever::Kind::lower &&
                         parameter.number()->field->type == FieldType::duration &&
                         Duration{start} >= std::chrono::minutes{2};
  for (std::int64_t factor : kFactors) {
    if (falls_far) factor *= factor;
    if (is_wide) factor *= factor * factor;
    if (start > std::numeric_limits<std::int64_t>::max() / (2 * factor)) break;
    const std::int64_t number =
        lever.kind == Lever::Kind::raise ? start * factor : (start + factor - 1) / factor;
    if (auto change = parameter.with_number(number); change && std::exchange(last, number) != number)
      ladder.rungs.push_back({factor, std::move(change),
                              Duration{parameter.number()->field->type == FieldType::duration
                                           ? std::max<std::int64_t>(0, number - start)
                                           : 0}});
  }
  if (!ladder.rungs.empty()) ladders_.push_back(std::move(ladder));
}

void RemedySearch::vary(const causes::Analysis& analysis, const Story& story,
                        const std::vector<LayerId>& waited) {
  const Blueprint& blueprint = simulation_.blueprint();
  if (simulation_.judge().judgements()[expectation_].verdict != Verdict::failed) return;
  LastRefusal refusal;
  for (const ToldMark& mark : story.marks()) refusal.note({mark.layer, mark.index}, blueprint);
  refusal_ = refusal.name();
  std::vector<LayerId> on_paths = layers_on_paths(analysis, simulation_, story, expectation_);
  on_paths.insert(on_paths.begin(), waited.begin(), waited.end());
  std::set<LayerId> seen;
  for (const LayerId layer : with_other_layers(on_paths, analysis, blueprint)) {
    if (std::ranges::count(on_paths, layer) == 0)
      first_off_path_ = std::min(first_off_path_, ladders_.size());
    if (!seen.insert(layer).second) continue;
    for (const LayerParameter& parameter : parameters_of(blueprint, layer)) {
      const Tunable tunable = parameter.field().tunable;
      if (tunable == Tunable::never || (is_client(layer, blueprint) && tunable != Tunable::always)) continue;
      const auto moves_it = [&](const Ladder& ladder) {
        const auto& change = ladder.rungs.front().change;
        return change && change->setting == parameter.setting() &&
               std::ranges::count(change->layers, layer) != 0;
      };
      if (std::ranges::any_of(ladders_, moves_it)) continue;
      std::vector<ParameterChange> others = parameter.alternatives();
      // One of many strategies suits any single fault. `compare` tests them against all faults.
      if (others.size() > kMostAlternatives) others.clear();
      for (const ParameterChange& other : others) {
        const auto* const flag = std::get_if<bool>(&other.entry.second);
        // Other words may describe the application. Turning a feature off is the largest change.
        if (flag != nullptr || parameter.field().is_compared)
          ladders_.push_back({{{flag == nullptr || *flag ? kFactorOfWord : kFactorOfOff, other}}});
      }
      // A time of 0 may stand for the one that the layer waited.
      const bool is_time = std::ranges::count(waited, layer) != 0 && parameter.number() &&
                           parameter.number()->field->type == FieldType::duration;
      add_ladder(parameter, {.kind = Lever::Kind::raise}, false);
      if (auto on = is_time ? std::nullopt : turned_on(parameter))
        ladders_.push_back({{{kFactorOfWord, std::move(on)}}});
      add_ladder(parameter, {.kind = Lever::Kind::lower, .if_off = std::chrono::seconds{is_time ? 64 : 0}},
                 false);
    }
  }
}

double RemedySearch::share() const {
  return is_over() ? 1 : static_cast<double>(next_) / static_cast<double>(ladders_.size());
}

bool RemedySearch::describe_change(const Ladder& ladder) {
  const Blueprint& blueprint = simulation_.blueprint();
  const auto& [factor, change, delay] = ladder.rungs[ladder.rung];
  INVARIANT(attempt_.checks.empty(), "an attempt begins after the checks of the last one");
  attempt_.changes.clear();
  if (change) {
    attempt_.changes = permitted_changes(blueprint, *change);
    if (attempt_.changes.empty()) return false;
    attempt_.remedy = {change->setting, "", change->value};
    for (const LayerId layer : change->layers)
      attempt_.remedy.on +=
          (attempt_.remedy.on.empty() ? "" : ", ") +
          blueprint.scenario.groups[blueprint.wiring->layers[layer.index()].group.index()].name;
    for (const ParameterChange& one : attempt_.changes)
      for (std::string& set : sets_of(one, blueprint)) attempt_.remedy.sets.push_back(std::move(set));
    attempt_.remedy.says = say(kWithSetting, set_flags(attempt_.remedy));
    UserText values;
    for (const ParameterChange& one : attempt_.changes)
      values = joined(values, ", ", both(one.setting + " = " + one.value));
    const bool is_everywhere =
        sets_of(*change, blueprint) == std::vector{change->setting + "=" + change->value};
    attempt_.remedy.change =
        say(kWithSetting, with_remark(values, is_everywhere ? UserText{} : both(attempt_.remedy.on)));
    return true;
  }
  const Lever& lever = *ladder.lever;
  const NodeId node = lever.nodes.front();
  const auto names = [&](const NodeSet& nodes) {
    std::vector<std::string_view> all;
    all.reserve(nodes.size());
    for (const NodeId one : nodes) all.emplace_back(blueprint.node_name(one));
    return fmt::format("{}", fmt::join(all, ","));
  };
  std::string keys;
  if (lever.kind == Lever::Kind::speed) {
    attempt_.lever_step = {.verb = verbs::Slow{.factor = verbs::Slow{}.factor / factor}};
    attempt_.remedy = {"speed", blueprint.scenario.groups[blueprint.group_of[node.index()].index()].name,
                       fmt::to_string(factor)};
    attempt_.remedy.says = say(kWithSpeed, attempt_.remedy.on, factor);
    keys = fmt::format(R"("slow":{},"factor":{})", json_quoted(attempt_.remedy.on),
                       1 / static_cast<double>(factor));
  } else {
    const NodeId peer = lever.peers.front();
    const Bandwidth wider{
        blueprint.links->line(blueprint.links->number_of(node, peer)).link.bandwidth.bits_per_second *
        factor};
    if (wider.bits_per_second == 0) return false;
    attempt_.lever_step = {.verb = verbs::Degrade{.change = {.bandwidth = wider}}};
    attempt_.remedy = {"bandwidth", blueprint.node_name(node) + " -> " + blueprint.node_name(peer),
                       in_bits(wider)};
    attempt_.remedy.says = say(kWithBandwidth, attempt_.remedy.value, attempt_.remedy.on);
    keys = fmt::format(R"("degrade":{},"bandwidth":"{}")",
                       json_quoted(names(lever.nodes) + " -> " + names(lever.peers)), attempt_.remedy.value);
  }
  attempt_.remedy.change = attempt_.remedy.says;
  const std::string step = fmt::format(R"({{"at":"0s",{}}})", keys);
  attempt_.remedy.sets = {blueprint.scenario.timeline.empty() ? fmt::format("/timeline=[{}]", step)
                                                              : "/timeline/-=" + step};
  return true;
}

std::vector<RemedySearch::Check> RemedySearch::checks_of(const Ladder& ladder) const {
  const Blueprint& blueprint = simulation_.blueprint();
  // A longer time may only move the failure past the end of the run.
  const Duration longer = std::min(ladder.rungs[ladder.rung].delay, 2 * blueprint.scenario.length);
  std::vector<Check> checks;
  for (const std::int64_t share : first_ == kForever ? std::span<const std::int64_t>() : kShifts)
    checks.push_back({blueprint.seed, (first_ - kStart) / 1000 * share});
  // A failure may need a fault at the instant of a timer. A round shift keeps that instant for usual periods.
  Duration round = std::chrono::seconds{10};
  while (round > Duration{0} && 2 * round > first_ - kStart) round /= 10;
  if (first_ != kForever) checks.push_back({blueprint.seed, round});
  // Another seed moves a step that has a random time.
  for (std::size_t i = 0; i < checks.size() && has_random_times(blueprint.scenario); ++i)
    checks[i] = {blueprint.seed + i + 2};
  // Any change moves random events, so one of many changes may hold by chance.
  if (!ladder.lever || longer > Duration{0})
    checks.push_back({blueprint.seed + (ladder.lever ? 0 : 1), Duration{0}, longer});
  return checks;
}

bool RemedySearch::begin_run(const Ladder& ladder) {
  const Blueprint& blueprint = simulation_.blueprint();
  const bool is_check = !attempt_.checks.empty();
  const std::uint64_t left =
      ladder.lever || is_check ? events_left_ : std::min(events_left_, events_to_vary_);
  if (left <= simulation_.counters().events || (!is_check && !describe_change(ladder))) return false;
  const Check check = is_check ? attempt_.checks.back() : Check{blueprint.seed};
  Scenario scenario =
      check.shift == Duration{0} ? blueprint.scenario : shifted(blueprint, first_, check.shift);
  scenario.length += check.longer_by;
  if (is_check && awaits()) expect_at_end(scenario, expectation_);
  auto changed = with_changes(std::move(scenario), attempt_.changes, blueprint, check.seed);
  if (changed == nullptr) return false;
  playing_ = std::make_unique<RemedyRun>(std::move(changed), is_check ? kForever : first_);
  if (is_check && !ladder.lever) playing_->watch_refusals();
  if (!attempt_.changes.empty()) return true;
  const Lever& lever = *ladder.lever;
  playing_->simulation().act(attempt_.lever_step, lever.kind == Lever::Kind::speed
                                                      ? ResolvedStep{.nodes = lever.nodes}
                                                      : ResolvedStep{.pairs = {{lever.nodes, lever.peers}}});
  return true;
}

bool RemedySearch::awaits() const {
  return simulation_.blueprint().scenario.expectations[expectation_].mode ==
         ExpectationSpec::Mode::eventually;
}

bool RemedySearch::judge_check(Ladder& ladder) {
  INVARIANT(attempt_.remedy.holds && !ladder.result,
            "a change is checked after it has held, and before it is kept");
  const Simulation& run = playing_->simulation();
  const auto is_known = [&](const std::string& harm) {
    return std::ranges::count(attempt_.known_harms, harm) != 0;
  };
  const Judgement& judgement = run.judge().judgements()[expectation_];
  // The state was still there when its time began, and is lost later.
  const bool only_postpones = awaits() && judgement.took() == Duration{0} &&
                              run.judge().judgements().back().verdict == Verdict::failed;
  // A manager that no longer fails over avoids the fault's harm, and all its use.
  const bool gives_up =
      !playing_->last_refusal().name().empty() && playing_->last_refusal().name() != refusal_;
  if (judgement.verdict == Verdict::failed || only_postpones || gives_up ||
      !std::ranges::all_of(harms_of(run), is_known)) {
    attempt_.checks.clear();
    return ++ladder.rung < ladder.rungs.size();
  }
  attempt_.checks.pop_back();
  if (attempt_.checks.empty()) ladder.result = attempt_.remedy;
  return !attempt_.checks.empty();
}

bool RemedySearch::judge_run(Ladder& ladder) {
  const Simulation& run = playing_->simulation();
  const Judgement& judgement = run.judge().judgements()[expectation_];
  if (judgement.verdict == Verdict::not_reached) return false;
  attempt_.remedy.holds = judgement.verdict == Verdict::held;
  ladder.result.reset();
  if (attempt_.remedy.holds &&
      (stalls(simulation_, run, first_) || (!ladder.lever && avoids_the_test(simulation_, run))))
    return false;
  UserText reads;
  // The first moment at which an `always` fails says nothing about the size of the failure.
  if (judgement.witness && judgement.witness->event == kNoEvent && !judgement.witness->readings.empty())
    if (const Finding& first = judgement.witness->readings.front();
        first.value && first.value->type == ValueType::number) {
      attempt_.remedy.measured = first.value->number;
      reads = say(kRemedyReads, first.text,
                  UserText{words_of(*first.value, run.blueprint(), Language::english),
                           words_of(*first.value, run.blueprint(), Language::spanish)});
    }
  if (attempt_.remedy.holds && awaits() && judgement.took() == Duration{0}) {
    // A state that only stays, and helps no request, is the state in name only.
    const std::int64_t failed = ending_of(simulation_).requests.not_ok;
    if (failed > 0 && 10 * ending_of(run).requests.not_ok > 9 * failed) return false;
    reads = say(kHoldsAlready);
  }
  attempt_.remedy.says =
      say(attempt_.remedy.holds ? kRemedyHolds : kRemedyFails, attempt_.remedy.says, reads);
  if (attempt_.remedy.holds) {
    const RemedyPrice price = price_of_change(simulation_, run, stated_);
    attempt_.remedy.price = price.says;
    attempt_.remedy.does_harm = price.does_harm;
    attempt_.known_harms = harms_of(run);
    for (std::string& harm : harms_of(simulation_)) attempt_.known_harms.push_back(std::move(harm));
    attempt_.checks = checks_of(ladder);
  }
  if (attempt_.checks.empty()) ladder.result = attempt_.remedy;
  return !attempt_.checks.empty() || (!attempt_.remedy.holds && ++ladder.rung < ladder.rungs.size());
}

void RemedySearch::choose_remedies() {
  std::vector<const Ladder*> chosen;
  for (const Ladder& ladder : ladders_)
    if (ladder.result && (ladder.result->holds || ladder.lever)) chosen.push_back(&ladder);
  const auto rank = [&](const Ladder* one) {
    const Remedy& remedy = *one->result;
    return std::tuple(!remedy.holds, remedy.does_harm,
                      static_cast<std::size_t>(one - ladders_.data()) >= first_off_path_,
                      !remedy.price.empty(), remedy.holds ? one->rungs[one->rung].factor : 0);
  };
  std::stable_sort(chosen.begin(), chosen.end(),
                   [&](const Ladder* a, const Ladder* b) { return rank(a) < rank(b); });
  remedies_.clear();
  for (const Ladder* ladder : chosen) {
    const Remedy& remedy = *ladder->result;
    const auto is_alike = [&](const Remedy& other) {
      return other.setting == remedy.setting && other.on == remedy.on;
    };
    const bool is_outdone = remedy.does_harm && !remedies_.empty();
    if (remedies_.size() < kMostRemedies && !is_outdone && std::ranges::none_of(remedies_, is_alike))
      remedies_.push_back(remedy);
  }
}

bool RemedySearch::find_start(const std::function<bool()>& keep_going) {
  if (start_ || first_ == kForever || is_over()) return true;
  if (playing_ == nullptr) playing_ = std::make_unique<RemedyRun>(simulation_.shared_blueprint(), first_);
  while (!playing_->start() && playing_->simulation().state() == Simulation::State::running) {
    if (keep_going && !keep_going()) return false;
    playing_->play_briefly();
  }
  start_ = playing_->start().value_or(RemedyRun::Start{});
  playing_.reset();
  return true;
}

bool RemedySearch::play(const std::function<bool()>& keep_going) {
  if (!find_start(keep_going)) return false;
  while (!is_over()) {
    Ladder& ladder = ladders_[next_];
    bool goes_further = false;
    try {
      if (playing_ != nullptr || begin_run(ladder)) {
        const Simulation& run = playing_->simulation();
        // With another leader or fewer nodes, the faults would test something else.
        const auto starts_otherwise = [&] { return playing_->start() && playing_->start() != start_; };
        while (run.state() == Simulation::State::running && run.counters().events <= events_left_ &&
               !starts_otherwise()) {
          if (keep_going && !keep_going()) return false;
          playing_->play_briefly();
        }
        const std::uint64_t least = simulation_.blueprint().scenario.programs.empty() ? kLeastEvents
                                                                                      : kEventsOfPrograms,
                            spent = std::max(least, run.counters().events);
        events_left_ -= std::min(events_left_, spent);
        if (!ladder.lever && attempt_.checks.empty()) events_to_vary_ -= std::min(events_to_vary_, spent);
        if (starts_otherwise()) goes_further = ++ladder.rung < ladder.rungs.size();
        else if (run.state() == Simulation::State::finished)
          goes_further = attempt_.checks.empty() ? judge_run(ladder) : judge_check(ladder);
      }
    } catch (const std::exception&) {
      // A protocol that fails with the new value offers no remedy.
      goes_further = false;
    }
    playing_.reset();
    if (goes_further) continue;
    attempt_.checks.clear();
    ++next_;
  }
  choose_remedies();
  return true;
}

}  // namespace netsplit
