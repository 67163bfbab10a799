#pragma once
// The one rule for "this run ends worse than that one". `why` and the window apply it to two endings.
// `review` sums up many runs first, and applies its threshold to the sums.

#include <algorithm>
#include <string>
#include <vector>

#include "sim/report/measures/run_ending.hpp"

namespace netsplit {

/// Whether `one` exceeds `other` by more than a tenth, and by more than `least`. Seeds alone give smaller
/// differences.
template <class Number>
constexpr bool is_clearly_more(Number one, Number other, Number least = {}) {
  return one > other + std::max(least, other / 10);
}

/// The amounts are those of the later ending. Each is new, or clearly more than before.
struct Worsening {
  std::vector<RunEnding::Amount> harms{}, anomalies{};
  /// Only new ones, because a state has no size.
  std::vector<RunEnding::Amount> bad_states{};
  std::optional<RunEnding::Amount> killed_members{}, outage{};
  bool fails_more_requests = false;
  /// The measures of the harms that the former ending lacks, and then those of `bad_states`.
  std::vector<std::string> new_failures{};

  bool has_new_harm() const { return new_failures.size() > bad_states.size(); }
};

/// The endings may have different measures. They are matched by name.
Worsening worsening(const RunEnding& was, const RunEnding& is);

}  // namespace netsplit
