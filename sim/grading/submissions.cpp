#include "sim/grading/submissions.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/course/hand_ins.hpp"
#include "sim/programs/load.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

namespace fs = std::filesystem;

constexpr Text kStrayFile{
    "{} names no student of this assignment. To count it, move it to the top folder, and give it the student's full name",
    "{} no identifica a ningún estudiante de esta tarea. Para que cuente, llévelo a la carpeta principal y póngale el nombre completo del estudiante"};
constexpr Text kLooseProgram{
    "{} does not count. The student must choose the program in the sheet, and hand in the CSV file. To mark plain programs, use --lab",
    "{} no cuenta. El estudiante debe elegir el programa en su hoja y entregar el archivo CSV. Para calificar programas sueltos, use --lab"};
constexpr Text kSheetReturned{"{} has no answers. They are in the CSV file that the student saves",
                              "{} no contiene respuestas. Están en el archivo CSV que guarda el estudiante"};
constexpr Text kUnreadLine{"{0}, line {1}: {2}; {3}", "{0}, línea {1}: {2}; {3}"};
constexpr Text kEmptyFile{"{} is empty", "{} está vacío"};
constexpr Text kNoTable{
    "{} is not a table of answers. Unpack it, save it as CSV, or ask for the right file",
    "{} no es una tabla de respuestas. Descomprímalo, guárdelo como CSV o pida el archivo correcto"};
constexpr Text kTwoFiles{"{1} and {0} have different answers; those of {0} count",
                         "{1} y {0} tienen respuestas distintas; cuentan las de {0}"};
constexpr Text kOthersSheet{"{0} answers sheet {2}, of {1}, and does not count",
                            "{0} responde a la hoja {2}, de {1}, y no cuenta"};
constexpr Text kUnknownSheet{"the exercises in {} are not those of this assignment, and do not count",
                             "los ejercicios de {} no son los de esta tarea, y no cuentan"};

constexpr Text kNamesakesSheet{
    "{0} answers sheet {1}, of a student with the same name, and was marked with that sheet",
    "{0} responde a la hoja {1}, de un estudiante que se llama igual, y se ha calificado con esa hoja"};

/// For a file without answers.
Text defect_of(const course::HandIn& file) {
  const fs::path extension = fs::path(file.path).extension();
  if (file.is_blank) return kEmptyFile;
  if (programs::language_of(extension.string()) != nullptr) return kLooseProgram;
  return extension == ".json" ? kSheetReturned : kNoTable;
}

class Sorter {
 public:
  Sorter(const Key& key, const std::vector<course::HandIn>& files)
      : result{std::vector<Submission>(key.students.size())}, key_(key), roster_(key.people()) {
    has_same_numbers_ = std::ranges::any_of(files, [&](const course::HandIn& file) {
      return roster_.with_number(course::submitter_of(file.inner_path).value_or(Person{}).participant)
          .has_value();
    });
    for (const course::HandIn& file : files)
      if (const auto owner = owner_of(file); owner && sheet_in(file) == owner) with_own_sheet_.insert(*owner);
  }

  void add(const course::HandIn& file) {
    const auto owner = owner_of(file);
    // A PDF or a picture beside the answers must not stop their marking.
    if (file.error && (sheet_in(file) || lower_case(fs::path(file.path).extension().string()) == ".csv")) {
      const UserText remark = unread_file_remark(file.inner_path, *file.error);
      if (!owner) return result.strays.push_back(remark);
      result.of_students[*owner].has_unread_file = true;
      return result.of_students[*owner].remarks.push_back(remark);
    }
    if (!owner)
      return result.strays.push_back(
          say(file.rows.empty() ? defect_of(file) : kStrayFile, shown(file.inner_path, 120)));
    Submission& own = result.of_students[*owner];
    const std::string name = shown(fs::path(file.path).filename().string(), 80);
    if (file.rows.empty()) return own.remarks.push_back(say(defect_of(file), name));
    for (const Problem& problem : file.problems.sorted())
      own.remarks.push_back(joined(both(name), ": ", problem.message));

    const std::size_t sheet = exercises_in(file, *owner).empty() ? sheet_in(file).value_or(*owner) : *owner;
    const auto other_sheet = sheet == *owner ? std::nullopt : std::optional(sheet);
    if (other_sheet && !may_have_swapped(*owner, sheet))
      return own.remarks.push_back(
          say(kOthersSheet, name, printable(key_.students[sheet].person.name), sheet + 1));
    if (other_sheet) own.remarks.push_back(say(kNamesakesSheet, name, sheet + 1));

    std::vector<course::SavedAnswer> predictions = file.rows;
    const bool has_exercises =
        std::erase_if(predictions, std::mem_fn(&course::SavedAnswer::is_exercise)) != 0;
    if (!predictions.empty()) own.predictions.push_back(std::move(predictions));
    if (course::Answers exercises = exercises_in(file, sheet); !exercises.empty()) {
      if (std::exchange(own.other_sheet, other_sheet) != other_sheet) own.exercises.clear();
      merge(own, name, std::move(exercises));
    } else if (has_exercises) {
      own.remarks.push_back(say(kUnknownSheet, name));
    }
  }

  Submissions result;

 private:
  /// A blank replaces nothing, because a student may fill in one part on the web and another in the terminal.
  static void merge(Submission& own, const std::string& file, course::Answers exercises) {
    bool differs = false;
    for (course::GivenAnswer& given : exercises) {
      if (given.answer.empty()) continue;
      const auto old = std::ranges::find(own.exercises, given.question_id, &course::GivenAnswer::question_id);
      if (old == own.exercises.end()) own.exercises.push_back(std::move(given));
      else differs = std::exchange(*old, given).answer.en != given.answer.en || differs;
    }
    if (differs) own.remarks.push_back(say(kTwoFiles, file, own.file.empty() ? file : own.file));
    own.file = file;
  }

  /// Namesakes can mix up their sheets. If one of them has handed in the own sheet, the file is rather a
  /// copy.
  bool may_have_swapped(std::size_t a, std::size_t b) const {
    return have_like_names(a, b) && !with_own_sheet_.contains(a) && !with_own_sheet_.contains(b);
  }

  bool have_like_names(std::size_t a, std::size_t b) const {
    return course::plain_name(key_.students[a].person.name) ==
           course::plain_name(key_.students[b].person.name);
  }

  course::Answers exercises_in(const course::HandIn& file, std::size_t sheet) const {
    course::Answers exercises;
    for (const course::SavedAnswer& row : file.rows)
      if (row.is_exercise() && row.given.run == key_.students[sheet].code) exercises.push_back(row.given);
    return exercises;
  }

  std::optional<std::size_t> sheet_in(const course::HandIn& file) const {
    for (const course::SavedAnswer& row : file.rows)
      for (std::size_t student = 0; row.is_exercise() && student < key_.students.size(); ++student)
        if (row.given.run == key_.students[student].code) return student;
    for (std::size_t student = 0; !file.legible.empty() && student < key_.students.size(); ++student)
      if (file.legible.contains(hex_groups(key_.students[student].code))) return student;
    return {};
  }

  /// Reads a name with the number of its sheet: "03-ana-ruiz", "Ana Ruiz (#3)".
  std::optional<std::size_t> numbered_student(std::string text) const {
    std::string number = text;
    std::erase_if(number, std::not_fn(is_digit));
    std::erase_if(text, is_digit);
    for (const std::size_t student : roster_.with_name({text}, course::Likeness::plain))
      if (number == fmt::to_string(student + 1) || number == fmt::format("{:02}", student + 1))
        return student;
    return {};
  }

  std::optional<std::size_t> owner_of(const course::HandIn& file) const {
    using course::Likeness;
    if (auto submitter = course::submitter_of(file.inner_path)) {
      if (!has_same_numbers_) submitter->participant.clear();
      const auto known = roster_.find(*submitter, Likeness::rotated);
      if (known || has_same_numbers_) return known;
    }
    // A copy with another name must not replace the work of the sheet's owner.
    const fs::path path = file.inner_path;
    const std::string who = file.rows.empty() ? "" : file.rows.front().who;
    std::vector<std::string> names;
    for (const fs::path& part : path) names.push_back(part.stem().string());
    names.push_back(who);
    const auto of_sheet = sheet_in(file);
    for (const std::string& name : names)
      if (const auto named = roster_.find({name}, Likeness::same_words))
        // The name of a file often lacks its accents.
        return of_sheet && have_like_names(*named, *of_sheet) ? of_sheet : named;
    if (of_sheet) return of_sheet;
    std::string stem = path.stem().string();
    for (const std::string& name : {who, stem})
      if (const auto numbered = numbered_student(name)) return numbered;
    return roster_.find({stem.erase(0, stem.find_first_not_of("0123456789"))}, Likeness::same_words);
  }

  const Key& key_;
  course::Roster roster_;
  /// The key has the participant numbers of this assignment. Each assignment in Moodle has its own.
  bool has_same_numbers_ = false;
  std::set<std::size_t> with_own_sheet_;
};

}  // namespace

UserText unread_file_remark(const std::string& path, const ReadError& error) {
  if (error.line == 0) return joined(both(shown(path, 120)), ": ", error.message);
  return say(kUnreadLine, shown(path, 120), error.line, error.message, error.hint);
}

Submissions find_submissions(const std::string& place, const Key& key) {
  const std::vector<course::HandIn> files = course::read_hand_ins({place});
  Sorter sorter(key, files);
  for (const course::HandIn& file : files) sorter.add(file);
  return std::move(sorter.result);
}

}  // namespace netsplit::grading
