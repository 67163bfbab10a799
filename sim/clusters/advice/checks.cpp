#include "sim/clusters/advice/checks.hpp"

#include <algorithm>
#include <cmath>

namespace netsplit::advice {
namespace {

/// A repair would help the rivals too, so they are compared with the winner before it.
const Assessment& winner_of_rule(const Advice& advice) {
  return advice.rows[advice.unrepaired.value_or(advice.focus)];
}

std::optional<Evidence> restart_evidence(const Advice& advice, const Assessment& row) {
  std::optional<Evidence> shared;
  for (const FaultIndex f : advice.study.faults.ids()) {
    const Fault& fault = advice.study.faults[f];
    const EqualRuns& own = row.cells[f].equal;
    if (fault.kind != FaultKind::restart || fault.is_aside || !own.worst || !own.has_split_brain()) continue;
    if (!winner_of_rule(advice).cells[f].equal.has_split_brain()) return Evidence{f, *own.worst};
    if (!shared) shared = Evidence{f, *own.worst};
  }
  return shared;
}

}  // namespace

bool fails(const Assessment& row, Check check) {
  switch (check) {
    case Check::availability: return !row.is_available();
    case Check::safety: return !row.is_safe();
    case Check::single_point: return row.single_point.has_value();
    case Check::goal: return !row.missed.empty();
    case Check::restarts: return row.equal_restart_splits > 0;
    case Check::outage: break;
  }
  return false;
}

std::optional<Evidence> evidence_of(const Advice& advice, RowIndex row, Check check) {
  switch (check) {
    case Check::safety: return advice.rows[row].unsafe;
    case Check::single_point: return advice.rows[row].single_point;
    case Check::restarts: return restart_evidence(advice, advice.rows[row]);
    case Check::availability:
    case Check::goal:
    case Check::outage: break;
  }
  return {};
}

Check deciding_check(const Advice& advice, RowIndex row) {
  const Assessment& own = advice.rows[row];
  const bool splits_more = own.equal_restart_splits > winner_of_rule(advice).equal_restart_splits;
  for (const Check check : kPassOrFail)
    if (fails(own, check) && (check != Check::restarts || splits_more)) return check;
  return Check::outage;
}

std::optional<batch::Estimate> yearly_outage(const Assessment& row) {
  std::vector<double> minutes;
  for (const std::optional<double>& of_seed : row.minutes) {
    if (!of_seed) return {};
    minutes.push_back(*of_seed);
  }
  return batch::estimate(minutes);
}

std::optional<batch::Estimate> further_outage(const Assessment& row, const Assessment& other) {
  if (!yearly_outage(row) || !yearly_outage(other)) return {};
  return batch::paired(row.minutes, other.minutes).difference;
}

bool may_be_chance(const batch::Estimate& difference) {
  return difference.count < 2 || std::fabs(difference.mean) <= difference.half_width;
}

}  // namespace netsplit::advice
