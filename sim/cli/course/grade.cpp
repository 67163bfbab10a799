// netsplit grade: marks the files that a class has handed in.

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/cli/course/grade_parts.hpp"
#include "sim/cli/course/marks_folder.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kGradeNoKey{"there is no key.json here or beside the folder",
                           "no hay ningún key.json aquí ni junto a la carpeta"};
constexpr Text kGradeNoKeyHint{
    "name the key that `netsplit assign` wrote. For plain programs, write --lab NAME",
    "indique la clave que escribió `netsplit assign`. Para programas sueltos, escriba --lab NOMBRE"};
constexpr Text kGradeProgramOfCourse{
    "this flag names the program of a course, and cannot be combined with --lab",
    "esta opción indica el programa de un curso, y no se puede combinar con --lab"};
constexpr Text kGradeNeedsPrograms{"this flag needs --programs or --lab",
                                   "esta opción necesita --programs o --lab"};
constexpr Text kGradeKeyOrLab{"a lab needs no key. Remove one of the two flags",
                              "una práctica no necesita clave. Quite una de las dos opciones"};
constexpr Text kGradeNoAnswers{"no file here has answers of this class",
                               "aquí ningún archivo tiene respuestas de esta clase"};
constexpr Text kGradeNoAnswersHint{"check the folder and --key", "revise la carpeta y --key"};
constexpr Text kGradeNotAssigned{"{} is in the worksheet, but got no sheet",
                                 "{} figura en la hoja de calificaciones, pero no recibió la tarea"};
constexpr Text kGradeCourseMoved{"the course is no longer at {}", "el curso ya no está en {}"};
constexpr Text kGradeCourseMovedHint{"move it back, or correct \"course\" in this file",
                                     "devuélvalo a su sitio o corrija \"course\" en este archivo"};

/// Never looks among the students' files.
std::filesystem::path key_file_of(const Arguments& arguments) {
  if (const auto named = arguments.value("--key")) return *named;
  for (const std::filesystem::path& file :
       {(std::filesystem::path(arguments.words()[0]) / "../key.json").lexically_normal(),
        std::filesystem::path("key.json")})
    if (std::error_code none; std::filesystem::exists(file, none)) return file;
  throw BadInput("--key", say(kGradeNoKey), say(kGradeNoKeyHint));
}

course::Course course_of_key(const grading::Key& key, const std::filesystem::path& key_file,
                             const Terminal& terminal) {
  if (!key.course.ends_with(".json")) return course_called(key.course, terminal);
  const std::string file = (key_file.parent_path() / key.course).string();
  if (std::error_code none; !std::filesystem::exists(file, none))
    throw BadInput(printable(key_file.string()), say(kGradeCourseMoved, shown(file, 200)),
                   say(kGradeCourseMovedHint));
  return course_called(file, terminal);
}

void fill_worksheet(grading::Worksheet& worksheet, grading::Marks& all, Language language) {
  std::vector<bool> is_assigned(worksheet.people().size());
  std::vector<grading::Person> people(all.students.size());
  std::ranges::transform(all.students, people.begin(), &grading::Marks::Student::person);
  const auto rows = worksheet.rows_of(std::move(people));
  for (grading::Marks::Student& student : all.students) {
    const auto row = rows[student.number - 1];
    fill_rows(worksheet, row ? std::vector{*row} : std::vector<std::size_t>{}, all, student, language);
    if (row) is_assigned[*row] = true;
  }
  for (std::size_t row = 0; row < is_assigned.size(); ++row)
    if (!is_assigned[row]) all.remarks.push_back(say(kGradeNotAssigned, worksheet.people()[row].name));
}

/// Returns whether it wrote any file.
bool write_exercise_feedback(const grading::Marks& all, const std::filesystem::path& folder) {
  bool has_any = false;
  for (const grading::Marks::Student& student : all.students) {
    std::string name = course::plain_name(student.person.name);
    std::ranges::replace_if(name, [](char c) { return !is_letter(c); }, '-');
    for (std::size_t item = 0; item < all.items.size(); ++item) {
      const grading::Mark& mark = student.marks[item];
      if (!all.items[item].is_exercise || mark.state != grading::Mark::State::marked) continue;
      write_feedback(mark,
                     folder / fmt::format("{:02}-{:.60}-{}", student.number, name, all.items[item].lesson));
      has_any = has_any || !mark.feedback.is_null();
    }
  }
  return has_any;
}

UserText first_remark(const grading::Submissions& submissions) {
  for (const grading::Submission& one : submissions.of_students)
    if (!one.remarks.empty()) return one.remarks.front();
  return say(kGradeNoAnswersHint);
}

int grade_sheets(const Arguments& arguments, const Terminal& terminal) {
  const std::string& answers = arguments.words()[0];
  const std::filesystem::path key_file = key_file_of(arguments),
                              output = arguments.value("--output").value_or(key_file.parent_path().string());
  const grading::Key key = grading::read_key(key_file.string());
  const course::Course course = course_of_key(key, key_file, terminal);
  std::optional<grading::Worksheet> worksheet = worksheet_of(arguments, output);
  check_marks_folder(arguments, output, key.name);
  const grading::Submissions submissions = grading::find_submissions(answers, key);
  if (std::ranges::all_of(submissions.of_students, [](const grading::Submission& one) {
        return one.file.empty() && one.predictions.empty();
      }))
    throw BadInput(printable(answers), say(kGradeNoAnswers), first_remark(submissions));

  ProgressBar bar(terminal, false);
  const grading::Crew crew{jobs_of(arguments),
                           [&](std::size_t done, std::size_t all) { bar.show({done, all, done}); }};
  grading::Marks all = grading::mark_class(
      key, course, submissions,
      program_rules(arguments, std::filesystem::canonical(key_file).parent_path(), terminal.language), crew,
      chosen_student(arguments, key.people()));
  bar.clear();
  const Dialogue dialogue(terminal);
  if (const std::filesystem::path folder = output / "feedback"; write_exercise_feedback(all, folder))
    dialogue.write(say(kGradeFeedback, folder.string()));
  if (worksheet && !arguments.has("--student")) fill_worksheet(*worksheet, all, terminal.language);
  report_marks(all, worksheet, output, "--key " + shell_file(key_file.string()), arguments, dialogue);
  return exit_code::as_stated;
}

int act_on_grade(const Arguments& arguments, const Terminal& terminal) {
  if (arguments.has("--lab") && arguments.has("--key")) throw BadInput("--key", say(kGradeKeyOrLab));
  if (arguments.has("--lab") && arguments.has("--program"))
    throw BadInput("--program", say(kGradeProgramOfCourse));
  if (arguments.has("--lab")) return grade_lab(arguments, terminal);
  if (arguments.has("--no-sandbox") && !arguments.has("--programs"))
    throw BadInput("--no-sandbox", say(kGradeNeedsPrograms));
  return grade_sheets(arguments, terminal);
}

}  // namespace

Command grade_command() {
  Command command;
  command.word = "grade";
  command.about = {"Mark the answers to an assignment, or the programs for a lab.",
                   "Califica las respuestas a una tarea o los programas de una práctica."};
  command.usage = "FOLDER [flags]";
  command.more = {
      "FOLDER has the students' files. It can also be Moodle's ZIP file. netsplit repeats each run, and trusts no verdict in a file. docs/teaching/grade.md is the guide.",
      "FOLDER contiene los archivos de los estudiantes. También puede ser el archivo ZIP de Moodle. netsplit repite cada ejecución y no se fía de los veredictos de los archivos. La guía está en docs/es/calificar.md."};
  command.flags = {
      {"--key",
       "",
       "FILE",
       {"the key from `assign`. Default: key.json beside FOLDER, or here",
        "la clave de `assign`. Por defecto, key.json junto a FOLDER, o aquí"}},
      {"--lab",
       "",
       "NAME",
       {"mark plain programs with this lab. FOLDER has a file or a folder for each student",
        "califica programas sueltos con esta práctica. CARPETA tiene un archivo o una carpeta por estudiante"}},
      {"--moodle",
       "",
       "FILE",
       {"fill in this grading worksheet, and write it as moodle.csv",
        "rellena esta hoja de calificaciones y la escribe como moodle.csv"}},
      {"--student",
       "",
       "N",
       {"print only this student's reasons; a full name works too",
        "imprime solo los motivos de este estudiante; vale también su nombre completo"}},
      {"--programs",
       "",
       "",
       {"run the students' programs under bwrap", "ejecuta los programas de los estudiantes con bwrap"}},
      {"--no-sandbox",
       "",
       "",
       {"run them without bwrap, with access to your files and network",
        "los ejecuta sin bwrap, con acceso a sus archivos y a su red"}},
      {"--output",
       "-o",
       "FOLDER",
       {"the folder for the marks. Default: that of the key, or FOLDER-marks for a lab",
        "la carpeta de las calificaciones. Por defecto, la de la clave, o CARPETA-marks para una práctica"}},
      kProcessesFlag};
  command.exit = {"0 done, 2 wrong input", "0 hecho, 2 entrada errónea"};
  command.examples = {{"grade docs/examples/class/answers -o marks", {"a small class", "una clase pequeña"}}};
  command.least_words = command.most_words = 1;
  command.act = act_on_grade;
  return command;
}

}  // namespace netsplit::cli
