// The edges between rows and marks. A path that reaches a mark goes on with the mark's reason.

#include <utility>

#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {

RowId Walker::mark_before(RowId id) const {
  for (RowId row = id, child = kNoRow;
       row != kNoRow && at(row).node == at(id).node && at(row).time == at(id).time;
       child = std::exchange(row, at(row).parent)) {
    RowId last = kNoRow;
    for (RowId next = first_child_[row]; next < child; next = next_sibling_[next])
      if (at(next).kind == Row::Kind::mark && at(next).mark() < story_.marks().size() &&
          at(next).time == at(id).time)
        last = next;
    if (last != kNoRow) return last;
  }
  return kNoRow;
}

Cause Walker::cause_of_change(RowId row) {
  if (const auto known = of_change_.find(row); known != of_change_.end()) return known->second;
  Cause cause = cause_of(row);
  // The node that met the trouble may have told what it did about it.
  if (const RowId first = cause.is_found() ? cause.stages.front().span.row : row;
      depth_ != 0 && at(first).kind == Row::Kind::fired)
    if (const RowId told = mark_before(first); told != kNoRow) cause = after(event(told), std::move(cause));
  if (const RowId mark = mark_before(row); mark != kNoRow && cause.is_found()) {
    cause = after(event(mark), std::move(cause));
  } else if (mark != kNoRow) {
    cause = cause_of_mark(mark);
  } else if (!cause.is_found() && at(row).kind == Row::Kind::wrote) {
    if (const RowId earlier = troubled_mark_before(row); earlier != kNoRow) cause = cause_of_mark(earlier);
  }
  return depth_ == 0 ? cause : of_change_[row] = cause;
}

Cause Walker::cause_of_mark(RowId mark) const {
  const std::vector<FaultId>& faults = story_.marks()[at(mark).mark()].faults;
  Cause cause = ending(Cause::End::mark, mark);
  cause.fault = faults.size() == 1 ? faults.front() : kNoFault;
  return cause;
}

/// The nearest mark on the row's path to which a fault has led. kNoRow if there is none.
RowId Walker::troubled_mark_before(RowId row) const {
  constexpr int kFarthest = 40;
  const RowId origin = origin_of(row);
  RowId id = row;
  for (int steps = 0; steps < kFarthest && id != kNoRow && id >= origin; ++steps, id = at(id).parent) {
    if (id != row && at(id).kind != Row::Kind::sent && at(id).kind != Row::Kind::armed) continue;
    if (const RowId mark = mark_before(id); mark != kNoRow && !story_.marks()[at(mark).mark()].faults.empty())
      return mark;
  }
  return kNoRow;
}

std::optional<Cause> Walker::cause_of_answer(RowId row) {
  for (const RowId origin = origin_of(row); row != origin; row = at(row).parent) {
    if (at(row).kind != Row::Kind::read || at(row).link == kNoRow) continue;
    const RowId mark = troubled_mark_before(at(row).link);
    if (mark == kNoRow) break;
    return after(event(row), cause_of_mark(mark));
  }
  return {};
}

Cause Walker::history_of(RowId row, std::uint32_t behind) {
  // The requests and replies of a client form one path that begins with the run.
  constexpr std::size_t kMostStages = 8;
  if (at(row).kind == Row::Kind::ended && at(row).outcome() != Outcome::ok)
    if (Cause cause = cause_of_failure(row); cause.is_found()) return cause;
  std::vector<Stage> stages;
  std::optional<Cause> end;
  for (RowId id = row; !end && id != kNoRow && stages.size() < kMostStages; id = at(id).parent) {
    const Row& one = at(id);
    if (one.kind != Row::Kind::call && one.kind != Row::Kind::armed) stages.push_back(event(id));
    const bool is_effect = one.kind == Row::Kind::sent || one.kind == Row::Kind::armed;
    const RowId mark = id == row ? graph_.row_of_mark(behind) : is_effect ? mark_before(id) : kNoRow;
    // A timer that was due during a pause fires at its end.
    const bool is_resumption = one.kind == Row::Kind::fired || one.record == RecordKind::resumed;
    const Trouble* const pause =
        is_resumption ? story_.trouble_of(one.node, one.time, one.time, Trouble::Kind::paused) : nullptr;
    end = mark != kNoRow ? cause_of_mark(mark) : trouble_at(id);
    if (const FaultId fault = pause != nullptr ? pause->by : one.fault; !end && fault != kNoFault)
      end = Cause{Cause::End::source, id, fault};
    if (one.kind == Row::Kind::fired && one.timer_use() == Row::kRepeats) break;
  }
  Cause cause = end.value_or(Cause{Cause::End::source, row});
  cause.stages.insert(cause.stages.begin(), stages.begin(), stages.end());
  return cause;
}

}  // namespace netsplit::causes
