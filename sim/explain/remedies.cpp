#include "sim/explain/remedies.hpp"

#include <algorithm>
#include <array>
#include <exception>
#include <span>
#include <tuple>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/explain/remedy_price.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr std::size_t kMostRemedies = 3, kMostRejected = 2;
/// A run counts as at least so many events, and as far more if it starts programs.
constexpr std::uint64_t kLeastEvents = 20'000, kEventsOfPrograms = 500'000;
/// The shifts of the faults in the runs that confirm a remedy, in thousandths of the first fault's time. They
/// are no multiples of usual periods.
constexpr std::array<std::int64_t, 3> kShifts{43, -109, 227};
constexpr std::int64_t kLongerFaults = 300;
/// The runs of a short hunt have other seeds, and scale the faults by these percentages in turn.
constexpr std::array<std::int64_t, 4> kHuntScales{200, 400, 100, 50};
constexpr std::size_t kHuntRuns = 24;

constexpr Text kWithSetting{"With {}", "Con {}"};
constexpr Text kRemedyHolds{"{}, it holds", "{}, se cumple"};
constexpr Text kRemedyFails{"{}, it still fails", "{}, sigue sin cumplirse"};
constexpr Text kFullStop{"{}.", "{}."};
constexpr Text kHoldsAlready{"{}, it holds at once", "{}, se cumple de inmediato"};
constexpr Text kOnlyOutwaits{
    "{} is no remedy. It holds in this run, but fails with faults and gaps three times as long.",
    "{} no es un remedio. Funciona en esta ejecución, pero no con fallos e intervalos tres veces más largos."};
constexpr Text kHuntBreaks{
    "{} is no remedy. It holds in this run, but fails with other seeds, lengths and delays.",
    "{} no es un remedio. Funciona en esta ejecución, pero no con otras semillas, duraciones y retardos."};
constexpr Text kHoldsLonger{"It also holds with faults and gaps three times as long.",
                            "También se cumple con fallos e intervalos tres veces más largos."};
constexpr Text kLongerHarm{"With longer faults, there is further harm: {}.",
                           "Con fallos más largos hay más daño: {}."};

}  // namespace

RemedySearch::RemedySearch(const Simulation& simulation, ExpectationIndex expectation,
                           std::vector<RemedyLadder> ladders, std::uint64_t most_events, std::size_t stated)
    : simulation_(simulation),
      expectation_(expectation.value),
      stated_(stated),
      first_(first_disturbance(simulation)),
      ladders_(std::move(ladders)),
      results_(ladders_.size()),
      events_left_(most_events) {}

double RemedySearch::share() const {
  return is_over() ? 1 : static_cast<double>(next_) / static_cast<double>(ladders_.size());
}

bool RemedySearch::awaits() const {
  return simulation_.blueprint().scenario.expectations[expectation_].mode ==
         ExpectationSpec::Mode::eventually;
}

bool RemedySearch::is_about_safety() const {
  const ExpectationSpec& spec = simulation_.blueprint().scenario.expectations[expectation_];
  const auto& witness = simulation_.judge().judgements()[expectation_].witness;
  const auto is_amount = [](const Finding& read) {
    return read.value && read.value->type == ValueType::number;
  };
  return spec.is_invariant ||
         ((spec.mode == ExpectationSpec::Mode::always || spec.mode == ExpectationSpec::Mode::never) &&
          witness && std::ranges::none_of(witness->readings, is_amount));
}

bool RemedySearch::describe_change() {
  INVARIANT(attempt_.checks.empty(), "an attempt begins after the checks of the last one");
  const RemedyLadder::Rung& rung = ladder().rungs[rung_];
  const ParameterChange& change = rung.change;
  const auto changes = ladder().layer == kNoLayer
                           ? std::vector{change}
                           : permitted_changes(simulation_.blueprint(), ladder().layer, change);
  if (changes.empty()) return false;
  Remedy remedy{change.setting, change.groups, change.value};
  UserText values;
  for (const ParameterChange& one : changes) {
    remedy.sets.append_range(one.sets);
    values = joined(values, ", ", both(one.setting + " = " + one.value));
  }
  const bool is_everywhere = change.sets.front() == change.setting + "=" + change.value;
  remedy.says = say(kWithSetting, set_flags(remedy));
  remedy.change = say(kWithSetting, with_remark(values, is_everywhere ? UserText{} : both(remedy.on)));
  if (!rung.says.empty()) remedy.says = remedy.change = rung.says;
  attempt_ = {std::move(remedy)};
  return true;
}

std::vector<RemedySearch::Check> RemedySearch::checks_of_change() const {
  using Kind = Check::Kind;
  const Blueprint& blueprint = simulation_.blueprint();
  // A longer time may only move the failure past the end of the run.
  const Duration longer = std::min(ladder().rungs[rung_].delay, 2 * blueprint.scenario.length);
  std::vector<Check> checks;
  for (const std::int64_t share : first_ == kForever ? std::span<const std::int64_t>() : kShifts)
    checks.push_back({Kind::other_time, blueprint.seed, {.shift = (first_ - kStart) / 1000 * share}});
  // A failure may need a fault at the instant of a timer. A round shift keeps that instant for usual periods.
  Duration round = std::chrono::seconds{10};
  while (round > Duration{0} && 2 * round > first_ - kStart) round /= 10;
  if (first_ != kForever) checks.push_back({Kind::other_time, blueprint.seed, {.shift = round}});
  // Another seed moves a step that has a random time.
  for (std::size_t i = 0; i < checks.size() && has_random_times(blueprint.scenario); ++i)
    checks[i] = {Kind::other_time, blueprint.seed + i + 2};
  // Any change moves random events, so one of many changes may hold by chance.
  if (!is_lever() || longer > Duration{0})
    checks.push_back({Kind::other_time, blueprint.seed + (is_lever() ? 0 : 1), {.longer_by = longer}});
  if (first_ != kForever) checks.push_back({Kind::longer_faults, blueprint.seed, {.percent = kLongerFaults}});
  for (std::size_t i = 0; i < kHuntRuns && is_about_safety(); ++i)
    checks.push_back({Kind::hunt,
                      blueprint.seed + i + 1,
                      {.percent = kHuntScales.at(i % kHuntScales.size()), .scales_delays = true}});
  std::ranges::reverse(checks);
  return checks;
}

bool RemedySearch::begin_run() {
  const Blueprint& blueprint = simulation_.blueprint();
  const bool is_check = !attempt_.checks.empty();
  if (events_left_ <= simulation_.counters().events || (!is_check && !describe_change())) return false;
  const Check check = is_check ? attempt_.checks.back() : Check{.seed = blueprint.seed};
  std::optional<Scenario> scenario = scenario_with(blueprint, attempt_.remedy.sets);
  if (scenario && is_check) {
    retime(*scenario, blueprint, first_, check.times);
    if (awaits()) expect_at_end(*scenario, expectation_);
  }
  auto changed = changed_blueprint(std::move(scenario), blueprint, check.seed);
  if (changed != nullptr)
    playing_ = std::make_unique<RemedyRun>(std::move(changed), is_check ? kForever : first_);
  return playing_ != nullptr;
}

void RemedySearch::keep_result() {
  results_[next_] = {attempt_.remedy, ladder().source, ladder().rungs[rung_].factor};
}

bool RemedySearch::reject(Check::Kind kind) {
  attempt_.checks.clear();
  if (kind == Check::Kind::other_time) return ++rung_ < ladder().rungs.size();
  Remedy& remedy = attempt_.remedy;
  remedy.holds = remedy.does_harm = false;
  remedy.only_fits_this_run = true;
  remedy.price = {};
  remedy.says = say(kind == Check::Kind::hunt ? kHuntBreaks : kOnlyOutwaits, set_flags(remedy));
  keep_result();
  return !ladder().may_outwait && ++rung_ < ladder().rungs.size();
}

bool RemedySearch::judge_check() {
  INVARIANT(attempt_.remedy.holds, "a change is checked after it has held");
  const Simulation& run = playing_->simulation();
  const Check::Kind kind = attempt_.checks.back().kind;
  const Judgement& judgement = run.judge().judgements()[expectation_];
  // The state was still there when its time began, and is lost later.
  const bool only_postpones = awaits() && judgement.took() == Duration{0} &&
                              run.judge().judgements().back().verdict == Verdict::failed;
  if (judgement.verdict == Verdict::failed || only_postpones) return reject(kind);
  const UserText harm = harms_beyond(run, attempt_.known_harms);
  if (kind == Check::Kind::other_time && !harm.empty()) return reject(kind);
  if (kind == Check::Kind::longer_faults) {
    if (judgement.verdict == Verdict::not_reached) return reject(Check::Kind::other_time);
    const auto is_fault = [](const Step& step) { return effect_of(step.verb) != VerbEffect::gives_commands; };
    if (std::ranges::any_of(simulation_.blueprint().scenario.timeline, is_fault))
      attempt_.remedy.tested = say(kHoldsLonger);
    if (!harm.empty()) attempt_.remedy.price = joined(attempt_.remedy.price, " ", say(kLongerHarm, harm));
  }
  attempt_.checks.pop_back();
  if (attempt_.checks.empty()) keep_result();
  return !attempt_.checks.empty();
}

bool RemedySearch::judge_run() {
  const Simulation& run = playing_->simulation();
  const Judgement& judgement = run.judge().judgements()[expectation_];
  if (judgement.verdict == Verdict::not_reached) return false;
  Remedy& remedy = attempt_.remedy;
  remedy.holds = judgement.verdict == Verdict::held;
  if (remedy.holds &&
      (stalls(simulation_, run, first_) || (!is_lever() && avoids_the_test(simulation_, run))))
    return false;
  const UserText figure = figure_text(judgement, run.blueprint());
  if (!figure.empty()) remedy.measured = judgement.witness->readings.front().value->number;
  const bool holds_at_once = remedy.holds && awaits() && judgement.took() == Duration{0};
  // A state that only stays, and helps no request, is the state in name only.
  if (const std::int64_t failed = ending_of(simulation_).requests.not_ok;
      holds_at_once && failed > 0 && 10 * ending_of(run).requests.not_ok > 9 * failed)
    return false;
  remedy.says =
      say(kFullStop,
          holds_at_once ? say(kHoldsAlready, remedy.says)
                        : joined(say(remedy.holds ? kRemedyHolds : kRemedyFails, remedy.says), ": ", figure));
  if (remedy.holds) {
    const RemedyPrice price = price_of_change(simulation_, run, stated_);
    remedy.price = price.says;
    remedy.does_harm = price.does_harm;
    attempt_.known_harms = harms_of(run);
    for (std::string& harm : harms_of(simulation_)) attempt_.known_harms.push_back(std::move(harm));
    attempt_.checks = checks_of_change();
  }
  if (attempt_.checks.empty() && (remedy.holds || is_lever())) keep_result();
  return !attempt_.checks.empty() || (!remedy.holds && ++rung_ < ladder().rungs.size());
}

void RemedySearch::choose_remedies() {
  std::vector<Result> all;
  for (const std::optional<Result>& result : results_)
    if (result) all.push_back(*result);
  std::ranges::stable_sort(all, {}, [](const Result& one) {
    const Remedy& remedy = one.remedy;
    return std::tuple(!remedy.holds, !remedy.only_fits_this_run, remedy.does_harm, one.source,
                      !remedy.price.empty(), remedy.holds ? one.factor : 0);
  });
  remedies_.clear();
  std::size_t rejected = 0;
  for (const Result& result : all) {
    const Remedy& remedy = result.remedy;
    const auto is_alike = [&](const Remedy& other) {
      return other.setting == remedy.setting && other.on == remedy.on;
    };
    if ((remedy.does_harm && !remedies_.empty()) || std::ranges::any_of(remedies_, is_alike)) continue;
    if (remedy.only_fits_this_run ? ++rejected <= kMostRejected : remedies_.size() < kMostRemedies)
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
  const std::uint64_t least =
      simulation_.blueprint().scenario.programs.empty() ? kLeastEvents : kEventsOfPrograms;
  while (!is_over()) {
    bool goes_further = false;
    try {
      if (playing_ != nullptr || begin_run()) {
        const Simulation& run = playing_->simulation();
        // With another leader or fewer nodes, the faults would test something else.
        const auto starts_otherwise = [&] { return playing_->start() && playing_->start() != start_; };
        while (run.state() == Simulation::State::running && run.counters().events <= events_left_ &&
               !starts_otherwise()) {
          if (keep_going && !keep_going()) return false;
          playing_->play_briefly();
        }
        events_left_ -= std::min(events_left_, std::max(least, run.counters().events));
        if (starts_otherwise()) goes_further = ++rung_ < ladder().rungs.size();
        else if (run.state() == Simulation::State::finished)
          goes_further = attempt_.checks.empty() ? judge_run() : judge_check();
      }
    } catch (const std::exception&) {
      // A protocol that fails with the new value offers no remedy.
      goes_further = false;
    }
    playing_.reset();
    if (goes_further) continue;
    attempt_.checks.clear();
    rung_ = 0;
    ++next_;
  }
  choose_remedies();
  return true;
}

}  // namespace netsplit
