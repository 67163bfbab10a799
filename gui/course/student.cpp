#include "gui/course/student.hpp"

#include <utility>

#include "gui/start/remembered.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {

Problems Student::open(const std::string& file) {
  Problems problems;
  auto read = course::read_course(file, problems);
  if (!read) return problems;
  course_ = std::move(read);
  file_ = keeps_settings() ? course::progress_file(*course_) : std::string();
  progress_ = course::read_progress(file_);
  return problems;
}

course::Guesses Student::guesses(const course::Lesson& lesson) const {
  const auto found = progress_.guesses.find(lesson.name);
  return found == progress_.guesses.end() ? course::Guesses{} : found->second;
}

void Student::update(const std::function<void(course::Progress&)>& change) {
  // A terminal or another window may have written the file meanwhile.
  if (!file_.empty()) progress_ = course::read_progress(file_);
  change(progress_);
  try {
    course::write_progress(file_, progress_);
  } catch (const OutputError& error) {
    file_.clear();
    Q_EMIT not_saved(error.message());
  }
}

}  // namespace netsplit::gui
