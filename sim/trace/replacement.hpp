#pragma once
// A file that takes the place of another one once it is whole. Until then it has no name, where the file
// system can do that: then nothing is left of it, however the program ends.

#include <filesystem>

#include <sys/stat.h>

namespace netsplit {

class Replacement {
 public:
  /// Begins a file for that path. Throws std::system_error: there is no such folder, or no permission.
  /// The file gets no permission outside `allowed`.
  Replacement(std::filesystem::path target, mode_t allowed);
  Replacement(const Replacement&) = delete;
  Replacement& operator=(const Replacement&) = delete;
  /// Gives up what did not take its place.
  ~Replacement();

  /// Where to write to.
  int file() const { return file_; }
  /// There is a file at that path, which would be lost.
  bool is_of_old() const { return has_old_; }

  /// Syncs what was written and puts it in place, with owner, permissions and names of the old file. Throws
  /// std::system_error; then the old file is as it was.
  void take_place();

 private:
  bool is_like_old() const;
  bool move();
  void copy() const;

  std::filesystem::path target_;
  /// Of the unfinished file, while it has one.
  std::filesystem::path name_;
  struct stat old_ = {};
  mode_t allowed_;
  bool has_old_ = false, is_beside_ = true;
  int file_ = -1;
};

}  // namespace netsplit
