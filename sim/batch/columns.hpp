#pragma once
// The columns of a comparison: what is read of each run, how it is headed, and whether more of it is good.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::batch {

struct Column {
  enum class Kind : std::uint8_t {
    measure,    ///< `of`: a measure's name
    took,       ///< how long until expectation `number` came true; it may never, or have been true already
    held,       ///< whether expectation `number` held
    failed,     ///< share of the operations of history `of` that failed
    as_stated,  ///< whether all expectations were as stated
    points,
    events,
  };
  Kind kind = Kind::measure;
  std::string of;
  std::size_t number = 0;
  /// As --columns has it: "writes.acknowledged-lost", "took(1)", "held(2)", "failed(register)", "as-stated",
  /// "points".
  std::string key;
  UserText heading;
  /// The unit of a value: seconds for durations, fractions for proportions, US dollars for money.
  Unit unit = Unit::none;
  Better better = Better::neutral;
  /// A value is 0 or 1, and the table counts.
  bool is_flag = false;
  /// That of its measure.
  MeasureMeaning meaning{};

  /// Whether the column counts the runs that met expectations, or the requests that failed.
  bool counts_failures() const {
    return kind == Kind::as_stated || kind == Kind::held || kind == Kind::failed;
  }
};

/// Returns the name of an expectation, or "#2" if it has none. `number` counts from 1.
std::string name_or_number(const ExpectationEntry& entry, std::size_t number);

/// Whether a measure counts something lost: it declares Harm::lost_data, or its name ends in "lost".
bool is_loss(const MeasureEntry& entry);
/// Whether it counts the missing writes, and these are the discarded ones in every run.
bool repeats_lost_writes(const MeasureEntry& entry, const Prepared& prepared, const Store& store);

/// Stored values are whole numbers of parts of a column's unit: how many make one of it.
double scale_of(Unit unit);

/// A column's reading of a run.
struct Reading {
  /// Row of the plan.
  std::uint64_t run = 0;
  std::optional<double> value;
  /// It was waited for and never came: not left out, but counted.
  bool never = false;
  /// It was true already when its time began to count, so that it has none: counted as well.
  bool already = false;
};

/// Of the runs that are there and tell something, in the order of the plan.
std::vector<Reading> readings_of(const Column& column, const Store& store);
/// The same by row of the plan; a run that is not there, or failed a CHECK, reads nothing.
std::vector<Reading> read_column(const Column& column, const Prepared& prepared, const Store& store);

/// Whether the key names a column that is no measure, such as "points" or "took(1)".
bool is_column_of_verdicts(std::string_view key);

/// Columns by their keys, separated by commas. Unknown ones are problems, with the nearest name.
std::vector<Column> columns_of(std::string_view keys, const Prepared& prepared, Problems& problems);

/// Returns a column for each constraint of the scenario whose result is not the same in all runs.
std::vector<Column> constraint_columns(const Prepared& prepared, const Store& store, std::size_t scenario);

/// Chooses columns that tell the configurations of a scenario apart: the verdicts, how long properties held,
/// how long expectations took, what was lost, refused and late; at most `most` of them. Left out is what is 0
/// in every run, unless it is bad.
std::vector<Column> default_columns(const Prepared& prepared, const Store& store, std::size_t scenario,
                                    std::size_t most = 12);

/// For a matrix: how many nodes of a group are left, if that differs within a scenario; else the points.
Column default_cell(const Prepared& prepared, const Store& store);

}  // namespace netsplit::batch
