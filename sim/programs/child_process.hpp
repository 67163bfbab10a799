#pragma once
// A shell command that reads and writes lines. It and its own children end with this object, or with this
// process.

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/time.hpp"

namespace netsplit::programs {

/// Measures the time that a process and its descendants compute or sleep. Waiting for a processor or a disk
/// does not count, so the result does not depend on the load of the machine.
class OwnTime {
 public:
  explicit OwnTime(pid_t root = -1) : root_(root) {}

  /// The time since construction. Call it at least once a second. It samples the processes four times a
  /// second at most, and counts all time on a system that does not report them.
  Duration elapsed();

 private:
  pid_t root_;
  std::chrono::steady_clock::time_point sampled_ = std::chrono::steady_clock::now();
  Duration sum_{0};
  /// The processor time at the last sample.
  std::optional<Duration> computed_;
};

inline constexpr std::size_t kLongestLine = std::size_t{8} << 20U;

class ChildProcess {
 public:
  enum class Reading : std::uint8_t { line, ended, late, too_long };

  /// Throws CheckFailed if the system cannot start a shell.
  ChildProcess(const std::string& command, const std::string& modules);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  /// False after a fork(). The new process must then only destroy this object.
  bool is_own() const;
  /// Queues the bytes.
  void write(std::string_view bytes);
  /// `patience` limits the child's OwnTime since the last write().
  Reading read_line(std::string& line, Duration patience);
  /// Returns the start of what it has written to standard error since the last call.
  std::string take_errors() { return std::exchange(errors_, {}); }
  /// Kills it, and returns its exit code as a shell would.
  int end();

 private:
  void send_some();
  void receive_errors();

  pid_t owner_, child_ = -1;
  /// Sockets. The child's group is killed when the lifeline closes.
  int input_ = -1, output_ = -1, error_output_ = -1, lifeline_ = -1;
  std::string unsent_, received_, errors_;
  OwnTime since_write_;
};

}  // namespace netsplit::programs
