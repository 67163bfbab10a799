#pragma once
// How far a student has come in a course.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "sim/course/course.hpp"
#include "sim/course/given_answer.hpp"

namespace netsplit::course {

/// Names lessons by their ids, so it survives a change of their order.
struct Progress {
  std::set<std::string> done;
  /// The lesson that was begun last and is not finished, and the time reached in its run. May be empty.
  std::string lesson;
  Duration at{0};
  /// By lesson: the answers of finished attempts, and those of an unfinished one.
  std::map<std::string, Answers> answers, attempts;

  /// Makes it the current lesson.
  void begin(const Lesson& next);
  void reach(const Lesson& current, Duration time);
  /// The attempt's answers replace earlier ones. A skipped question keeps its earlier answer.
  void finish(const Lesson& finished);
  Answers answers_in(const Lesson& finished) const;
  Answers attempt_in(const Lesson& begun) const;
  /// The lesson to continue with: the unfinished one, or else the first that is not done after the last done
  /// one. Null when all are done.
  const Lesson* next_in(const Course& course) const;
  /// The words above the lesson to continue with: "Begin here", "You stopped here" or "Next".
  Text heading_for(const Lesson& next) const;
  std::size_t done_in(const Course& course) const;
  std::int64_t minutes_left_in(const Course& course) const;
};

}  // namespace netsplit::course
