// course --check and --statement: measures what a course says.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/course/check.hpp"
#include "sim/course/documents.hpp"
#include "sim/course/words.hpp"
#include "sim/labs/lab.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCourseChecked{
    "ok: {0} {0:lesson|lessons}, {1} {1:exercise|exercises} and {2} {2:figure|figures}",
    "correcto: {0} {0:lección|lecciones}, {1} {1:ejercicio|ejercicios} y {2} {2:resultado medido|resultados medidos}"};
constexpr Text kStatementUnknown{"there is no statement {}", "no existe la afirmación {}"};
constexpr Text kStatementUnknownHint{"--claims lists their numbers", "--claims muestra sus números"};
constexpr Text kStatementWait{"the time until {}", "el tiempo hasta {}"};
constexpr Text kStatementMeasured{"Measured now: {0} is {1}, in this run:",
                                  "Medido ahora: {0} vale {1}, en esta ejecución:"};

}  // namespace

int check_whole(const course::Course& course, const Problems& warnings, const Dialogue& dialogue) {
  const Terminal& terminal = dialogue.terminal();
  Problems problems = course::check_course(course, [&](std::size_t done, std::size_t all) {
    if (terminal.progress) fmt::print(stderr, "\r{}/{}", done, all);
  });
  if (terminal.progress) fmt::print(stderr, "\r\x1b[K");
  course::check_notes(course, problems);
  if (problems.refuse_mistakes()) throw BadInput(std::move(problems));
  constexpr Text kLabNotRun{
      "The lab {} was read, but not run. Test it with `netsplit lab` and a solution.",
      "La práctica {} se ha leído, pero no ejecutado. Pruébela con `netsplit lab` y una solución."};
  for (const std::string& file : course::own_labs(course))
    dialogue.write(say(kLabNotRun, shown(labs::read_lab(file).name)));
  // A missing scenario or a broken picture is an error now.
  const std::vector<Problem> errors = problems.sorted();
  for (const Problem& warning : warnings.sorted())
    if (std::none_of(errors.begin(), errors.end(),
                     [&](const Problem& error) { return error.message.en == warning.message.en; }))
      problems.add(warning);
  if (!problems.empty()) complain(terminal, problems);
  if (problems.has_errors()) return exit_code::not_as_stated;
  const auto exercises = std::count_if(course.lessons.begin(), course.lessons.end(),
                                       [](const course::Lesson& one) { return one.exercise.has_value(); });
  std::size_t figures = course::figures_in(course);
  for (const course::Lesson& lesson : course.lessons)
    for (const course::LessonRun& part : lesson.runs) figures += part.measurements.size();
  dialogue.write(say(kCourseChecked, course.lessons.size(), exercises, figures));
  return exit_code::as_stated;
}

void print_statement(const course::Course& course, const std::string& number, const Dialogue& dialogue) {
  const auto claim = std::ranges::find_if(
      course.claims, [&](const course::Claim& one) { return fmt::to_string(one.number) == number; });
  if (claim == course.claims.end())
    throw BadInput("--statement", say(kStatementUnknown, shown(number)), say(kStatementUnknownHint));
  dialogue.write(claim->says, Ink::bold);
  dialogue.write(joined(say(course::words::verdict, course::name_of(claim->verdict)), " ", claim->note));
  dialogue.paragraph(claim->figure);
  for (const course::Claim::Measurement& value : claim->measurements) {
    const UserText what = value.is_wait
                              ? say(kStatementWait, value.text)
                              : with_remark(both(value.text), value.at ? both(*value.at) : UserText{});
    dialogue.paragraph(say(kStatementMeasured, what, course::quantity_words(course::measure_again(value))));
    print(dialogue.terminal(), "  " + run_line(value.run, dialogue.terminal()) + "\n");
  }
}

}  // namespace netsplit::cli
