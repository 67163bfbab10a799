#include "sim/programs/own_time.hpp"

#include <algorithm>

#include "sim/base/platform.hpp"

namespace netsplit::programs {

Duration OwnTime::elapsed() {
  constexpr Duration kSampleInterval = std::chrono::milliseconds{250};
  const auto now = std::chrono::steady_clock::now();
  if (now - sampled_ < kSampleInterval) return sum_;
  const platform::ProcessTree state = platform::process_tree(root_);
  const Duration computed = std::max(state.computed - computed_.value_or(state.computed), Duration{0});
  // A longer gap means that this process was suspended or starved.
  const Duration passed = std::min<Duration>(now - sampled_, 2 * kSampleInterval);
  sum_ += state.is_active ? std::min(computed, passed) : passed;
  computed_ = state.computed;
  sampled_ = std::chrono::steady_clock::now();
  return sum_;
}

}  // namespace netsplit::programs
