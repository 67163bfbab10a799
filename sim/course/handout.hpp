#pragma once
// One student's sheet of an assignment. It has the tasks and their fields, but no solution.
// docs/reference/course-format.md has its format. Pages read it too (gui/web/assets/syllabus/assignment.js).

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "sim/course/answer_file.hpp"
#include "sim/course/mystery.hpp"
#include "sim/course/progress.hpp"

namespace netsplit::course {

/// A cell of a spreadsheet holds about this much. Unit: bytes.
inline constexpr std::size_t kLargestProgram = 30'000;

struct Handout {
  struct Field {
    enum class Kind : std::uint8_t { choice, time, program };
    /// The lesson's id, a slash and a word.
    std::string id;
    UserText title;
    Kind kind = Kind::choice;
    std::vector<UserText> options{};
  };
  struct Task {
    /// The lesson's id.
    std::string lesson;
    UserText title, text;
    std::vector<Field> fields{};
    /// For a puzzle: the student's settings of its run.
    std::vector<std::string> sets{};
    /// For a mystery: only its length and curves.
    Case clues{};
  };
  std::string course, name, student;
  /// Identifies the sheet in the answers.
  std::uint64_t code = 0;
  /// The ids of the lessons whose predictions count.
  std::vector<std::string> lessons{};
  std::vector<Task> tasks{};
};

/// `mystery` is the exercise's case, if it is a mystery.
Handout::Task task_of(const Lesson& lesson, const Exercise& exercise, const Case& mystery);
Json to_json(const Handout::Task& task);
/// Leaves the list of tasks empty.
Json head_of(const Handout& handout);
/// Throws BadInput, also if the sheet belongs to another course.
Handout read_handout(const std::string& file, const Course& course);

/// The id of the sheet's answers in a student's progress.
std::string progress_id(const Handout& handout);
/// Empty if the field has no answer.
GivenAnswer answer_to(const Handout::Field& field, const Handout& handout, const Progress& progress);
void keep_answer(Progress& progress, const Handout& handout, const Handout::Field& field, GivenAnswer answer);
/// Takes the sheet's answers from the rows of a hand-in. They replace those in the progress.
void take_answers(Progress& progress, const Handout& handout, const std::vector<SavedAnswer>& rows);
GivenAnswer option_answer(const Handout::Field& field, std::size_t option);
/// In seconds with a unit, which no spreadsheet takes for a time of day.
GivenAnswer time_answer(Duration time);
/// The option with the answer's words, in either language.
std::optional<std::size_t> option_by_words(const Handout::Field& field, const GivenAnswer& answer);
/// The answer is the source, and its option is the extension. The error says why the file is unfit.
std::expected<GivenAnswer, UserText> program_answer(const std::string& file);
/// "Your program is included…"
UserText program_note(const GivenAnswer& answer);

/// The run of a puzzle with the student's answers. Nothing if one is missing, or if the course lacks that
/// puzzle.
std::optional<Run> run_of(const Handout::Task& task, const Handout& handout, const Course& course,
                          const Progress& progress);
/// A reminder of the sheet's lessons that are not done. Empty if there are none.
UserText unfinished_lessons(const Handout& handout, const Course& course, const Progress& progress);
/// The file to hand in: a row for each field, and the predictions of the sheet's lessons.
std::string hand_in_table(const Handout& handout, const Course& course, const Progress& progress,
                          Language language);

}  // namespace netsplit::course
