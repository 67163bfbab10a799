#include "sim/trace/replacement.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <system_error>
#include <utility>

#include "sim/base/platform.hpp"

namespace netsplit {
namespace {

namespace fs = std::filesystem;

[[noreturn]] void fail(int error = errno) { throw std::system_error(error, std::generic_category()); }

/// Calls `make(name)` with names in that folder until one is not taken. Returns the result; the name is empty
/// if it failed.
template <class Make>
std::pair<int, fs::path> with_free_name(const fs::path& folder, Make make) {
  constexpr int kMostTries = 1000;
  for (int n = 0; n < kMostTries; ++n) {
    fs::path name = folder / fmt::format(".netsplit-{}-{}", getpid(), n);
    const int result = make(name.c_str());
    if (result >= 0) return {result, std::move(name)};
    if (errno != EEXIST) break;
  }
  return {-1, {}};
}

/// A file without a name, or else with one.
std::pair<int, fs::path> begin_in(const fs::path& folder, mode_t allowed) {
  const mode_t mode = 0666 & allowed;
  const int file = platform::open_unnamed(folder, mode);
  if (file >= 0) return {file, {}};
  return with_free_name(
      folder, [&](const char* name) { return open(name, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode); });
}

void write_all(int file, const char* bytes, std::size_t count) {
  while (count > 0) {
    const ssize_t written = write(file, bytes, count);
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) fail();
    bytes += written;
    count -= static_cast<std::size_t>(written);
  }
}

}  // namespace

Replacement::Replacement(fs::path target, mode_t allowed) : target_(std::move(target)), allowed_(allowed) {
  has_old_ = stat(target_.c_str(), &old_) == 0;
  if (has_old_ && access(target_.c_str(), W_OK) != 0) fail();
  const fs::path folder = target_.parent_path();
  std::tie(file_, name_) = begin_in(folder.empty() ? "." : folder, allowed);
  if (file_ >= 0) return;
  const int error = errno;
  // A file that may be written, in a folder where none may be made.
  if (has_old_) std::tie(file_, name_) = begin_in(fs::temp_directory_path(), allowed);
  if (file_ < 0) fail(error);
  is_beside_ = false;
}

Replacement::~Replacement() {
  if (!name_.empty()) unlink(name_.c_str());
  if (file_ >= 0) close(file_);
}

void Replacement::take_place() {
  if (fsync(file_) != 0 && errno != EINVAL) fail();
  if (!is_beside_ || !is_like_old() || !move()) copy();
}

/// Gives it owner and permissions of the old file. False if it cannot have them, or if that has more names.
bool Replacement::is_like_old() const {
  if (!has_old_) return true;
  if (old_.st_nlink > 1 || platform::has_access_list(target_)) return false;
  struct stat mine = {};
  if (fstat(file_, &mine) != 0) return false;
  const bool is_owned = mine.st_uid == old_.st_uid && mine.st_gid == old_.st_gid;
  return (is_owned || fchown(file_, old_.st_uid, old_.st_gid) == 0) &&
         fchmod(file_, old_.st_mode & allowed_) == 0;
}

/// False where that cannot be done: a file that is mounted by itself cannot be renamed.
bool Replacement::move() {
  if (name_.empty()) {
    const auto link = [&](const char* name) { return platform::link_unnamed(file_, name); };
    if (!has_old_ && link(target_.c_str()) == 0) return true;
    const fs::path folder = target_.parent_path();
    name_ = with_free_name(folder.empty() ? "." : folder, link).second;
  }
  if (name_.empty() || std::rename(name_.c_str(), target_.c_str()) != 0) return false;
  name_.clear();
  return true;
}

/// Writes it into the old file, once there is room for all of it.
void Replacement::copy() const {
  struct stat mine = {};
  if (fstat(file_, &mine) != 0) fail();
  const int into = open(target_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666 & allowed_);
  if (into < 0) fail();
  try {
    if (has_old_ && (old_.st_mode & 07777 & ~allowed_) != 0 && fchmod(into, old_.st_mode & allowed_) != 0)
      fail();
    const int error = mine.st_size > 0 ? platform::reserve_space(into, mine.st_size) : 0;
    if (error != 0 && error != EOPNOTSUPP && error != EINVAL) {
      if (ftruncate(into, has_old_ ? old_.st_size : 0) != 0) fail();
      fail(error);
    }
    std::array<char, 65536> part = {};
    off_t at = 0;
    for (ssize_t count = 0; (count = pread(file_, part.data(), part.size(), at)) != 0; at += count) {
      if (count < 0) fail();
      write_all(into, part.data(), static_cast<std::size_t>(count));
    }
    if (ftruncate(into, mine.st_size) != 0 || (fsync(into) != 0 && errno != EINVAL)) fail();
  } catch (const std::system_error&) {
    close(into);
    throw;
  }
  if (close(into) != 0) fail();
}

}  // namespace netsplit
