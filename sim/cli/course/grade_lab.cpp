// netsplit grade --lab: marks a folder of plain programs.

#include <unistd.h>

#include <algorithm>
#include <map>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/course/grade_parts.hpp"
#include "sim/cli/course/lab_parts.hpp"
#include "sim/cli/course/marks_folder.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/grading/lab_marks.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/saved_text.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kBadSeedFile{"this file must hold one whole number",
                            "este archivo debe contener un número entero"};
constexpr Text kBadSeedFileHint{"delete it to draw a new seed", "bórrelo para sortear otra semilla"};
constexpr Text kOlderSeed{
    "This version of netsplit did not draw the seed in {}, so the points can differ from earlier marks.",
    "Esta versión de netsplit no sorteó la semilla de {}, así que los puntos pueden diferir de los anteriores."};
/// It names the version that drew the seed. The oldest folders lack it.
constexpr const char* kSeedVersionFile = "seed-version.txt";
constexpr Text kNoSeedEntropy{"the system gives no random numbers",
                              "el sistema no proporciona números aleatorios"};
constexpr Text kMarkedSoFar{"Marked {0} of {1} {1:program|programs} in {2}",
                            "Programas calificados: {0} de {1}, en {2}"};
constexpr Text kNoProgramOf{"{} is in the worksheet, but has no program here",
                            "{} figura en la hoja de calificaciones, pero no ha entregado ningún programa"};
constexpr Text kMarksAmongPrograms{"the marks cannot go into the folder of the programs itself",
                                   "las calificaciones no pueden ir a la propia carpeta de los programas"};

std::vector<grading::Person> owners_of(const std::vector<grading::LabSubmission>& submissions) {
  std::vector<grading::Person> people(submissions.size());
  std::ranges::transform(submissions, people.begin(), &grading::LabSubmission::person);
  return people;
}

/// The name of each submission's feedback. A late submission does not change the names of the others.
std::vector<std::string> feedback_names(const std::vector<grading::Person>& people) {
  constexpr std::size_t kLongestName = 50;
  std::map<std::string, int> counts;
  std::vector<std::string> names;
  for (const grading::Person& one : people) {
    const std::string name = course::plain_name(cut_short(one.name, kLongestName) + " " + one.participant);
    const int count = ++counts[name];
    names.push_back(count == 1 && !name.empty() ? name : fmt::format("{}_{}", name, count));
  }
  return names;
}

/// The rows of a team's members, or the row of a student. Moodle numbers groups and participants apart, so a
/// number counts only together with its name.
std::vector<std::size_t> rows_of_owner(const grading::Worksheet& worksheet, const course::Roster& listed,
                                       const grading::Person& owner) {
  if (std::vector<std::size_t> members = worksheet.members_of(owner.name); !members.empty()) return members;
  if (const auto row = listed.with_number(owner.participant);
      row && course::plain_name(owner.name + " " + owner.participant)
                 .contains(course::plain_name(worksheet.people()[*row].name)))
    return {*row};
  const std::vector<std::size_t> named = listed.with_name(owner, course::Likeness::rotated);
  return named.size() == 1 ? named : std::vector<std::size_t>{};
}

void fill_lab_worksheet(grading::Worksheet& worksheet, const std::vector<grading::LabSubmission>& submissions,
                        grading::Marks& all, Language language) {
  const course::Roster listed(worksheet.people());
  std::vector<std::vector<std::size_t>> rows;
  std::vector<int> claims(worksheet.people().size());
  for (const grading::LabSubmission& submission : submissions)
    for (const std::size_t row : rows.emplace_back(rows_of_owner(worksheet, listed, submission.person)))
      ++claims[row];
  for (std::size_t i = 0; i < submissions.size(); ++i) {
    // The teacher decides between two submissions of one student. Twins have their own remark.
    if (submissions[i].has_twin) continue;
    if (std::ranges::any_of(rows[i], [&](std::size_t row) { return claims[row] > 1; })) rows[i].clear();
    fill_rows(worksheet, rows[i], all, all.students[i], language);
  }
  for (std::size_t row = 0; row < claims.size(); ++row)
    if (claims[row] == 0) all.remarks.push_back(say(kNoProgramOf, worksheet.people()[row].name));
}

}  // namespace

std::uint64_t hidden_seed(const std::filesystem::path& folder) {
  constexpr std::size_t kLargestSeedFile = 100;
  const std::string file = (folder / "seed.txt").string();
  std::error_code ignored;
  if (std::filesystem::exists(file, ignored)) {
    const auto seed =
        parse_number<std::uint64_t>(course::tidy_spaces(saved_text(file, kLargestSeedFile).value_or("")));
    if (!seed) throw BadInput(printable(file), say(kBadSeedFile), say(kBadSeedFileHint));
    return *seed;
  }
  std::uint64_t seed = 0;
  if (getentropy(&seed, sizeof seed) != 0) throw BadInput(printable(file), say(kNoSeedEntropy));
  seed >>= 1U;
  std::filesystem::create_directories(folder, ignored);
  write_file(file, fmt::format("{}\n", seed), Readers::owner);
  write_file((folder / kSeedVersionFile).string(), fmt::format("{}\n", version()));
  return seed;
}

UserText remark_on_seed(const std::filesystem::path& folder) {
  const std::string drawn_by = read_text_file((folder / kSeedVersionFile).string()).value_or("");
  return trimmed(drawn_by) == version() ? UserText{}
                                        : say(kOlderSeed, printable((folder / "seed.txt").string()));
}

int grade_lab(const Arguments& arguments, const Terminal& terminal) {
  const std::string &place = arguments.words()[0], word = arguments.value("--lab").value();
  const labs::Lab lab = lab_called(word);
  const std::filesystem::path output =
      arguments.value("--output").value_or(usual_marks_folder(place, lab.name).string());
  if (std::error_code none; std::filesystem::equivalent(place, output, none))
    throw BadInput("--output", say(kMarksAmongPrograms));
  std::optional<grading::Worksheet> worksheet = worksheet_of(arguments, output);
  check_marks_folder(arguments, output, lab.name);
  std::vector<std::string> left_out = marks_folders_in(place);
  left_out.push_back(output.string());
  const std::vector<grading::LabSubmission> submissions = grading::find_lab_submissions(place, left_out);
  const std::vector<grading::Person> people = owners_of(submissions);
  const auto only = chosen_student(arguments, people);
  grading::ProgramRules rules = program_rules(arguments, output, terminal.language);
  rules.secrets.push_back(std::filesystem::absolute(lab.file).parent_path().string());
  rules.drops_root = true;

  const Dialogue dialogue(terminal);
  ProgressBar bar(terminal, false);
  const grading::Crew crew{jobs_of(arguments), [&](std::size_t done, std::size_t all) {
                             const std::chrono::seconds spent{static_cast<std::int64_t>(bar.seconds())};
                             bar.show_line(format(terminal.language, kMarkedSoFar, done, all,
                                                  duration_text(spent, terminal.language)));
                           }};
  const std::uint64_t seed = hidden_seed(output);
  name_lab_of_folder(output, lab.name);
  grading::Marks all = grading::mark_lab(lab, submissions, seed, rules, crew, only);
  bar.clear();
  if (const UserText remark = remark_on_seed(output); !remark.empty()) all.remarks.push_back(remark);
  const std::vector<std::string> names = feedback_names(people);
  for (const grading::Marks::Student& student : all.students)
    write_feedback(student.marks.front(), output / "feedback" / names[student.number - 1]);
  dialogue.write(say(kGradeFeedback, (output / "feedback").string()));
  if (worksheet && !only) fill_lab_worksheet(*worksheet, submissions, all, terminal.language);
  report_marks(
      all, worksheet, output,
      "--lab " + shell_file(word) + (arguments.has("--output") ? " -o " + shell_file(output.string()) : ""),
      arguments, dialogue);
  return exit_code::as_stated;
}

}  // namespace netsplit::cli
