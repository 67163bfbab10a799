#pragma once
// The table of answers that a student hands in. Pages write the same table (gui/page/assets/answers.js).

#include <string>
#include <vector>

#include "sim/course/progress.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::course {

/// CSV with a byte order mark, and a row for each question. In Spanish, semicolons separate the cells.
std::string answer_table(const std::string& who, const Quiz& quiz, const Answers& answers, Language language);

/// The lessons that are finished and have an answer. A table of any other lesson would give its true answers
/// away.
std::vector<const Lesson*> answered_lessons(const Course& course, const Progress& progress);

/// One table for all answered_lessons(). Runs each of them. Throws BadInput that names the lesson, or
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
};

/// Reads a table in either language, also after a spreadsheet has saved it. Any other file gives a warning
/// and no rows.
std::vector<SavedAnswer> read_answer_table(const std::string& file, Problems& problems);

}  // namespace netsplit::course
