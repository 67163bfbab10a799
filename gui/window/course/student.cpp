#include "gui/window/course/student.hpp"

#include <utility>

#include "gui/window/start/remembered.hpp"

namespace netsplit::gui {

void Student::use_programs(const LoadedPrograms& programs) {
  programs_ = programs;
  if (course_) course::use_programs(*course_, programs_);
}

Problems Student::open(const std::string& file) {
  Problems problems;
  auto read = course::read_course(file, problems);
  if (!read) return problems;
  if (course_ && course_->name != read->name) warning_ = {};
  course::use_programs(*read, programs_);
  course_ = std::move(read);
  file_ = course::ProgressFile(keeps_settings() ? course::progress_path(*course_) : std::string(),
                               [this](const UserText& warning) {
                                 warning_ = warning;
                                 Q_EMIT warned(warning);
                               });
  return problems;
}

}  // namespace netsplit::gui
