#pragma once
// Two runs side by side: where they part, and what they came to.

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

namespace netsplit::gui {

/// A measure of a run that is over, as batches have it.
struct Measured {
  std::string name;
  Unit unit = Unit::none;
  bool is_flag = false;
  Better better = Better::neutral;
  /// Nothing while it is not known: a statistic of no values.
  std::optional<std::int64_t> value;
  /// As tables of batches head it.
  UserText title{};
  /// What speaks against the run if it is not 0, as `compare` has it.
  batch::Failing failing = batch::Failing::none;
};

/// A run on record to its end, and its measures.
struct Outcome {
  std::shared_ptr<const Recording> recording;
  std::vector<Measured> measures;
};

/// The outcome of a recorded run. The player stands at its end then.
Outcome outcome_of(Player& player, const std::vector<std::string>& names = {});
/// Plays a run and measures it.
Outcome outcome_of(std::shared_ptr<const Blueprint> blueprint, const std::vector<std::string>& names = {});

/// The first entries in which two runs are not the same; an entry past the end of a recording: that run did
/// nothing more.
struct Divergence {
  std::uint32_t first = 0, second = 0;
  SimTime time{};
};
/// Nothing if the runs are the same.
std::optional<Divergence> divergence(const Recording& first, const Recording& second);

/// The first thing that happened in one of two runs and not, or at quite another time, in the other one: a
/// mark, a fault, a crash. Small shifts of time, and messages that went otherwise, are none.
struct Difference {
  SimTime time{};
  /// The entry in the run in which it came first; in the other one kNone, or the entry where it came later.
  std::uint32_t first = kNone, second = kNone;
};
/// Nothing if the same happened in both.
std::optional<Difference> first_difference(const Recording& first, const Recording& second);

/// One measure of both, or a verdict.
struct Delta {
  /// In words, and both values.
  std::string name, first, second;
  /// Whether the first is the better one: 1 it is, -1 the second is, 0 neither.
  int better = 0;
  bool is_verdict = false;
};
/// First what speaks against one of the two however good it is else, as for `compare`: the expectations that
/// say the same, or where none does the measure. Then the other verdicts, and the measures in which they
/// differ: those of which one is better before the rest. Measures that only one has are left out.
std::vector<Delta> deltas(const Outcome& first, const Outcome& second, Language language);

/// Those that judge the two at a glance: what speaks against one of them, and every expectation that came out
/// differently. Where there are more than `most`, each of the two still has something against it that had.
/// `all`: of deltas(). Requires most >= 2.
std::vector<Delta> judging(const std::vector<Delta>& all, std::size_t most);

}  // namespace netsplit::gui
