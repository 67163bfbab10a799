#pragma once
// The words and the JSON for the ending of a run. The words begin in lower case and have no full stop.

#include "sim/report/measures/run_ending.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit {

/// "two clusters for 58 s", "249 confirmed writes lost".
UserText amount_text(const RunEnding& ending, const RunEnding::Amount& amount, const Blueprint& blueprint);
/// "no leader for 1.58 s". If that is only the start of the run, the longest bad state instead. May be empty.
UserText main_result_text(const RunEnding& ending, const Blueprint& blueprint);
/// The bad state that says most: a full stop, a violation, or else that of the lowest layer. May be null.
const batch::MeasureEntry* leading_state(const RunEnding& ending);
/// "at the end: blocked". Empty without a bad state.
UserText bad_state_text(const RunEnding& ending);
/// "no answer for 12 s, until the end"
UserText until_end_text(const UserText& time);
/// "3 of 397 requests fail"
UserText requests_text(const RunEnding::Requests& requests);
/// "3 of 400 requests still wait for an answer"
UserText waiting_text(const RunEnding::Requests& requests);
/// Everything except the harm and the anomalies. May be empty.
UserText ending_text(const RunEnding& ending, const Blueprint& blueprint);

/// The key "outcome" of a report.
Json ending_json(const RunEnding& ending);

}  // namespace netsplit
