#pragma once
// Compares two runs: where they diverge, and how their results differ.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/playback/player.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/better.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::gui {

/// A measure of a finished run, the same as in a batch.
struct Measured {
  std::string name;
  Unit unit = Unit::none;
  bool is_flag = false;
  Better better = Better::neutral;
  /// Empty if the value is unknown, such as a statistic without samples.
  std::optional<std::int64_t> value;
  /// The column heading used in batch tables.
  UserText title{};
  /// The kind of failure that a non-zero value means, as in `compare`.
  batch::Failing failing = batch::Failing::none;
  /// It says whether a property holds at the end.
  bool is_state = false;
  batch::MeasureKind kind = batch::MeasureKind::amount;
};

/// A completely recorded run and its measures.
struct Outcome {
  std::shared_ptr<const Recording> recording;
  std::vector<Measured> measures;
  /// Empty if the run has crashed.
  RunEnding ending{};
};

/// Returns the outcome of a recorded run. Leaves the player at the end of the run.
Outcome outcome_of(Player& player, const std::vector<std::string>& names = {});
/// Plays a run and measures it.
Outcome outcome_of(std::shared_ptr<const Blueprint> blueprint, const std::vector<std::string>& names = {});

/// The positions of the first entries in which two runs differ. A position past the end of a recording means
/// that the run has no more entries.
struct Divergence {
  std::uint32_t first = 0, second = 0;
  SimTime time{};
};
/// Nothing if the runs are the same.
std::optional<Divergence> divergence(const Recording& first, const Recording& second);

/// The first mark, fault or crash that happened in only one of two runs, or at clearly different times. Small
/// time shifts and differences in messages do not count.
struct Difference {
  SimTime time{};
  /// The event's entry in each run. kNone for a run in which it never happened.
  std::uint32_t first = kNone, second = kNone;
};
/// Returns nothing if the runs have no such difference.
std::optional<Difference> first_difference(const Recording& first, const Recording& second);

/// One measure or verdict, compared between the two runs.
struct Delta {
  /// The displayed name and both values.
  std::string name, first, second;
  /// 1 if the first run is better, -1 if the second is, 0 if neither is.
  int better = 0;
  bool is_verdict = false;
};
/// Lists the differences between two runs, in this order:
/// - the gravest failure that disqualifies one run, as in `compare`: the verdicts against that run, or the
///   measure itself if there are none;
/// - the other verdicts and measures in which one run is better;
/// - the remaining verdicts and measures that differ.
/// Omits measures that only one run has.
std::vector<Delta> deltas(const Outcome& first, const Outcome& second, Language language);

/// Selects at most `most` deltas for a summary: the first one, and the verdicts that differ. If it must drop
/// some, each run that had a delta against it keeps at least one. `all` comes from deltas(). Requires most >=
/// 2.
std::vector<Delta> judging(const std::vector<Delta>& all, std::size_t most);

}  // namespace netsplit::gui
