#include "sim/labs/attempt.hpp"

#include <algorithm>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/search.hpp"
#include "sim/hunt/shrink.hpp"
#include "sim/hunt/storm.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/library.hpp"

namespace netsplit::labs {
namespace {

/// By Phase.
constexpr Text kPhaseLines[] = {
    {"  {0} {1}: {2} of {3} {3:run|runs}", "  {0} {1}: {2} de {3} {3:ejecución|ejecuciones}"},
    {"✔ {0} {1}: {3} {3:run|runs}", "✔ {0} {1}: {3} {3:ejecución|ejecuciones}"},
    {"✘ {0} {1}: run {2} of {3} fails", "✘ {0} {1}: falla la ejecución {2} de {3}"},
    {"  Reducing that run: {2} {2:try|tries}", "  Reduciendo esa ejecución: {2} {2:intento|intentos}"}};
constexpr Text kScore{"Passed {0} of {1} {1:stage|stages}.", "Fases superadas: {0} de {1}."};
constexpr Text kRunsMissing{
    "the stage {} could not make all its runs. Check its random steps, and the free memory",
    "la fase {} no pudo hacer todas sus ejecuciones. Revise sus pasos aleatorios y la memoria libre"};
constexpr Text kStageRefused{
    "in the stage {}, the program, the check, the scenario and the stage's own steps do not fit together",
    "en la fase {} no encajan el programa, la comprobación, el escenario y los pasos propios de la fase"};
constexpr Text kLongStorm{
    "in the stage {}, the \"until\" of the storm exceeds the \"length\" of the scenario",
    "en la fase {}, el \"until\" de la tormenta supera el \"length\" del escenario"};

constexpr std::uint64_t kMostReductions = 300;

using Ending = hunt::Outcome::Kind;

bool is_failure(const hunt::Outcome& outcome) {
  return outcome.broken() || outcome.kind == Ending::check_failed || outcome.kind == Ending::too_long;
}

hunt::Trials trials_of(const Lab& lab, const Stage& stage, const Registry& registry) {
  hunt::Trials trials(stage.file, registry, {lab.most_events});
  trials.allow_idle_faults();
  trials.hunt_for(is_failure);
  return trials;
}

/// Throws BadInput if the program does not fit the stage.
hunt::Quarry quarry_of(const Lab& lab, const Stage& stage, const Registry& registry) {
  Problems problems;
  const auto blueprint = blueprint_of(stage.tree, stage.file, registry, {}, {}, problems);
  if (!blueprint) {
    problems.add({.file = printable(lab.file), .message = say(kStageRefused, shown(stage.name))});
    throw BadInput(std::move(problems));
  }
  for (const UserText& unused : programs::unused_programs(registry.programs()))
    throw BadInput("--program", unused);
  const Duration length = blueprint->scenario.length, until = stage.storm ? stage.storm->until : length;
  if (until > length) throw BadInput(printable(lab.file), say(kLongStorm, shown(stage.name)));
  return {.file = stage.file,
          .tree = stage.tree,
          .name = stage.name,
          .bounds = {.latest = until, .settle = length}};
}

class StageRun {
 public:
  StageRun(const Lab& lab, std::size_t position, hunt::Quarry quarry, const Registry& registry,
           const AttemptOptions& options)
      : stage_(lab.stages[position]),
        position_(position),
        options_(options),
        quarry_(std::move(quarry)),
        trials_(trials_of(lab, stage_, registry)) {
    if (stage_.storm) storm_.emplace(quarry_, trials_, hunt::StormOptions{.scale = stage_.storm->scale});
  }

  /// Nothing if the stage passes.
  std::optional<hunt::Candidate> failing_run() {
    const hunt::Search search = hunt::search(
        [this](std::uint64_t number) { return std::optional(candidate(number)); }, trials_,
        {1, stage_.runs, options_.jobs,
         [this](const hunt::Tally& tally) { return tell(Progress::Phase::running, tally.runs); }});
    if (search.found) {
      tell(Progress::Phase::failed, *search.found);
      return options_.reduces ? reduced(candidate(*search.found)) : candidate(*search.found);
    }
    if (search.tally.held + search.tally.not_reached < stage_.runs)
      throw BadInput(printable(stage_.file), say(kRunsMissing, shown(stage_.name)));
    // An expectation that no run has tested earns nothing.
    if (search.tally.held == 0) return tell(Progress::Phase::failed, 1), candidate(1);
    tell(Progress::Phase::passed, stage_.runs);
    return {};
  }

 private:
  bool tell(Progress::Phase phase, std::uint64_t runs) const {
    options_.tell({position_, phase, runs});
    return true;
  }

  hunt::Candidate candidate(std::uint64_t number) const {
    // 24 bits are too few to find the hidden seed from a run's own.
    hunt::Candidate drawn{quarry_.tree,
                          combine(combine(options_.seed, hash_name(stage_.name)), number) >> 40U};
    if (storm_) storm_->add_to(drawn);
    return drawn;
  }

  /// The smaller run breaks the same expectation, or ends with an error at the same time.
  hunt::Candidate reduced(hunt::Candidate found) {
    const hunt::Outcome first = trials_.run(found);
    // A run with too many events has no such time, and would be slow to reduce.
    if (!first.broken() || !first.decided) return found;
    if (first.failure.empty())
      found.tree.add("expect", Json::array({found.tree["expect"].items()[first.expectation]}));
    trials_.hunt_for([first](const hunt::Outcome& other) {
      return first.failure.empty() ? other.broken()
                                   : other.kind == Ending::check_failed && other.decided == first.decided;
    });
    return hunt::shrink(
               quarry_, std::move(found), trials_,
               {.most_trials = kMostReductions,
                .go_on = [this](std::uint64_t tries) { return tell(Progress::Phase::reducing, tries); },
                .keeps_setup = true})
        .candidate;
  }

  const Stage& stage_;
  std::size_t position_;
  const AttemptOptions& options_;
  hunt::Quarry quarry_;
  hunt::Trials trials_;
  std::optional<hunt::Storm> storm_;
};

/// Starts the programs again, because only the first play of a run prints.
Feedback shown_run(const Lab& lab, const Stage& stage, hunt::Candidate run, const AttemptOptions& options) {
  std::vector<UserText> prints;
  const Registry registry = registry_with(
      programs::start_programs(commands_of(lab, options.program),
                               {[&](programs::Remark, const UserText& text) { prints.push_back(text); }}));
  Feedback feedback = feedback_on(trials_of(lab, stage, registry).blueprint(run), prints, options.language);
  feedback.scenario = to_pretty_json(run.tree.add("seed", run.seed)) + "\n";
  return feedback;
}

}  // namespace

UserText line_of(const Progress& progress, const Lab& lab) {
  const Stage& stage = lab.stages[progress.stage];
  return say(kPhaseLines[static_cast<std::size_t>(progress.phase)], progress.stage + 1, stage.title,
             progress.runs, stage.runs);
}

std::vector<std::string> commands_of(const Lab& lab, const std::string& program) {
  if (lab.check.empty()) return {program};
  return {program, programs::command_for(lab.check)};
}

Attempt attempt(const Lab& lab, const AttemptOptions& options) {
  const Registry registry = registry_with(programs::start_programs(commands_of(lab, options.program), {}));
  // A mistake in any stage is reported before the first run.
  std::vector<hunt::Quarry> quarries;
  quarries.reserve(lab.stages.size());
  for (const Stage& stage : lab.stages) quarries.push_back(quarry_of(lab, stage, registry));
  Attempt result;
  std::size_t passed = 0;
  for (std::size_t position = 0; position < lab.stages.size(); ++position) {
    if (options.only_stage.value_or(position) != position) continue;
    const Stage& stage = lab.stages[position];
    result.most_points += stage.points;
    if (result.feedback) continue;
    if (const auto run =
            StageRun(lab, position, std::move(quarries[position]), registry, options).failing_run()) {
      result.feedback = shown_run(lab, stage, *run, options);
    } else {
      result.points += stage.points;
      ++passed;
    }
  }
  result.score = say(kScore, passed, options.only_stage ? 1 : lab.stages.size());
  return result;
}

}  // namespace netsplit::labs
