#pragma once
// Counts the cores that this process may use. On a shared machine, these may be fewer than the machine has.

#include <string>

namespace netsplit {

/// The paths to read. Tests override them.
struct CoresOf {
  /// The folder of Linux's control groups, and the file that lists the groups of this process.
  std::string groups = "/sys/fs/cgroup", own = "/proc/self/cgroup";
};

/// Returns the smaller of the CPU affinity (taskset, cpusets) and the control groups' quota (containers). At
/// least 1.
unsigned usable_cores(const CoresOf& of = {});

}  // namespace netsplit
