#pragma once
// The course that the window has open, and the student's progress in it.

#include <QObject>

#include <functional>
#include <optional>
#include <string>

#include "sim/course/progress.hpp"

namespace netsplit::gui {

class Student final : public QObject {
  Q_OBJECT

 public:
  using QObject::QObject;

  /// With errors, the course that was open stays.
  Problems open(const std::string& file);
  /// Null until a course is open.
  const course::Course* course() const { return course_ ? &*course_ : nullptr; }
  const course::Progress& progress() const { return progress_; }
  /// The answers given in a lesson.
  course::Guesses guesses(const course::Lesson& lesson) const;

  /// Changes the progress and saves it. Requires a course.
  void update(const std::function<void(course::Progress&)>& change);

 Q_SIGNALS:
  /// Comes once for each course.
  void not_saved(const netsplit::UserText& why);

 private:
  std::optional<course::Course> course_;
  course::Progress progress_;
  /// Empty if progress is not kept.
  std::string file_;
};

}  // namespace netsplit::gui
