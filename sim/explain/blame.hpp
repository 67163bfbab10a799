#pragma once
// Finds the faults that caused an expectation to fail, from reruns that each omit one fault.

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "sim/base/ids.hpp"

namespace netsplit {

/// The result of the same run without this fault.
struct TriedWithout {
  FaultId fault = kNoFault;
  bool fails_as_well = false;
  /// Operations of clients that failed because of the fault: Toll::failed.
  std::uint64_t cost = 0;
};

/// Returns the causes with the highest cost to clients. Empty if no fault is a cause. A fault is a cause if
/// the expectation does not fail without it. If none of several faults passes this test, each may be
/// sufficient alone. Only then is `fails_without_all` called: if it returns false, all are causes.
std::vector<FaultId> culprits(std::span<const TriedWithout> tried,
                              const std::function<bool()>& fails_without_all);

}  // namespace netsplit
