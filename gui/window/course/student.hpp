#pragma once
// The course that the window has open, and the student's progress in it.

#include <QObject>

#include <functional>
#include <optional>
#include <string>

#include "sim/course/progress_file.hpp"

namespace netsplit::gui {

class Student final : public QObject {
  Q_OBJECT

 public:
  using QObject::QObject;

  /// With errors, the course that was open stays.
  Problems open(const std::string& file);
  /// They also apply to courses that are opened later.
  void use_programs(const LoadedPrograms& programs);
  /// Null until a course is open.
  const course::Course* course() const { return course_ ? &*course_ : nullptr; }
  const course::Progress& progress() const { return file_.progress(); }
  /// The last warning about the progress file. May be empty.
  const UserText& warning() const { return warning_; }

  /// Changes the progress and saves it. Requires a course.
  void update(const std::function<void(course::Progress&)>& change) { file_.update(change); }

 Q_SIGNALS:
  void warned(const netsplit::UserText& warning);

 private:
  LoadedPrograms programs_;
  std::optional<course::Course> course_;
  course::ProgressFile file_;
  UserText warning_;
};

}  // namespace netsplit::gui
