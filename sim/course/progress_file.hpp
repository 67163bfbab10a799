#pragma once
// The file in which the terminal and the window keep a student's progress. docs/reference/course-format.md
// has its format.

#include <functional>
#include <string>

#include "sim/course/progress.hpp"

namespace netsplit::course {

/// A file in $XDG_STATE_HOME/netsplit/courses, by default in ~/.local/state. Empty without a home folder.
std::string progress_path(const Course& course);

/// Several processes may use one file. A damaged file is copied before its readable part replaces it. A file
/// that cannot be read, or has a newer format, is never replaced.
class ProgressFile {
 public:
  using Warn = std::function<void(const UserText&)>;

  /// Keeps progress only in memory.
  ProgressFile() = default;
  /// Reads the file. `path` may be empty. `warn` hears of a damaged file, and of progress that is not saved.
  ProgressFile(std::string path, Warn warn);

  const Progress& progress() const { return progress_; }
  /// Locks the file, reads it again, applies the change and writes it. After an error, changes stay in
  /// memory.
  void update(const std::function<void(Progress&)>& change);

 private:
  void read();
  void stop_saving(const UserText& why);

  std::string path_;
  Warn warn_;
  Progress progress_;
};

}  // namespace netsplit::course
