#pragma once
// How far a student has come in a course. The terminal and the window keep it in the same file.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "sim/course/course.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::course {

/// Knows lessons by name, so it survives a change of their order.
struct Progress {
  std::set<std::string> done;
  /// The lesson that was begun last and is not finished, and the time reached in its run. May be empty.
  std::string lesson;
  Duration at{0};
  /// By lesson.
  std::map<std::string, Guesses> guesses;

  /// Makes it the current lesson. A lesson that is done starts again without its old answers.
  void begin(const Lesson& next);
  void finish(const Lesson& finished);
  /// The lesson to continue with: the unfinished one, or else the first that is not done after the last done
  /// one. Null when all are done.
  const Lesson* next_in(const Course& course) const;
  /// The words above the lesson to continue with: "Begin here", "You stopped here" or "Next".
  Text heading_for(const Lesson& next) const;
  std::size_t done_in(const Course& course) const;
  std::int64_t minutes_left_in(const Course& course) const;
};

/// A file in $XDG_STATE_HOME/netsplit/courses, by default in ~/.local/state. Empty without a home folder.
std::string progress_file(const Course& course);

/// No progress if the file is missing or unreadable.
Progress read_progress(const std::string& file);

/// Does nothing if `file` is empty. Throws OutputError.
void write_progress(const std::string& file, const Progress& progress);

}  // namespace netsplit::course
