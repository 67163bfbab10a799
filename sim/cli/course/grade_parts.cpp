#include "sim/cli/course/grade_parts.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/course/marks_folder.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/grading/lab_marks.hpp"
#include "sim/grading/tables.hpp"
#include "sim/labs/feedback.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kGradeSameFile{"the result would replace this file; rename it, or use -o",
                              "el resultado sustituiría a este archivo; cámbiele el nombre o use -o"};
constexpr Text kGradeNotListed{
    "is missing from the worksheet, or is in it twice; enter the grade by hand",
    "no figura en la hoja de calificaciones, o figura dos veces; introduzca su nota a mano"};
constexpr Text kGradeLate{"handed in late, which costs no points here: {}",
                          "entregó con retraso, lo que aquí no resta puntos: {}"};
constexpr Text kGradeKept{
    "the worksheet already has another grade, which stays; empty that cell to replace it",
    "la hoja de calificaciones ya tiene otra nota, que se conserva; vacíe esa celda para sustituirla"};
constexpr Text kGradeNoStudent{"there is no single student {}", "no hay un único estudiante {}"};
constexpr Text kGradeNoStudentHint{"write a full name that only one student has, or a number from 1 to {}",
                                   "escriba un nombre completo que no se repita, o un número del 1 al {}"};
constexpr Text kGradeUnmarked{
    "{0} {0:student has|students have} work that is not marked, and therefore no total",
    "{0} {0:estudiante tiene|estudiantes tienen} trabajo sin calificar, así que no {0:tiene|tienen} nota total"};
constexpr Text kGradeSkipsPrograms{"Programs run only with --programs",
                                   "Los programas solo se ejecutan con --programs"};
constexpr Text kGradeWritten{"Written: {}. Why a student has these points:",
                             "Archivos escritos: {}. Para ver los motivos de un estudiante:"};

bool runs_programs(const Arguments& arguments) {
  return arguments.has("--programs") || arguments.has("--lab");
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

/// Returns the paths.
std::vector<std::string> write_marks(const grading::Marks& all,
                                     const std::optional<grading::Worksheet>& worksheet,
                                     const std::filesystem::path& folder, Language language) {
  std::error_code ignored;
  std::filesystem::create_directories(folder, ignored);
  std::vector<std::string> paths;
  const auto write = [&](const char* name, const std::string& text) {
    write_file(paths.emplace_back((folder / name).string()), text, Readers::owner);
  };
  const std::string table = grading::marks_csv(all, language);
  const std::string seals =
      seal_of("marks.csv", table) +
      (worksheet ? seal_of("moodle.csv", worksheet->text()) : stored_seal(folder, "moodle.csv"));
  write("marks.html", grading::marks_page(all, language, worksheet.has_value()) + seals);
  write("marks.csv", table);
  if (worksheet) write("moodle.csv", worksheet->text());
  return paths;
}

}  // namespace

std::optional<std::size_t> chosen_student(const Arguments& arguments,
                                          const std::vector<grading::Person>& people) {
  const auto word = arguments.value("--student");
  if (!word) return {};
  for (std::size_t i = 0; i < people.size(); ++i)
    if (*word == fmt::to_string(i + 1) || *word == fmt::format("{:02}", i + 1)) return i;
  if (const auto named = course::Roster(people).find({*word}, course::Likeness::same_words)) return named;
  throw BadInput("--student", say(kGradeNoStudent, shown(*word)), say(kGradeNoStudentHint, people.size()));
}

grading::ProgramRules program_rules(const Arguments& arguments, const std::filesystem::path& secrets,
                                    Language language) {
  using Mode = grading::ProgramRules::Mode;
  return {!runs_programs(arguments)       ? Mode::skip
          : arguments.has("--no-sandbox") ? Mode::unconfined
                                          : Mode::sandbox,
          {secrets.string(), arguments.words()[0]},
          wall_seconds,
          language};
}

std::optional<grading::Worksheet> worksheet_of(const Arguments& arguments,
                                               const std::filesystem::path& output) {
  const auto file = arguments.value("--moodle");
  if (!file) return {};
  grading::Worksheet worksheet(*file);
  for (const char* name : {"moodle.csv", "marks.csv"})
    if (std::error_code none; std::filesystem::equivalent(*file, output / name, none))
      throw BadInput(printable(*file), say(kGradeSameFile));
  return worksheet;
}

void fill_rows(grading::Worksheet& worksheet, const std::vector<std::size_t>& rows, const grading::Marks& all,
               grading::Marks::Student& student, Language language) {
  if (rows.empty()) return student.remarks.push_back(say(kGradeNotListed));
  if (const std::string status = worksheet.late_status(rows.front()); !status.empty())
    student.remarks.push_back(say(kGradeLate, shown(status, 120)));
  if (!student.has_grade()) return;
  const double share = all.most_points() > 0 ? student.points / all.most_points() : 0;
  bool is_kept = false;
  for (const std::size_t row : rows)
    is_kept = !worksheet.fill(row, share, grading::reasons_of(all, student, language)) || is_kept;
  if (is_kept) student.remarks.push_back(say(kGradeKept));
}

void write_feedback(const grading::Mark& mark, const std::filesystem::path& stem) {
  std::error_code ignored;
  for (const char* ending : {grading::kResultEnding, grading::kErrorsEnding})
    std::filesystem::remove(stem.string() + ending, ignored);
  for (const auto& file : labs::files_of({}, Language::english))
    std::filesystem::remove(stem.string() + file.first, ignored);
  if (mark.feedback.is_null()) return;
  std::filesystem::create_directories(stem.parent_path(), ignored);
  for (const JsonMember& file : mark.feedback.members())
    write_file(stem.string() + file.key, file.value.text(), Readers::owner);
}

void report_marks(grading::Marks& all, const std::optional<grading::Worksheet>& worksheet,
                  const std::filesystem::path& output, const std::string& flags, const Arguments& arguments,
                  const Dialogue& dialogue) {
  if (arguments.has("--student")) return print_student(all, dialogue);
  const Terminal& terminal = dialogue.terminal();
  if (const auto unmarked = std::ranges::count(all.students, false, &grading::Marks::Student::has_total);
      unmarked != 0)
    all.remarks.push_back(joined(say(kGradeUnmarked, unmarked), ". ",
                                 all.skips_programs ? say(kGradeSkipsPrograms) : UserText{}));
  const std::vector<std::string> written = write_marks(all, worksheet, output, terminal.language);
  if (const UserText talk = grading::headline(all); !talk.empty()) dialogue.write(talk, Ink::bold);
  print(terminal, grading::marks_grid(all, terminal.language, terminal.ascii));
  print(terminal, "\n");
  for (const grading::Marks::Student& student : all.students) dialogue.write(grading::total_of(all, student));
  print_remarks(grading::remarks_of(all), dialogue);
  dialogue.paragraph(say(kGradeWritten, fmt::format("{}", fmt::join(written, ", "))));
  std::string again =
      fmt::format("{} grade {} {}", terminal.program, shell_file(arguments.words()[0]), flags);
  for (const char* flag : {"--programs", "--no-sandbox"})
    again += arguments.has(flag) ? std::string(" ") + flag : "";
  print(terminal, fmt::format("  {} --student 1{}\n", printable(again), terminal.language_flag));
}

}  // namespace netsplit::cli
