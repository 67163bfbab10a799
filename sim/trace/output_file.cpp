#include "sim/trace/output_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/base/platform.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/replacement.hpp"

namespace netsplit {
namespace {

constexpr Text kOutputCannotOpen{"{0}: cannot be written: {1}", "{0}: no se puede escribir: {1}"};
constexpr Text kOutputFailed{"{0}: writing failed: {1}", "{0}: falló la escritura: {1}"};
constexpr Text kOutputFailedNew{"{0}: writing failed: {1}; there is no such file now",
                                "{0}: falló la escritura: {1}; el archivo no existe"};
constexpr Text kOutputFailedOld{"{0}: writing failed: {1}; the file is as it was",
                                "{0}: falló la escritura: {1}; el archivo sigue como estaba"};

constexpr Text kOutputMakeRoom{"{}; make room, or write it elsewhere",
                               "{}; haga sitio, o escríbalo en otra parte"};

constexpr std::size_t kBuffer = std::size_t{1} << 16U;  // bytes

constexpr mode_t kOwnerOnly = 0600, kEveryone = 07777;

namespace fs = std::filesystem;

std::string reason(int error) { return std::generic_category().message(error); }

/// The stream that a path like "/dev/stdout" or "/dev/fd/3" names; -1 of any other.
int own_stream(const fs::path& path) {
  std::error_code none;
  const fs::path own = fs::canonical(platform::descriptor_folder(), none);
  if (own.empty() || fs::canonical(path.parent_path(), none) != own) return -1;
  return parse_number<int>(path.filename().string()).value_or(-1);
}

/// Follows links to the file that would be written through them, or to one of the program's own streams.
std::pair<fs::path, int> target_of(fs::path path) {
  constexpr int kMostLinks = 40;  // as Linux has it
  std::error_code none;
  for (int links = 0; links < kMostLinks; ++links) {
    if (const int stream = own_stream(path); stream >= 0) return {path, stream};
    if (!fs::is_symlink(path, none)) break;
    // An absolute path takes the place of the folder.
    path = path.parent_path() / fs::read_symlink(path, none);
  }
  return {path, -1};
}

}  // namespace

OutputFile::OutputFile(std::string path, Readers readers) : path_(std::move(path)) {
  buffer_.reserve(kBuffer);
  if (path_ == "-") {
    file_ = STDOUT_FILENO;
    return;
  }
  const auto [target, stream] = target_of(path_);
  struct stat there = {};
  if (stream >= 0) file_ = dup(stream);
  else if (stat(target.c_str(), &there) == 0 && !S_ISREG(there.st_mode))
    file_ = open(target.c_str(), O_WRONLY | O_CLOEXEC);
  else {
    try {
      replacement_ =
          std::make_unique<Replacement>(target, readers == Readers::owner ? kOwnerOnly : kEveryone);
      file_ = replacement_->file();
    } catch (const std::system_error& error) {
      throw OutputError(say(kOutputCannotOpen, path_, reason(error.code().value())));
    }
  }
  if (file_ < 0) throw OutputError(say(kOutputCannotOpen, path_, reason(errno)));
}

OutputFile::~OutputFile() {
  if (!replacement_ && file_ > STDERR_FILENO) ::close(file_);
}

void OutputFile::write(std::string_view bytes) {
  buffer_ += bytes;
  if (buffer_.size() >= kBuffer) flush();
}

void OutputFile::close() {
  flush();
  const int file = std::exchange(file_, -1);
  if (replacement_) {
    try {
      replacement_->take_place();
    } catch (const std::system_error& error) {
      fail(error.code().value());
    }
    replacement_.reset();
  } else if (file > STDERR_FILENO && ::close(file) != 0) {
    fail(errno);
  }
}

void OutputFile::flush() {
  for (std::string_view rest = buffer_; !rest.empty();) {
    const ssize_t written = ::write(file_, rest.data(), rest.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) fail(errno);
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
  buffer_.clear();
}

void OutputFile::fail(int error) {
  const Text& what = !replacement_               ? kOutputFailed
                     : replacement_->is_of_old() ? kOutputFailedOld
                                                 : kOutputFailedNew;
  if (!replacement_ && file_ > STDERR_FILENO) ::close(file_);
  replacement_.reset();
  file_ = -1;
  const UserText said = say(what, path_, reason(error));
  throw OutputError(error == ENOSPC || error == EDQUOT ? say(kOutputMakeRoom, said) : said);
}

std::string written_path(const std::string& path) { return target_of(path).first.string(); }

bool replaces_input(const std::string& output, const std::string& input) {
  std::error_code none;
  const std::string read = input == "-" ? "/dev/stdin" : input;
  return output != "-" && fs::is_regular_file(output, none) && fs::equivalent(output, read, none);
}

void write_file(const std::string& path, std::string_view bytes, Readers readers) {
  OutputFile file(path, readers);
  file.write(bytes);
  file.close();
}

}  // namespace netsplit
