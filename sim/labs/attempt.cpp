#include "sim/labs/attempt.hpp"

#include <algorithm>
#include <map>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/search.hpp"
#include "sim/hunt/shrink.hpp"
#include "sim/hunt/storm.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/library.hpp"
#include "sim/words/words.hpp"

namespace netsplit::labs {
namespace {

/// By Phase.
constexpr Text kPhaseLines[] = {
    {"  {0} {1}: {2} of {3} {3:run|runs}", "  {0} {1}: {2} de {3} {3:ejecución|ejecuciones}"},
    {"✔ {0} {1}: {3} {3:run|runs}", "✔ {0} {1}: {3} {3:ejecución|ejecuciones}"},
    {"✘ {0} {1}: run {2} of {3} fails", "✘ {0} {1}: falla la ejecución {2} de {3}"},
    {"  Reducing that run: {2} of at most {4} tries",
     "  Reduciendo esa ejecución: {2} de un máximo de {4} intentos"}};
constexpr Text kScore{"Passed {0} of {1} {1:stage|stages}.", "Fases superadas: {0} de {1}."};
constexpr Text kBelowMissing{
    "Stage {} needs your program {} too. The task says how to add it.",
    "La fase {} necesita además su programa {}. El enunciado explica cómo añadirlo."};
constexpr Text kBelowMisfit{"Stage {} cannot run on your program {}: {}",
                            "La fase {} no puede ejecutarse sobre su programa {}: {}"};
constexpr Text kBelowWithoutService{
    "it provides no service to the program above. The task says how to declare one.",
    "no ofrece ningún servicio al programa de encima. El enunciado explica cómo declararlo."};
constexpr Text kRunsMissing{
    "the stage {} could not make all its runs. Check its random steps, and the free memory",
    "la fase {} no pudo hacer todas sus ejecuciones. Revise sus pasos aleatorios y la memoria libre"};
constexpr Text kStageRefused{
    "in the stage {}, the program, the check, the scenario and the stage's own steps do not fit together",
    "en la fase {} no encajan el programa, la comprobación, el escenario y los pasos propios de la fase"};
constexpr Text kLongStorm{
    "in the stage {}, the \"until\" of the storm exceeds the \"length\" of the scenario",
    "en la fase {}, el \"until\" de la tormenta supera el \"length\" del escenario"};

constexpr Text kEarlyStorm{
    "in the stage {}, the storm ends before the first command, so it tests nothing. Choose a later \"until\"",
    "en la fase {}, la tormenta termina antes de la primera orden, así que no prueba nada. Elija un \"until\" posterior"};
constexpr Text kOnlyRounds{
    "the stage {} expects progress, but its storm has only rounds, which judge only safety. Add \"series\" to its \"kinds\", or shorten its \"expect\"",
    "la fase {} espera progreso, pero su tormenta solo tiene rondas, que solo juzgan la seguridad. Añada \"series\" a su \"kinds\" o acorte su \"expect\""};

constexpr std::uint64_t kMostReductions = 300;

using Ending = hunt::Outcome::Kind;

bool is_failure(const hunt::Outcome& outcome) {
  return outcome.broken() || outcome.kind == Ending::check_failed || outcome.kind == Ending::too_long;
}

hunt::Trials trials_of(const Stage& part, const Registry& registry) {
  hunt::Trials trials(part.file, registry, {part.most_events});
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
  SimTime first_command = kForever;
  for (const Step& step : blueprint->scenario.timeline)
    if (effect_of(step.verb) == VerbEffect::gives_commands && step.moment.kind == Moment::Kind::at)
      first_command = std::min(first_command, blueprint->steps[step.id.index()].at);
  // Clients ask by themselves.
  const bool has_clients = std::ranges::any_of(
      blueprint->protocols, [](const auto& protocol) { return !protocol->history.empty(); });
  if (stage.storm && !has_clients && first_command != kForever && kStart + until <= first_command)
    throw BadInput(printable(lab.file), say(kEarlyStorm, shown(stage.name)));
  return {.file = stage.file,
          .tree = stage.tree,
          .name = stage.name,
          .bounds = {.latest = until, .settle = length}};
}

/// Makes the runs of a stage's own scenario, or of one of its cases.
class PartRun {
 public:
  /// `before` has the position of the stage, and the runs of its earlier parts.
  PartRun(const Lab& lab, const Stage& part, StageResult before, const Registry& registry,
          const AttemptOptions& options)
      : stage_(part),
        before_(before),
        options_(options),
        quarry_(quarry_of(lab, part, registry)),
        trials_(trials_of(part, registry)) {
    if (const auto& storm = stage_.storm)
      storm_.emplace(quarry_, trials_,
                     hunt::StormOptions{.scale = storm->scale,
                                        .kinds = storm->kinds,
                                        .repeats_commands = storm->repeats_commands,
                                        .rounds_until = storm->until});
    if (storm_ && storm_->unjudged() != 0)
      throw BadInput(printable(lab.file), say(kOnlyRounds, shown(part.name)));
  }

  /// The number of the first run that fails. Nothing if the part passes.
  std::optional<std::uint64_t> first_failure() const {
    const hunt::Search search =
        hunt::search([this](std::uint64_t number) { return std::optional(candidate(number)); }, trials_,
                     {1, stage_.runs, options_.jobs, [this](const hunt::Tally& tally) {
                        return tell(Progress::Phase::running, before_.runs + tally.runs);
                      }});
    if (search.found) return search.found;
    if (search.tally.held + search.tally.not_reached < stage_.runs)
      throw BadInput(printable(stage_.file), say(kRunsMissing, shown(stage_.name)));
    // An expectation that no run has tested earns nothing.
    const std::size_t expected = quarry_.tree.find("expect")->items().size();
    return search.tally.most_held < expected ? std::optional<std::uint64_t>(1) : std::nullopt;
  }

  /// The run to show for the result of first_failure().
  hunt::Candidate failing_run(std::uint64_t number) {
    return options_.reduces ? reduced(candidate(number)) : candidate(number);
  }

 private:
  bool tell(Progress::Phase phase, std::uint64_t runs) const {
    options_.tell({before_.stage, phase, runs});
    return true;
  }

  hunt::Candidate candidate(std::uint64_t number) const {
    // 24 bits are too few to find the hidden seed from a run's own.
    hunt::Candidate drawn{quarry_.tree,
                          combine(combine(options_.seed, hash_name(stage_.name)), number) >> 40U};
    if (storm_) storm_->add_to(drawn, number);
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
  StageResult before_;
  const AttemptOptions& options_;
  hunt::Quarry quarry_;
  hunt::Trials trials_;
  std::optional<hunt::Storm> storm_;
};

/// The commands that a run of the part starts.
std::vector<std::string> commands_of(const Stage& part, const AttemptOptions& options) {
  std::vector<std::string> commands{options.program};
  if (!part.below.empty()) commands.push_back(options.below);
  if (!part.check.empty()) commands.push_back(programs::command_for(part.check));
  return commands;
}

/// Starts the programs again, because only the first play of a run prints.
Feedback shown_run(const Stage& part, hunt::Candidate run, const AttemptOptions& options) {
  ProgramOutput output;
  const Registry registry =
      registry_with(programs::start_programs(commands_of(part, options), output.load_options()));
  Feedback feedback = feedback_on(trials_of(part, registry).blueprint(run), output, options.language);
  feedback.scenario = to_pretty_json(run.tree.add("seed", run.seed)) + "\n";
  feedback.commands = commands_of(part, options);
  for (const LoadedProgram& program : registry.programs())
    if (program.name == feedback.last_protocol) feedback.last_command = program.command;
  return feedback;
}

/// The running programs, by their commands.
using Registries = std::map<std::vector<std::string>, Registry>;

/// Throws BadInput if a program cannot start.
const Registry& started(const Stage& part, const AttemptOptions& options, Registries& registries) {
  const std::vector<std::string> commands = commands_of(part, options);
  if (!registries.contains(commands))
    registries.emplace(commands, registry_with(programs::start_programs(commands, {})));
  return registries.at(commands);
}

/// Throws BadInput if the programs do not fit the stage.
void prepare_stage(const Lab& lab, const Stage& stage, const AttemptOptions& options,
                   Registries& registries) {
  for (const Stage* const part : stage.parts()) quarry_of(lab, *part, started(*part, options, registries));
}

/// Says what the second program lacks for a stage that needs it. Empty if it fits. A student whose second
/// program is unfinished keeps the points of the earlier stages.
UserText obstacle_of(const Lab& lab, std::size_t position, const AttemptOptions& options,
                     Registries& registries) try {
  const Stage& stage = lab.stages[position];
  if (options.below.empty()) {
    const UserText missing = say(kBelowMissing, position + 1, stage.below);
    return options.below_error.empty() ? missing : joined(missing, " ", options.below_error);
  }
  for (const Stage* const part : stage.parts()) {
    const LoadedProgram& second = started(*part, options, registries).programs().at(1);
    if (second.name != stage.below) return say(kBelowMissing, position + 1, stage.below);
    if (!second.protocol || second.protocol->provides.empty())
      return say(kBelowMisfit, position + 1, stage.below, say(kBelowWithoutService));
  }
  return {};
} catch (const BadInput& error) {
  return say(kBelowMisfit, position + 1, lab.stages[position].below,
             error.problems().sorted().front().message);
}

/// Sets the status and the runs of `result`. Returns nothing if the stage passes.
std::optional<Feedback> run_stage(const Lab& lab, StageResult& result, const Registries& registries,
                                  const AttemptOptions& options) {
  for (const Stage* const part : lab.stages[result.stage].parts()) {
    PartRun runs(lab, *part, result, registries.at(commands_of(*part, options)), options);
    const auto failure = runs.first_failure();
    result.runs += failure.value_or(part->runs);
    if (!failure) continue;
    result.status = StageResult::Status::failed;
    options.tell({result.stage, Progress::Phase::failed, result.runs});
    return shown_run(*part, runs.failing_run(*failure), options);
  }
  result.status = StageResult::Status::passed;
  options.tell({result.stage, Progress::Phase::passed, result.runs});
  return {};
}

}  // namespace

UserText line_of(const Progress& progress, const Lab& lab) {
  const Stage& stage = lab.stages[progress.stage];
  return say(kPhaseLines[static_cast<std::size_t>(progress.phase)], progress.stage + 1, stage.title,
             progress.runs, stage.all_runs(), kMostReductions);
}

Attempt attempt(const Lab& lab, const AttemptOptions& options) {
  Attempt result;
  for (std::size_t position = 0; position < lab.stages.size(); ++position)
    if (options.only_stage.value_or(position) == position) result.stages.push_back({position});
  Registries registries;
  // A mistake in these stages is reported before the first run.
  for (const StageResult& one : result.stages)
    if (lab.stages[one.stage].below.empty()) prepare_stage(lab, lab.stages[one.stage], options, registries);
  for (StageResult& one : result.stages) {
    const Stage& stage = lab.stages[one.stage];
    if (result.has_passed() && !stage.below.empty()) {
      result.obstacle = obstacle_of(lab, one.stage, options, registries);
      if (result.obstacle.empty()) prepare_stage(lab, stage, options, registries);
    }
    if (result.has_passed()) result.feedback = run_stage(lab, one, registries, options);
    result.most_points += stage.points;
    if (result.has_passed()) result.points += stage.points;
  }
  result.score =
      say(kScore, std::ranges::count(result.stages, StageResult::Status::passed, &StageResult::status),
          result.stages.size());
  if (!result.obstacle.empty()) result.score = joined(result.score, " ", result.obstacle);
  return result;
}

}  // namespace netsplit::labs
