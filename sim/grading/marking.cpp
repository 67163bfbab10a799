#include "sim/grading/marking.hpp"

#include <algorithm>
#include <set>

#include "sim/base/say.hpp"
#include "sim/course/handout.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/quiz.hpp"
#include "sim/grading/assign.hpp"
#include "sim/grading/packed_marks.hpp"
#include "sim/grading/predictions.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kItemPredictions{"predictions", "predicciones"}, kItemPuzzle{"exercise", "ejercicio"},
    kItemProgram{"program", "programa"};
constexpr Text kItemsOfMystery[] = {
    {"which node?", "¿qué nodo?"}, {"which fault?", "¿qué fallo?"}, {"since when?", "¿desde cuándo?"}};
constexpr Text kPredicted{"{0} of {1} answered before the result",
                          "respondió {0} de {1} antes de ver el resultado"};
constexpr Text kUnanswered{"no answer", "sin respuesta"};
constexpr Text kFieldUnanswered{"no answer for «{}»", "falta la respuesta a «{}»"};
constexpr Text kUnreadAnswer{"{} is not a possible answer", "{} no es una respuesta posible"};
constexpr Text kReadAs{"{0} is not an option; the saved choice \"{1}\" counts",
                       "{0} no es ninguna opción; cuenta la elección guardada, \"{1}\""};
constexpr Text kSaidAndTrue{"answer: {0}; right answer: {1}", "respuesta: {0}; respuesta correcta: {1}"};
constexpr Text kGoalMissed{"This does not solve the exercise.", "Esto no resuelve el ejercicio."};
constexpr Text kInLesson{"lesson {0}: {1}", "lección {0}: {1}"};
constexpr Text kNoExercises{"no file has answers to this student's exercises",
                            "ningún archivo tiene respuestas a sus ejercicios"};
constexpr Text kNoFile{"handed in nothing", "no ha entregado nada"};
constexpr Text kUnreadAnswers{"the file with the answers cannot be read",
                              "no se puede leer el archivo con las respuestas"};
constexpr Text kExerciseChanged{
    "the exercise or netsplit has changed since the assignment was made. Answers that fail now are not marked. Mark them by hand, or grade with the former version",
    "el ejercicio o netsplit ha cambiado desde que se creó la tarea. Las respuestas que ahora fallan quedan sin calificar. Califíquelas a mano, o use la versión anterior"};
constexpr Text kMayHaveBeenRight{"not marked, because the exercise or netsplit has changed. Today: {}",
                                 "sin calificar, porque el ejercicio o netsplit ha cambiado. Hoy: {}"};

using SheetField = course::Handout::Field;

course::GivenAnswer answer_in(const course::Answers& answers, const SheetField& field) {
  auto found = std::ranges::find(answers, field.id, &course::GivenAnswer::question_id);
  // A program may have changed the encoding of an accent.
  if (found == answers.end())
    found = std::ranges::find(answers, course::plain_name(field.id), [](const course::GivenAnswer& one) {
      return course::plain_name(one.question_id);
    });
  return found == answers.end() ? course::GivenAnswer{} : *found;
}

Mark without_value(const course::GivenAnswer& answer) {
  if (answer.answer.empty()) return {0, say(kUnanswered), Mark::State::unanswered};
  const UserText reason = say(kUnreadAnswer, shown(answer.answer.en));
  return {.reason = reason, .remark = reason};
}

struct ReadOption {
  std::optional<std::size_t> option;
  UserText remark;
};

/// The words count. If a spreadsheet has rewritten them, as a date for example, the saved number of the
/// option counts.
ReadOption option_in(const SheetField& field, const course::GivenAnswer& answer) {
  if (const auto option = course::option_by_words(field, answer)) return {option, {}};
  for (std::size_t i = 0; i < field.options.size() && !answer.answer.empty(); ++i)
    if (answer.option_id == course::option_answer(field, i).option_id)
      return {i, say(kReadAs, shown(answer.answer.en), field.options[i])};
  return {};
}

Mark mark_puzzle(const course::Lesson& lesson, course::Exercise exercise, std::size_t least,
                 const course::Answers& answers) {
  using Result = course::Attempt::Result;
  course::Choice choice;
  Mark mark;
  for (const SheetField& field : course::task_of(lesson, exercise, {}).fields) {
    const course::GivenAnswer answer = answer_in(answers, field);
    if (answer.answer.empty()) return {0, say(kFieldUnanswered, field.title), Mark::State::unanswered};
    const ReadOption read = option_in(field, answer);
    if (!read.option) return without_value(answer);
    choice.push_back(*read.option);
    mark.remark = joined(mark.remark, "; ", read.remark);
  }
  // `assign` has already run the smaller values.
  if (auto& smallest = std::get<course::Puzzle>(exercise.kind).smallest;
      smallest && choice[*smallest] <= least)
    smallest.reset();
  course::PuzzleJudge judge(exercise);
  const course::Attempt attempt = judge.judge(choice);
  mark.share = attempt.result == Result::solved ? 1 : attempt.result == Result::not_smallest ? 1.0 / 3 : 0;
  mark.reason = joined(judge.words_of(choice), ". ",
                       attempt.result == Result::missed ? say(kGoalMissed) : attempt.verdict);
  for (const course::Attempt::Check& check : attempt.checks)
    mark.reason = joined(mark.reason, fmt::format(" {} ", check.sign()), check.says);
  course::Run run = judge.report_of(choice);
  run.scenario = scenario_word(run.path);
  mark.run = course::run_words(run);
  return mark;
}

std::vector<Mark> mark_mystery(const course::Lesson& lesson, const course::Exercise& exercise,
                               const course::Answers& answers) {
  const course::Case mystery = course::case_of(exercise);
  const std::vector<SheetField> fields = course::task_of(lesson, exercise, mystery).fields;
  const std::array given{answer_in(answers, fields[0]), answer_in(answers, fields[1]),
                         answer_in(answers, fields[2])};
  const ReadOption node = option_in(fields[0], given[0]), kind = option_in(fields[1], given[1]);
  const auto time = course::time_in(given[2].answer.en, mystery.length);
  const auto findings =
      course::judge(mystery, {node.option.value_or(0), kind.option.value_or(0), time.value_or(Duration{0})});
  const auto part = [&](std::size_t i, bool is_read, const UserText& remark) -> Mark {
    if (!is_read) return without_value(given.at(i));
    return {.share = findings.at(i).is_right ? 1.0 : 0.0,
            .reason = say(kSaidAndTrue, findings.at(i).said, findings.at(i).truth),
            .remark = remark};
  };
  return {part(0, node.option.has_value(), node.remark), part(1, kind.option.has_value(), kind.remark),
          part(2, time.has_value(), {})};
}

course::GivenAnswer program_in(const course::Answers& answers, const course::Lesson& lesson) {
  return answer_in(answers, course::task_of(lesson, lesson.exercise.value(), {}).fields.front());
}

std::vector<Mark> mark_exercise(const course::Lesson& lesson, const Key::Version& version, bool has_stages,
                                const course::Answers& answers, const ProgramRules& rules) {
  course::Exercise exercise = lesson.exercise.value();
  exercise.run.overrides.sets = version.sets;
  exercise.run.overrides.seed = version.seed;
  if (std::holds_alternative<course::Puzzle>(exercise.kind))
    return {mark_puzzle(lesson, exercise, version.least, answers)};
  if (std::holds_alternative<course::Mystery>(exercise.kind)) return mark_mystery(lesson, exercise, answers);
  if (!has_stages) std::get<course::Programming>(exercise.kind).lab_file.clear();
  const course::GivenAnswer program = program_in(answers, lesson);
  return {program.answer.empty() ? without_value(program) : mark_program(exercise, program, rules)};
}

/// The student worked with other runs, so today's runs can only confirm an answer.
Mark in_changed_exercise(Mark mark) {
  if (mark.state != Mark::State::marked || mark.share >= 1) return mark;
  mark.share = 0;
  mark.state = Mark::State::unmarked;
  mark.reason = say(kMayHaveBeenRight, mark.reason);
  return mark;
}

Mark mark_predictions(const Key::Lesson& lesson, const Submission& submission,
                      const PredictionCounter& counter) {
  const std::size_t all = lesson.questions.size(), answered = counter.answered(lesson, submission);
  return {static_cast<double>(answered) / static_cast<double>(all), say(kPredicted, answered, all),
          answered == 0 ? Mark::State::unanswered : Mark::State::marked};
}

std::vector<Marks::Item> exercise_items(const course::Lesson& lesson) {
  const course::Exercise& exercise = lesson.exercise.value();
  const auto points = static_cast<double>(exercise.points);
  if (!std::holds_alternative<course::Mystery>(exercise.kind))
    return {{lesson.number,
             say(std::holds_alternative<course::Puzzle>(exercise.kind) ? kItemPuzzle : kItemProgram),
             points}};
  std::vector<Marks::Item> items;
  for (const Text& title : kItemsOfMystery)
    items.push_back({lesson.number, say(title), points / std::size(kItemsOfMystery)});
  return items;
}

void check_interpreters(const Key& key, const course::Course& course, const Submissions& submissions,
                        const ProgramRules& rules) {
  std::set<std::string> extensions;
  for (const Key::Lesson& assigned : key.lessons)
    if (const course::Lesson& lesson = lesson_of(assigned, course);
        lesson.exercise && std::holds_alternative<course::Programming>(lesson.exercise->kind))
      for (const Submission& submission : submissions.of_students)
        extensions.insert(program_in(submission.exercises, lesson).option_id);
  for (const std::string& extension : extensions) check_interpreter(extension, rules);
}

void add_item(Marks& marks, const Marks::Item& item, const Submissions& submissions,
              const std::function<Mark(std::size_t)>& mark_of) {
  marks.items.push_back(item);
  for (std::size_t i = 0; i < marks.students.size(); ++i) {
    Marks::Student& student = marks.students[i];
    const bool is_unread = submissions.of_students[student.number - 1].has_unread_file;
    const Mark& mark = student.marks.emplace_back(
        is_unread ? Mark{0, say(kUnreadAnswers), Mark::State::unmarked} : mark_of(i));
    student.points += mark.share * item.points;
    if (!mark.remark.empty()) student.remarks.push_back(say(kInLesson, item.lesson, mark.remark));
  }
}

}  // namespace

bool Marks::Student::has_total() const {
  return !std::ranges::contains(marks, Mark::State::unmarked, &Mark::state);
}

bool Marks::Student::has_grade() const {
  return has_total() && std::ranges::contains(marks, Mark::State::marked, &Mark::state);
}

double Marks::most_points() const {
  double sum = 0;
  for (const Item& item : items) sum += item.points;
  return sum;
}

Marks mark_class(const Key& key, const course::Course& course, const Submissions& submissions,
                 const ProgramRules& rules, const Crew& crew, std::optional<std::size_t> only) {
  check_interpreters(key, course, submissions, rules);
  Marks marks{.name = key.name, .remarks = submissions.strays};
  const bool has_exercises =
      std::ranges::any_of(key.lessons, [](const Key::Lesson& lesson) { return !lesson.digest.empty(); });
  const std::size_t first = only.value_or(0), count = only ? 1 : key.students.size(),
                    lessons = key.lessons.size();
  for (std::size_t i = first; i < first + count; ++i) {
    const Submission& own = submissions.of_students[i];
    marks.students.push_back({.number = i + 1, .person = key.students[i].person, .remarks = own.remarks});
    if (own.file.empty() && own.remarks.empty() && (has_exercises || own.predictions.empty()))
      marks.students.back().remarks.push_back(say(own.predictions.empty() ? kNoFile : kNoExercises));
  }
  std::vector<bool> has_changed(lessons);
  std::transform(key.lessons.begin(), key.lessons.end(), has_changed.begin(), [&](const Key::Lesson& lesson) {
    return !lesson.digest.empty() && lesson.digest != digest_of(lesson_of(lesson, course));
  });
  const std::vector<Json> results = crew.map(count * lessons, [&](std::size_t task) {
    const std::size_t student = first + task / lessons, lesson = task % lessons;
    if (key.lessons[lesson].digest.empty()) return Json::array();
    const course::Lesson& today = lesson_of(key.lessons[lesson], course);
    Key::Version version =
        key.students[submissions.of_students[student].other_sheet.value_or(student)].versions[lesson];
    if (has_changed[lesson]) version.least = 0;
    return packed_marks(mark_exercise(today, version, key.lessons[lesson].has_stages,
                                      submissions.of_students[student].exercises, rules));
  });
  const PredictionCounter counter(key, course);
  for (std::size_t position = 0; position < lessons; ++position) {
    const Key::Lesson& assigned = key.lessons[position];
    const course::Lesson& lesson = lesson_of(assigned, course);
    if (!assigned.questions.empty()) {
      // After the teacher has corrected a question, students may have either version.
      const Key::Lesson today = grading::assigned(lesson);
      add_item(marks, {lesson.number, say(kItemPredictions), 1, false}, submissions, [&](std::size_t i) {
        const Submission& own = submissions.of_students[first + i];
        return std::ranges::max(mark_predictions(assigned, own, counter),
                                mark_predictions(today.questions.empty() ? assigned : today, own, counter),
                                {}, &Mark::share);
      });
    }
    if (assigned.digest.empty()) continue;
    if (std::holds_alternative<course::Programming>(lesson.exercise.value().kind))
      marks.skips_programs = rules.mode == ProgramRules::Mode::skip;
    if (has_changed[position]) marks.remarks.push_back(say(kInLesson, lesson.number, say(kExerciseChanged)));
    const std::vector<Marks::Item> items = exercise_items(lesson);
    for (std::size_t part = 0; part < items.size(); ++part)
      add_item(marks, items[part], submissions, [&](std::size_t i) {
        Mark mark = unpacked_mark(results[i * lessons + position], part);
        return has_changed[position] ? in_changed_exercise(std::move(mark)) : mark;
      });
  }
  return marks;
}

}  // namespace netsplit::grading
