#include "sim/course/progress.hpp"

#include <algorithm>
#include <utility>

#include "sim/course/words.hpp"

namespace netsplit::course {

void Progress::begin(const Lesson& next) {
  if (std::exchange(lesson, next.id) != next.id) at = Duration{0};
}

void Progress::reach(const Lesson& current, Duration time) {
  lesson = current.id;
  at = time;
}

void Progress::finish(const Lesson& finished) {
  done.insert(finished.id);
  for (GivenAnswer& given : attempts[finished.id]) add_answer(answers[finished.id], std::move(given));
  attempts.erase(finished.id);
  if (lesson != finished.id) return;
  lesson.clear();
  at = Duration{0};
}

Answers Progress::answers_in(const Lesson& finished) const {
  const auto found = answers.find(finished.id);
  return found == answers.end() ? Answers{} : found->second;
}

Answers Progress::attempt_in(const Lesson& begun) const {
  const auto found = attempts.find(begun.id);
  return found == attempts.end() ? Answers{} : found->second;
}

const Lesson* Progress::next_in(const Course& course) const {
  for (const Lesson& begun : course.lessons)
    if (begun.id == lesson) return &begun;
  const auto is_done = [this](const Lesson& one) { return done.contains(one.id); };
  const auto after_last = std::find_if(course.lessons.rbegin(), course.lessons.rend(), is_done).base();
  if (after_last != course.lessons.end()) return &*after_last;
  const auto skipped = std::find_if_not(course.lessons.begin(), course.lessons.end(), is_done);
  return skipped == course.lessons.end() ? nullptr : &*skipped;
}

Text Progress::heading_for(const Lesson& next) const {
  return next.id == lesson ? words::stopped_here : done.empty() ? words::begin_here : words::up_next;
}

std::size_t Progress::done_in(const Course& course) const {
  std::size_t count = 0;
  for (const Lesson& one : course.lessons) count += done.count(one.id);
  return count;
}

std::int64_t Progress::minutes_left_in(const Course& course) const {
  std::int64_t minutes = 0;
  for (const Lesson& one : course.lessons) minutes += done.contains(one.id) ? 0 : one.minutes;
  return minutes;
}

}  // namespace netsplit::course
