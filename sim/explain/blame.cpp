#include "sim/explain/blame.hpp"

#include <algorithm>

namespace netsplit {

std::vector<FaultId> culprits(std::span<const TriedWithout> tried,
                              const std::function<bool()>& fails_without_all) {
  const bool any_alone =
      std::any_of(tried.begin(), tried.end(), [](const TriedWithout& t) { return !t.fails_as_well; });
  if (!any_alone && (tried.size() < 2 || fails_without_all())) return {};
  std::uint64_t most = 0;
  std::vector<FaultId> found;
  for (const TriedWithout& one : tried) {
    if ((any_alone && one.fails_as_well) || one.cost < most) continue;
    if (one.cost > most) found.clear();
    most = one.cost;
    found.push_back(one.fault);
  }
  return found;
}

}  // namespace netsplit
