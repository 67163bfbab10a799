#pragma once
// The data in the pages of a course, as JSON. The scripts syllabus.js, exercise.js and results.js read it.

#include <cstddef>
#include <string>
#include <vector>

#include "sim/course/course.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::gui {

/// The data that one lesson adds to the pages.
struct LessonParts {
  /// The addresses of its runs and of its tries.
  std::vector<std::string> runs, tries;
  /// The questions of each run.
  std::vector<std::vector<UserText>> questions;
  /// From exercise_data(). Empty if the lesson has none.
  std::string exercise;
};

/// One use of a run in a course.
struct PageRole {
  /// A position in Course::lessons.
  std::size_t lesson = 0;
  /// From 1. 0 for a run on the lesson's path.
  std::size_t try_number = 0;
  /// A position in Lesson::runs.
  std::size_t run = 0;
};

/// Selects a role in an address: "3" for lesson 3, "3-2" for its second run, "3.2" for its second try.
std::string role_name(const PageRole& role);

/// The texts of the questions, in the order of time.
std::vector<UserText> questions_of(const course::Quiz& quiz);

/// Runs a mystery, or every choice of a puzzle. Throws BadInput that names the lesson.
std::string exercise_data(const course::Exercise& exercise);

/// `parts` has one item for each lesson.
std::string start_page_data(const course::Course& course, const std::vector<LessonParts>& parts);
std::string run_page_data(const course::Course& course, const std::vector<LessonParts>& parts,
                          const std::vector<PageRole>& roles);

}  // namespace netsplit::gui
