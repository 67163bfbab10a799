#pragma once
// Says in which check of the rule a row loses, and how its outage differs from the winner's.

#include <cstdint>
#include <optional>

#include "sim/batch/statistics.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// In the order of the rule.
enum class Check : std::uint8_t { availability, safety, single_point, goal, restarts, outage };
inline constexpr Check kPassOrFail[] = {Check::availability, Check::safety, Check::single_point, Check::goal,
                                        Check::restarts};

/// Whether the row has the flaw that this check looks for. No row fails Check::outage.
bool fails(const Assessment& row, Check check);
/// The run that shows such a flaw. Of several restarts, it is one that the winner survives, if there is one.
/// Nothing if the flaw needs no run.
std::optional<Evidence> evidence_of(const Advice& advice, RowIndex row, Check check);
/// The first check that speaks against the row. A split brain after a restart counts only if the winner has
/// fewer. Otherwise Check::outage.
Check deciding_check(const Advice& advice, RowIndex row);

/// A smaller difference of outages would print as 0.0, so it counts as none.
inline constexpr double kLeastMinutes = 0.05;

/// The minutes of outage a year, with their 95 % interval over the seeds. Nothing unless the row has run each
/// fault that has a rate, with each seed of the plan.
std::optional<batch::Estimate> yearly_outage(const Assessment& row);
/// The same for the minutes that `row` has more than `other`, seed by seed.
std::optional<batch::Estimate> further_outage(const Assessment& row, const Assessment& other);
/// Whether the interval of a difference includes 0. One seed has no interval, so it proves no difference.
bool may_be_chance(const batch::Estimate& difference);

}  // namespace netsplit::advice
