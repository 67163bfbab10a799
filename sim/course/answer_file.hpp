#pragma once
// The table of answers that a student hands in. Pages write the same table (gui/web/assets/run/answers.js).

#include <string>
#include <vector>

#include "sim/course/progress.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::course {

/// CSV with a byte order mark, and a row for each question. In Spanish, semicolons separate the cells.
std::string answer_table(const std::string& who, const Quiz& quiz, const Answers& answers, Language language);

/// Begins the id under which progress keeps the work on an assignment. A table has that id as the scenario.
inline constexpr std::string_view kAssignmentPrefix = "assignment: ";

bool has_answers(const Progress& progress);
/// The progress with only this lesson's answers.
Progress part_of(const Progress& progress, const Lesson& lesson);
/// One table for all finished runs that have an answer, also for those that the course has dropped, and for
/// assignments. Any other run would give its true answers away. Throws BadInput that names the lesson, or
/// RunFailed.
std::string answer_table(const std::string& who, const Course& course, const Progress& progress,
                         Language language);

/// A row of such a table.
struct SavedAnswer {
  std::string who, scenario;
  /// Has no verdict and no true answer if the student had not seen the run that far.
  GivenAnswer given;
  /// The student had already seen the result.
  bool is_late = false;
  /// The file marks it as given for an earlier version.
  bool is_earlier = false;

  /// It answers a sheet, whose code is `given.run`.
  bool is_exercise() const { return scenario.starts_with(kAssignmentPrefix); }
};

/// Reads a table in either language, also after a spreadsheet has saved it. Any other file gives a warning
/// and no rows.
std::vector<SavedAnswer> read_answer_table(const std::string& file, Problems& problems);
/// The same for a text in UTF-8. No text means that the file is larger than kLargestTable.
std::vector<SavedAnswer> read_answer_text(const std::optional<std::string>& text, const std::string& file,
                                          Problems& problems);
/// Whether the text has the row of titles of such a table.
bool is_answer_table(std::string_view text);
/// Adds to `table` the answers of `earlier` that it lacks. O(rows²).
std::string with_earlier_answers(const std::string& table, const std::vector<SavedAnswer>& earlier,
                                 Language language);
/// A lesson's table has about 1 kB. Unit: bytes.
inline constexpr std::size_t kLargestTable = 4'000'000;

}  // namespace netsplit::course
