#pragma once
// Which faults are to blame for an expectation that failed, where the same run was tried without each.

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "sim/base/ids.hpp"

namespace netsplit {

/// What came out in the same run without that fault.
struct TriedWithout {
  FaultId fault = kNoFault;
  bool fails_as_well = false;
  /// Operations of clients that failed because of the fault: Toll::failed.
  std::uint64_t cost = 0;
};

/// A fault without which it fails as well is no cause, unless several would each do: `fails_without_all` is
/// asked only then. Of several causes those that cost the clients most. Empty: no fault is to blame.
std::vector<FaultId> culprits(std::span<const TriedWithout> tried,
                              const std::function<bool()>& fails_without_all);

}  // namespace netsplit
