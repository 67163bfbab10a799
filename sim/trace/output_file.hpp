#pragma once
// A file that is written while a run goes on. It is there once it is whole: until then the one that it
// replaces stays as it was, also on a full disk, and however the program ends.

#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

class Replacement;

/// A file cannot be written: missing folder, no permission, disk full. The user's to mend (exit 2).
class OutputError : public std::runtime_error {
 public:
  explicit OutputError(UserText message) : std::runtime_error(message.en), message_(std::move(message)) {}
  const UserText& message() const { return message_; }

 private:
  UserText message_;
};

/// The permissions of a new file: the usual ones of the umask or the replaced file, or only the owner's.
enum class Readers : std::uint8_t { usual, owner };

class OutputFile {
 public:
  /// "-" is standard output. Devices, pipes and "/dev/stdout" are written as they are; behind a link it is
  /// the file where it leads. Throws OutputError.
  explicit OutputFile(std::string path, Readers readers = Readers::usual);
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;
  /// Gives up what was not closed.
  ~OutputFile();

  /// Buffered: an error may show later. Throws OutputError, after which nothing more can be written.
  void write(std::string_view bytes);
  /// Puts the whole file in its place. Throws OutputError.
  void close();
  const std::string& path() const { return path_; }

 private:
  void flush();
  [[noreturn]] void fail(int error);

  std::string path_;
  /// None of a device or a pipe.
  std::unique_ptr<Replacement> replacement_;
  int file_ = -1;
  std::string buffer_;
};

/// Writes all of it, or nothing. Throws OutputError.
void write_file(const std::string& path, std::string_view bytes, Readers readers = Readers::usual);

/// The file that would be written under this name: where its links lead, also if nothing is there yet.
std::string written_path(const std::string& path);

/// Whether who writes to `output` replaces what is read as `input`, under whatever name; "-" is a standard
/// stream. Devices and pipes are nobody's.
bool replaces_input(const std::string& output, const std::string& input);

}  // namespace netsplit
