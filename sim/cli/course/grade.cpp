// netsplit grade: marks the files that a class has handed in.

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/grading/tables.hpp"
#include "sim/grading/worksheet.hpp"
#include "sim/labs/feedback.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kGradeNoKey{"there is no key.json here or beside the folder",
                           "no hay ningún key.json aquí ni junto a la carpeta"};
constexpr Text kGradeNoKeyHint{"name the key that `netsplit assign` wrote",
                               "indique la clave que escribió `netsplit assign`"};
constexpr Text kGradeNeedsPrograms{"this flag needs --programs", "esta opción necesita --programs"};
constexpr Text kGradeNoStudent{"there is no single student {}", "no hay un único estudiante {}"};
constexpr Text kGradeNoStudentHint{"write a full name that only one student has, or a number from 1 to {}",
                                   "escriba un nombre completo que no se repita, o un número del 1 al {}"};
constexpr Text kGradeNoAnswers{"no file here has answers of this class",
                               "aquí ningún archivo tiene respuestas de esta clase"};
constexpr Text kGradeNoAnswersHint{"check the folder and --key", "revise la carpeta y --key"};
constexpr Text kGradeSameFile{"the result would replace this file; rename it, or use -o",
                              "el resultado sustituiría a este archivo; cámbiele el nombre o use -o"};
constexpr Text kGradeNotAssigned{"{} is in the worksheet, but got no sheet",
                                 "{} figura en la hoja de calificaciones, pero no recibió la tarea"};
constexpr Text kGradeNotListed{
    "is missing from the worksheet, or is in it twice; enter the grade by hand",
    "no figura en la hoja de calificaciones, o figura dos veces; introduzca su nota a mano"};
constexpr Text kGradeLate{"handed in late, which costs no points here: {}",
                          "entregó con retraso, lo que aquí no resta puntos: {}"};
constexpr Text kGradeKept{
    "the worksheet already has another grade, which stays; empty that cell to replace it",
    "la hoja de calificaciones ya tiene otra nota, que se conserva; vacíe esa celda para sustituirla"};
constexpr Text kGradeCourseMoved{"the course is no longer at {}", "el curso ya no está en {}"};
constexpr Text kGradeCourseMovedHint{"move it back, or correct \"course\" in this file",
                                     "devuélvalo a su sitio o corrija \"course\" en este archivo"};
constexpr Text kGradeUnmarked{
    "{0} {0:student has|students have} work that is not marked, and no grade for Moodle. Programs run only with --programs",
    "{0} {0:estudiante tiene|estudiantes tienen} trabajo sin calificar y ninguna nota para Moodle. Los programas solo se ejecutan con --programs"};
constexpr Text kGradeFeedback{
    "The failing runs of labs are in {}. Give each student their own.",
    "Las ejecuciones que fallan en las prácticas están en {}. Dé a cada estudiante la suya."};
constexpr Text kGradeWritten{"Written: {}. Why a student has these points:",
                             "Archivos escritos: {}. Para ver los motivos de un estudiante:"};

/// Never looks among the students' files.
std::filesystem::path key_file_of(const Arguments& arguments) {
  if (const auto named = arguments.value("--key")) return *named;
  for (const std::filesystem::path& file :
       {(std::filesystem::path(arguments.words()[0]) / "../key.json").lexically_normal(),
        std::filesystem::path("key.json")})
    if (std::error_code none; std::filesystem::exists(file, none)) return file;
  throw BadInput("--key", say(kGradeNoKey), say(kGradeNoKeyHint));
}

course::Course course_of_key(const grading::Key& key, const std::filesystem::path& key_file) {
  if (!key.course.ends_with(".json")) return course_called(key.course);
  const std::string file = (key_file.parent_path() / key.course).string();
  if (std::error_code none; !std::filesystem::exists(file, none))
    throw BadInput(printable(key_file.string()), say(kGradeCourseMoved, shown(file, 200)),
                   say(kGradeCourseMovedHint));
  return course_called(file);
}

std::optional<std::size_t> chosen_student(const Arguments& arguments, const grading::Key& key) {
  const auto word = arguments.value("--student");
  if (!word) return {};
  for (std::size_t i = 0; i < key.students.size(); ++i)
    if (*word == fmt::to_string(i + 1) || *word == fmt::format("{:02}", i + 1)) return i;
  if (const auto named = course::Roster(key.people()).find({*word}, course::Likeness::same_words))
    return named;
  throw BadInput("--student", say(kGradeNoStudent, shown(*word)),
                 say(kGradeNoStudentHint, key.students.size()));
}

grading::ProgramRules program_rules(const Arguments& arguments, const std::filesystem::path& key_file,
                                    Language language) {
  using Mode = grading::ProgramRules::Mode;
  if (arguments.has("--no-sandbox") && !arguments.has("--programs"))
    throw BadInput("--no-sandbox", say(kGradeNeedsPrograms));
  return {!arguments.has("--programs")    ? Mode::skip
          : arguments.has("--no-sandbox") ? Mode::unconfined
                                          : Mode::sandbox,
          {std::filesystem::canonical(key_file).parent_path().string(), arguments.words()[0]},
          wall_seconds,
          language};
}

void fill_worksheet(grading::Worksheet& worksheet, grading::Marks& all, Language language) {
  std::vector<bool> is_assigned(worksheet.people().size());
  std::vector<grading::Person> people(all.students.size());
  std::ranges::transform(all.students, people.begin(), &grading::Marks::Student::person);
  const auto rows = worksheet.rows_of(std::move(people));
  for (grading::Marks::Student& student : all.students) {
    const auto row = rows[student.number - 1];
    if (!row) {
      student.remarks.push_back(say(kGradeNotListed));
      continue;
    }
    is_assigned[*row] = true;
    if (const std::string status = worksheet.late_status(*row); !status.empty())
      student.remarks.push_back(say(kGradeLate, shown(status, 120)));
    if (student.has_grade() && !worksheet.fill(*row, student.points / all.most_points(),
                                               grading::reasons_of(all, student, language)))
      student.remarks.push_back(say(kGradeKept));
  }
  for (std::size_t row = 0; row < is_assigned.size(); ++row)
    if (!is_assigned[row]) all.remarks.push_back(say(kGradeNotAssigned, worksheet.people()[row].name));
}

void print_remarks(const std::vector<UserText>& remarks, const Dialogue& dialogue) {
  if (!remarks.empty()) dialogue.paragraph(say(grading::kNeedsALook), Ink::bold);
  for (const UserText& remark : remarks) dialogue.write(remark, Ink::plain, "- ");
}

void print_student(const grading::Marks& all, const Dialogue& dialogue) {
  const Terminal& terminal = dialogue.terminal();
  const grading::Marks::Student& student = all.students.front();
  dialogue.write(grading::total_of(all, student), Ink::bold);
  const std::vector<std::string> reasons = grading::reasons_of(all, student, terminal.language);
  for (std::size_t i = 0; i < reasons.size(); ++i) {
    dialogue.write(both(reasons[i]), Ink::plain, "- ");
    if (!student.marks[i].run.empty())
      print(terminal, fmt::format("  {} run {}{}\n", terminal.program, printable(student.marks[i].run),
                                  terminal.language_flag));
  }
  print_remarks(student.remarks, dialogue);
}

/// Writes the failing runs of labs, and removes those of a program that was marked again. Returns whether it
/// wrote any.
bool write_feedback(const grading::Marks& all, const std::filesystem::path& folder) {
  bool has_any = false;
  for (const grading::Marks::Student& student : all.students) {
    std::string name = course::plain_name(student.person.name);
    std::ranges::replace_if(name, [](char c) { return !is_letter(c); }, '-');
    for (std::size_t item = 0; item < all.items.size(); ++item) {
      const grading::Mark& mark = student.marks[item];
      if (!all.items[item].is_exercise || mark.state != grading::Mark::State::marked) continue;
      const std::string stem =
          (folder / fmt::format("{:02}-{:.60}-{}", student.number, name, all.items[item].lesson)).string();
      std::error_code ignored;
      for (const auto& file : labs::files_of({}, Language::english))
        std::filesystem::remove(stem + file.first, ignored);
      if (mark.feedback.is_null()) continue;
      has_any = true;
      std::filesystem::create_directories(folder, ignored);
      for (const JsonMember& file : mark.feedback.members()) write_file(stem + file.key, file.value.text());
    }
  }
  return has_any;
}

/// Returns the paths.
std::vector<std::string> write_marks(grading::Marks& all, std::optional<grading::Worksheet>& worksheet,
                                     const std::filesystem::path& folder, Language language) {
  const auto unmarked = std::ranges::count_if(all.students, [](const grading::Marks::Student& student) {
    return std::ranges::count(student.marks, grading::Mark::State::unmarked, &grading::Mark::state) != 0;
  });
  if (unmarked != 0) all.remarks.push_back(say(kGradeUnmarked, unmarked));
  if (worksheet) fill_worksheet(*worksheet, all, language);
  std::error_code ignored;
  std::filesystem::create_directories(folder, ignored);
  std::vector<std::string> paths;
  const auto write = [&](const char* name, const std::string& text) {
    write_file(paths.emplace_back((folder / name).string()), text);
  };
  write("marks.html", grading::marks_page(all, language, worksheet.has_value()));
  write("marks.csv", grading::marks_csv(all, language));
  if (worksheet) write("moodle.csv", worksheet->text());
  return paths;
}

UserText first_remark(const grading::Submissions& submissions) {
  for (const grading::Submission& one : submissions.of_students)
    if (!one.remarks.empty()) return one.remarks.front();
  return say(kGradeNoAnswersHint);
}

int act_on_grade(const Arguments& arguments, const Terminal& terminal) {
  const std::string& answers = arguments.words()[0];
  const std::filesystem::path key_file = key_file_of(arguments),
                              output = arguments.value("--output").value_or(key_file.parent_path().string());
  const grading::Key key = grading::read_key(key_file.string());
  const course::Course course = course_of_key(key, key_file);
  std::optional<grading::Worksheet> worksheet;
  if (const auto file = arguments.value("--moodle")) {
    worksheet.emplace(*file);
    for (const char* name : {"moodle.csv", "marks.csv"})
      if (std::error_code none; std::filesystem::equivalent(*file, output / name, none))
        throw BadInput(printable(*file), say(kGradeSameFile));
  }
  const grading::Submissions submissions = grading::find_submissions(answers, key);
  if (std::ranges::all_of(submissions.of_students, [](const grading::Submission& one) {
        return one.file.empty() && one.predictions.empty();
      }))
    throw BadInput(printable(answers), say(kGradeNoAnswers), first_remark(submissions));

  ProgressBar bar(terminal, false);
  const grading::Crew crew{jobs_of(arguments),
                           [&](std::size_t done, std::size_t all) { bar.show({done, all, done}); }};
  grading::Marks all =
      grading::mark_class(key, course, submissions, program_rules(arguments, key_file, terminal.language),
                          crew, chosen_student(arguments, key));
  bar.clear();
  const Dialogue dialogue(terminal);
  if (const std::filesystem::path folder = output / "feedback"; write_feedback(all, folder))
    dialogue.write(say(kGradeFeedback, folder.string()));
  if (arguments.has("--student")) return print_student(all, dialogue), exit_code::as_stated;

  const std::vector<std::string> written = write_marks(all, worksheet, output, terminal.language);
  if (const UserText talk = grading::headline(all); !talk.empty()) dialogue.write(talk, Ink::bold);
  print(terminal, grading::marks_grid(all, terminal.language, terminal.ascii));
  print(terminal, "\n");
  for (const grading::Marks::Student& student : all.students) dialogue.write(grading::total_of(all, student));
  print_remarks(grading::remarks_of(all), dialogue);
  dialogue.paragraph(say(kGradeWritten, fmt::format("{}", fmt::join(written, ", "))));
  std::string again = fmt::format("{} grade {} --key {}", terminal.program, shell_file(answers),
                                  shell_file(key_file.string()));
  for (const char* flag : {"--programs", "--no-sandbox"})
    again += arguments.has(flag) ? std::string(" ") + flag : "";
  print(terminal, fmt::format("  {} --student 1{}\n", printable(again), terminal.language_flag));
  return exit_code::as_stated;
}

}  // namespace

Command grade_command() {
  Command command;
  command.word = "grade";
  command.about = {"Mark the answers to an assignment.", "Califica las respuestas a una tarea."};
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
       {"the folder for the marks. Default: that of the key",
        "la carpeta de las calificaciones. Por defecto, la de la clave"}},
      kProcessesFlag};
  command.exit = {"0 done, 2 wrong input", "0 hecho, 2 entrada errónea"};
  command.examples = {{"grade tests/data/class/answers -o marks", {"a small class", "una clase pequeña"}}};
  command.least_words = command.most_words = 1;
  command.act = act_on_grade;
  return command;
}

}  // namespace netsplit::cli
