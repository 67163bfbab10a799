#include "sim/batch/stored_runs.hpp"

#include <algorithm>

namespace netsplit::batch {

RunEnding StoredRuns::ending(std::uint64_t run) {
  return endings_.read([&](std::uint32_t measure) { return value_at(run, measure); });
}

std::optional<std::int64_t> StoredRuns::value(std::uint64_t run, std::string_view measure) {
  const auto known = prepared_.measure_by_name.find(measure);
  return known == prepared_.measure_by_name.end() ? std::nullopt : value_at(run, known->second);
}

std::optional<std::int64_t> StoredRuns::value_at(std::uint64_t run, std::uint32_t measure) {
  // A total can stop at the largest integer, which a double rounds up.
  constexpr double kLargest = 9e18;
  auto& all = values_[measure];
  if (!all) all = store_.measured(prepared_.measures[measure].name);
  const auto found = std::ranges::lower_bound(*all, run, {}, &StoredValue::run);
  if (found == all->end() || found->run != run || !found->value) return {};
  return static_cast<std::int64_t>(std::clamp(*found->value, -kLargest, kLargest));
}

}  // namespace netsplit::batch
