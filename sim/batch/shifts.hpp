#pragma once
// Compares two sets of runs, before and after a change: which measures have moved, and whether chance
// explains that. docs/reference/compare.md states the method.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/batch/columns.hpp"
#include "sim/batch/statistics.hpp"

namespace netsplit::batch {

/// A graver measure decides before the others.
enum class Gravity : std::uint8_t { none, stop, lost_data, violation };

/// One measure of a subject, by seed.
struct Series {
  struct Value {
    double value = 0;
    /// A row of the plan that shows it.
    std::uint64_t run = 0;
  };
  /// Its key identifies the measure.
  Column column;
  /// Any other than `none` marks a harm, which no run should have.
  Gravity gravity = Gravity::none;
  std::map<std::uint64_t, Value> by_seed{};
};

/// A scenario with one setting, or a fault of a study.
struct Examined {
  /// `key` finds it in the other file.
  std::string key, title;
  std::vector<Series> series{};
};

/// A greater value is a worse one.
enum class Direction : std::uint8_t { same, better, worse };

struct Shift {
  Column column;
  double before = 0, after = 0;
  /// After minus before.
  Estimate difference{};
  /// The values come from the seeds that both sides have. `agreeing` of them have moved like the mean.
  bool is_paired = false;
  std::size_t agreeing = 0;
  /// How probable such a difference is between equal sides.
  double chance = 1;
  /// The test holds after Holm's correction for all shifts. A harm that has grown needs no correction.
  bool is_significant = false;
  Gravity gravity = Gravity::none;
  /// A harm that no run had before. It counts as worse without a test.
  bool is_new_harm = false;
  /// `same` unless it is significant or a new harm, and for a column without a direction.
  Direction direction = Direction::same;
  /// The rows of the two plans that show it best.
  std::uint64_t run_before = 0, run_after = 0;
};

struct Change {
  std::string key, title;
  /// The worst direction of the gravest shifts that have moved, and their gravity. It is not `better` if
  /// a graver harm has grown at all.
  Direction direction = Direction::same;
  Gravity gravity = Gravity::none;
  /// Only the measures that differ, in the order of the series.
  std::vector<Shift> shifts{};
};

/// Returns a change for each subject that both sides have, in the order of `after`. It compares the measures
/// that both have.
std::vector<Change> changes_between(const std::vector<Examined>& before, const std::vector<Examined>& after);

/// The stored runs of a batch.
struct StoredBatch {
  const Prepared& prepared;
  const Store& store;
};
/// Returns a subject for each configuration of `own`, with the measures that tell rows apart in either batch.
/// If both batches have one setting, a scenario alone is the key. `wanted` are the keys of further columns.
/// Less of them is better, unless they have a direction.
std::vector<Examined> examined_in(const StoredBatch& own, const StoredBatch& other,
                                  const std::vector<std::string>& wanted, Language language);

}  // namespace netsplit::batch
