#pragma once
// Measures the time that a process and its descendants compute or sleep. Waiting for a processor or a disk
// does not count, so the result does not depend on the load of the machine.

#include <sys/types.h>

#include <chrono>
#include <optional>

#include "sim/base/time.hpp"

namespace netsplit::programs {

class OwnTime {
 public:
  explicit OwnTime(pid_t root = -1) : root_(root) {}

  /// The time since construction. Call it at least once a second. It samples /proc four times a second at
  /// most, and counts all time on a system without it.
  Duration elapsed();

 private:
  pid_t root_;
  std::chrono::steady_clock::time_point sampled_ = std::chrono::steady_clock::now();
  Duration sum_{0};
  /// The processor time at the last sample.
  std::optional<Duration> computed_;
};

}  // namespace netsplit::programs
