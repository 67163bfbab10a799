#include "tests/support/waiting.hpp"

#include <regex.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "tests/support/paths.hpp"

namespace netsplit::tests {
namespace {

// POSIX expressions compile much faster than <regex>.
regex_t progress_pattern() {
  std::ifstream file(source_dir() + "/tests/support/progress_lines.txt");
  std::string line;
  regex_t pattern;
  if (!std::getline(file, line) ||
      regcomp(&pattern, ("^" + line + "$").c_str(), REG_EXTENDED | REG_NOSUB) != 0)
    throw std::runtime_error("tests/support/progress_lines.txt has no regular expression");
  return pattern;
}

}  // namespace

bool wait_until(const std::function<bool()>& condition) {
  constexpr int kPollMs = 20;
  for (int waited_ms = 0; !condition(); waited_ms += kPollMs) {
    if (waited_ms >= kHangMs) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{kPollMs});
  }
  return true;
}

bool handles_signal(pid_t process, int signal) {
  std::ifstream status("/proc/" + std::to_string(process) + "/status");
  for (std::string word; status >> word;)
    if (word == "SigCgt:" && status >> word)
      return (std::stoull(word, nullptr, 16) >> (signal - 1) & 1U) != 0;
  return false;
}

bool is_writing_in(pid_t process, const std::string& folder) {
  std::error_code closed;
  for (const auto& file :
       std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/fd", closed))
    if (std::filesystem::equivalent(std::filesystem::read_symlink(file, closed).parent_path(), folder,
                                    closed) &&
        file.file_size(closed) > 0 && !closed)
      return true;
  return false;
}

std::string without_progress(const std::string& messages) {
  static const regex_t pattern = progress_pattern();
  std::istringstream lines(messages);
  std::string kept;
  for (std::string line; std::getline(lines, line);)
    if (regexec(&pattern, line.c_str(), 0, nullptr, 0) != 0) kept += lines.eof() ? line : line + "\n";
  return kept;
}

}  // namespace netsplit::tests
