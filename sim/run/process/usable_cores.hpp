#pragma once
// How many cores this process may use: on a machine that it shares, fewer than there are.

#include <string>

namespace netsplit {

/// Where it is looked up; other places are for tests.
struct CoresOf {
  /// The folder of Linux's control groups, and the file that says in which ones this process is.
  std::string groups = "/sys/fs/cgroup", own = "/proc/self/cgroup";
};

/// The least of what the process is bound to (taskset, cpusets) and what its control groups grant it
/// (containers). At least 1.
unsigned usable_cores(const CoresOf& of = {});

}  // namespace netsplit
