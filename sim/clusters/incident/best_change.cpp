// Chooses the change that would have helped in an incident, and lets the rule of `review` judge it.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/incident/what_if.hpp"

namespace netsplit::incident {
namespace {

/// Each comparison runs the whole catalogue twice, so there are few, and a large cluster has a smaller one.
constexpr std::size_t kMostCompared = 2, kMostComparedMembers = 5;

bool is_rejected(const advice::Advice& runs) {
  const advice::Assessment &own = runs.rows[advice::kOwnRow], &changed = runs.rows[runs.focus];
  return (own.is_safe() && !changed.is_safe()) || added_single_point(own, changed, runs.study).has_value();
}

/// A quorum is a number of members, so it fits only the true size.
std::size_t compared_members(const Incident& incident, const config::Parameters& own) {
  const std::size_t members = incident.present(incident.period.from).size();
  return own.of_strategy.contains("quorum-size") ? members
                                                 : std::clamp<std::size_t>(members, 2, kMostComparedMembers);
}

}  // namespace

bool has_more_harm(const WhatIf& change, const WhatIf& own) {
  return std::ranges::any_of(change.worst_by_tie, [&](const auto& one) {
    const auto known = own.worst_by_tie.find(one.first);
    if (known == own.worst_by_tie.end()) return false;
    const Outcome& now = known->second;
    // Two clusters have no count of lost members.
    return one.second.ending > now.ending ||
           (one.second.lost > now.lost && now.ending != advice::Ending::unsafe_at_end);
  });
}

bool does_better(const WhatIf& change, const WhatIf& own) {
  if (change.endings.empty() || own.endings.empty()) return false;
  const Outcome& worst = change.endings.rbegin()->first;
  return worst.ending <= advice::Ending::degraded && worst < own.endings.rbegin()->first &&
         !has_more_harm(change, own);
}

std::optional<BetterChange> best_change(const std::vector<WhatIfTable>& tables, const Incident& incident,
                                        const ChangeComparer& compare) {
  std::vector<BetterChange> better;
  // The last table assumes least about the end of the fault.
  for (std::size_t t = tables.size(); t-- > 0 && better.empty();)
    for (std::size_t r = 1; r < tables[t].rows.size(); ++r) {
      const auto is_harmed = [&](const WhatIfTable& other) {
        INVARIANT(other.rows.size() == tables[t].rows.size(), "all tables have the same settings");
        return has_more_harm(other.rows[r], other.rows.front());
      };
      if (does_better(tables[t].rows[r], tables[t].rows.front()) && std::ranges::none_of(tables, is_harmed))
        better.push_back({t, r});
    }
  if (better.empty()) return {};
  const std::vector<WhatIf>& rows = tables[better.front().table].rows;
  std::ranges::stable_sort(better, {},
                           [&](const BetterChange& one) { return rows[one.row].endings.rbegin()->first; });
  better.resize(std::min(better.size(), kMostCompared));
  const config::Settings own{{incident.system->family}, rows.front().parameters};
  for (BetterChange& one : better) {
    if (compare)
      one.comparison = compare(own, rows[one.row].parameters, compared_members(incident, own.parameters));
    one.is_rejected = one.comparison && is_rejected(*one.comparison);
    if (!one.is_rejected) return std::move(one);
  }
  return std::move(better.front());
}

}  // namespace netsplit::incident
