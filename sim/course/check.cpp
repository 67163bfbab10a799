#include "sim/course/check.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/course/mystery.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/quiz.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"

namespace netsplit::course {
namespace {

constexpr Text kNoSolution{"no combination of the settings solves the exercise",
                           "ninguna combinación de los ajustes resuelve el ejercicio"};
constexpr Text kNoSolutionHint{"add values, or change \"expect\"", "añada valores o cambie \"expect\""};
constexpr Text kNoSuchCause{"\"without\" names {}, which is no step of the timeline",
                            "\"without\" nombra {}, que no es un paso de la línea de tiempo"};
constexpr Text kNotTheCause{"the question «{}» has the same answer without its cause",
                            "la pregunta «{}» tiene la misma respuesta sin su causa"};
constexpr Text kNotTheCauseHint{"ask about something that the cause changes",
                                "pregunte por algo que la causa cambie"};
constexpr Text kUnreadableValue{"a value of this run cannot be measured",
                                "no se puede medir un valor de esta ejecución"};
constexpr Text kNoValueInRun{"{} has no value in this run", "{} no tiene valor en esta ejecución"};
constexpr Text kOtherValue{"{0} is {1}, not {2}", "{0} vale {1}, no {2}"};
constexpr Text kOtherValueHint{
    "check that the text about it is still right, and correct \"is\"",
    "compruebe que el texto que lo acompaña sigue siendo correcto y corrija \"is\""};

/// Figures have three digits.
constexpr double kFigureTolerance = 0.01;

using Measurement = Claim::Measurement;

void check_questions(const Run& run, Problems& problems) {
  for (Problem& problem : unanswerable(quiz_of(prepare(run)), run)) problems.add(std::move(problem));
}

void check_cause(const LessonRun& part, const LessonRun::Control& control) {
  auto blueprint = prepare(control.run);
  if (!control.step.empty()) {
    const std::vector<Step>& steps = blueprint->scenario.timeline;
    const auto step = std::ranges::find(steps, control.step, &Step::name);
    if (step == steps.end()) refuse(part.run, say(kNoSuchCause, shown(control.step)));
    Run calm = control.run;
    calm.overrides.sets.push_back(fmt::format("/timeline/{}/chance=0%", step->id.index()));
    blueprint = prepare(calm);
  }
  const Quiz with_cause = quiz_of(prepare(part.run)), without_cause = quiz_of(blueprint);
  if (with_cause.items.empty() || without_cause.items.empty()) return;
  const Question& question = *with_cause.items.front().bookmark.question;
  const Answer &truth = with_cause.items.front().answer, &other = without_cause.items.front().answer;
  const bool is_same = truth.value && other.value ? is_near(other.value->number, *truth.value,
                                                            std::get<Question::Number>(question.answer))
                                                  : truth.right.en == other.right.en;
  if (is_same) refuse(part.run, say(kNotTheCause, question.text), say(kNotTheCauseHint));
}

void check_exercise(const Exercise& exercise) {
  if (exercise.run.path.empty()) prepare(exercise.run);
  // Its scenario cannot run without a program.
  if (std::holds_alternative<Programming>(exercise.kind)) return;
  for (std::size_t setting = 0; setting < exercise.varied.size(); ++setting)
    for (Choice options(exercise.varied.size());
         ++options[setting] < exercise.varied[setting].options.size();)
      prepare(version_of(exercise, options).run);
  if (std::holds_alternative<Mystery>(exercise.kind)) case_of(exercise);
  else if (PuzzleJudge(exercise).solutions().empty())
    refuse(exercise.run, say(kNoSolution), say(kNoSolutionHint));
}

ExpectationSpec spec_of(const Measurement& value, Duration length) {
  using Mode = ExpectationSpec::Mode;
  ExpectationSpec spec;
  spec.at = value.at.value_or(length);
  spec.mode = value.is_wait ? Mode::eventually : spec.at == length ? Mode::finally : Mode::at;
  // The comparison is true of any value, and the judge notes what it read.
  spec.claim = value.is_wait ? value.text : value.text + " <= " + value.text;
  if (!value.after.empty()) spec.after = value.after;
  spec.whatever_faults_did = true;
  return spec;
}

std::optional<Quantity> measured(const Measurement& value, const Judgement& judgement) {
  if (value.is_wait) {
    const auto took = judgement.took();
    return judgement.verdict == Verdict::held && took ? std::optional(to_quantity(*took)) : std::nullopt;
  }
  if (!judgement.witness || judgement.witness->readings.empty()) return {};
  const auto& read = judgement.witness->readings[0].value;
  return read ? std::optional(Quantity{read->unit, read->number}) : std::nullopt;
}

bool agrees(Quantity stated, Quantity found) {
  if (stated.unit != found.unit) return false;
  const double off = std::abs(static_cast<double>(stated.value) - static_cast<double>(found.value));
  return off <=
         (found.unit == Unit::none ? 0 : kFigureTolerance * std::abs(static_cast<double>(found.value)));
}

/// Requires values of one run.
std::vector<std::optional<Quantity>> measure_all(const std::vector<const Measurement*>& values) {
  const Run& run = values.front()->run;
  const auto blueprint = prepare(run);
  Scenario scenario = blueprint->scenario;
  scenario.expectations.clear();
  for (const Measurement* value : values) scenario.expectations.push_back(spec_of(*value, scenario.length));
  Simulation simulation(remake(*blueprint, std::move(scenario), problem_of(run, say(kUnreadableValue))));
  play(simulation);
  std::vector<std::optional<Quantity>> all(values.size());
  for (std::size_t i = 0; i < values.size(); ++i)
    all[i] = measured(*values[i], simulation.judge().judgements()[i]);
  return all;
}

void check_values(const std::vector<const Measurement*>& values, Problems& problems) {
  const auto all = measure_all(values);
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Measurement& value = *values[i];
    const std::optional<Quantity>& found = all[i];
    if (!found) problems.add(problem_of(value.run, say(kNoValueInRun, shown(value.text))));
    else if (!agrees(value.value, *found))
      problems.add(problem_of(
          value.run, say(kOtherValue, shown(value.text), quantity_words(*found), quantity_words(value.value)),
          say(kOtherValueHint)));
  }
}

/// A scenario with settings silently drops the tables that it lacks, because a setting may have changed its
/// stacks. The stops of a lesson are written for their run, so this throws BadInput for such a table or
/// column.
void check_stop_tables(const Run& run) {
  constexpr Text kBadTable{"a stop names a table that this run cannot show",
                           "una parada nombra una tabla que esta ejecución no puede mostrar"};
  if (run.shows_stops) return;
  Problems found;
  const auto file = read_json_file(run.path, found);
  const auto effective = file ? apply(*file, run.path, run.overrides, found) : std::nullopt;
  if (!effective) return;
  // Without settings, the reader checks the tables.
  read_scenario(effective->tree, run.path, registry_with(run.programs), {}, found);
  for (const Problem& problem : found.sorted())
    if (problem.pointer.starts_with("/bookmarks/") && problem.pointer.contains("/tables/"))
      refuse(run, joined(say(kBadTable), ": ", problem.message), problem.hint);
}

}  // namespace

Quantity measure_again(const Claim::Measurement& value) {
  const auto found = measure_all({&value}).front();
  if (!found) refuse(value.run, say(kNoValueInRun, shown(value.text)));
  return *found;
}

Problems check_course(const Course& course, const std::function<void(std::size_t, std::size_t)>& report) {
  Problems problems;
  std::vector<std::function<void()>> parts;
  for (const Lesson& lesson : course.lessons) {
    for (const LessonRun& part : lesson.runs)
      parts.emplace_back([&] {
        check_questions(part.run, problems);
        check_stop_tables(part.run);
        if (part.control) check_cause(part, *part.control);
      });
    // A missing scenario is reported once.
    const auto is_new = [&](const Run& run) {
      return !run.path.empty() || run.scenario != lesson.run.scenario;
    };
    for (const Try& further : lesson.tries)
      if (is_new(further.run)) parts.emplace_back([&] { check_questions(further.run, problems); });
    if (lesson.exercise && is_new(lesson.exercise->run))
      parts.emplace_back([&] { check_exercise(*lesson.exercise); });
  }
  std::map<std::string, std::vector<const Measurement*>> by_run;
  for (const Claim& claim : course.claims) {
    if (claim.run && claim.measurements.empty()) parts.emplace_back([&] { prepare(*claim.run); });
    for (const Measurement& value : claim.measurements) by_run[run_words(value.run)].push_back(&value);
  }
  for (const Lesson& lesson : course.lessons)
    for (const auto* picture : {&lesson.picture, &lesson.summary})
      if (picture->has_value()) {
        for (const Measurement& value : (*picture)->measurements)
          by_run[run_words(value.run)].push_back(&value);
        for (const Picture::Image* image : {&(*picture)->english, &(*picture)->spanish})
          if (image->defect) problems.add(*image->defect);
      }
  for (const Lesson& lesson : course.lessons)
    for (const LessonRun& part : lesson.runs)
      for (const Measurement& value : part.measurements) by_run[run_words(value.run)].push_back(&value);
  for (const auto& of_run : by_run) parts.emplace_back([&] { check_values(of_run.second, problems); });
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (report) report(i, parts.size());
    try {
      parts[i]();
    } catch (const BadInput& error) {
      problems.add(error.problems());
    }
  }
  return problems;
}

}  // namespace netsplit::course
