#pragma once
// The comparison of a scenario's configurations, as plain data: a row for each, its columns' means, who is
// best and worst, and what tells the first two apart.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/caution.hpp"
#include "sim/batch/columns.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/statistics.hpp"
#include "sim/batch/store.hpp"

namespace netsplit::batch {

struct TableCell {
  /// The estimate over the runs where there is a value.
  std::optional<Estimate> estimate;
  /// Runs in which it never came, and runs that tell anything.
  std::size_t never = 0, runs = 0;
  /// Runs in which it was true already when its time began to count.
  std::size_t already = 0;
  /// Of a latency, which only operations have that ended well: the share of all others.
  double not_ok = 0;
  /// Nothing in the column is better (worse), as far as the seeds can tell.
  bool is_best = false, is_worst = false;
  /// Runs in which the value is not 0.
  std::size_t not_zero = 0;
  /// For a value that grows or shrinks with the length of a run: the same without that effect. Nothing if all
  /// rows have one length.
  std::optional<double> levelled{};
};

enum class Mark : std::uint8_t { none, best, worst };

struct TableRow {
  /// Position in Prepared::configurations.
  std::size_t configuration = 0;
  std::vector<std::string> labels;
  std::vector<TableCell> cells;
  Caution caution;
  /// The columns in which it is among the best, minus those in which it is among the worst.
  int score = 0;
  Mark mark = Mark::none;
  /// Identifies the conditions that its variant sets.
  std::string variant_conditions{};
};

/// The first best row against the best of those that differ from it, in the first column that tells them
/// apart.
struct Contrast {
  std::size_t first = 0, second = 0;
  Column column;
  Paired paired;
};

/// The run with the most of what must never be; where there was none of that, the one with the worst value of
/// the first column in which rows differ and more is good or bad.
struct WorstSeed {
  std::size_t row = 0;
  Column column;
  /// Row of the plan.
  std::uint64_t run = 0;
  double value = 0;
};

/// A measure beside the columns, by row.
struct Beside {
  Column column;
  std::vector<TableCell> cells;
};

/// One column of one configuration, by seed. Runs without a result are missing.
using Readings = std::vector<Reading>;

/// A column that counts for the ranking, whether or not it fits into the table.
struct RankedColumn {
  Column column;
  /// By row.
  std::vector<TableCell> cells;
  std::vector<Readings> readings;
};

struct Table {
  std::size_t scenario = 0;
  /// The names of the labels: "variant", "strategy", "timeout".
  std::vector<UserText> label_names;
  std::vector<Column> columns;
  std::vector<TableRow> rows;
  std::optional<Contrast> contrast;
  std::optional<WorstSeed> worst_seed;
  /// Columns that did not fit, and how long what should not be was so, where that is not 0 everywhere.
  std::vector<Beside> beside;
  /// Runs that are there, all that there should be, and those of which nothing can be said.
  std::uint64_t runs = 0, planned = 0, broken = 0;
  /// Whether two seeds of a row ever gave different runs: else nothing there is drawn.
  bool is_drawn = false;
  /// By label: it is a condition, not a choice. Rows compete only with rows under the same conditions.
  std::vector<bool> conditions{};
  std::vector<RankedColumn> ranked{};
  std::uint64_t seeds = 1;
  /// The tables of the plan. They share the chance of error.
  std::size_t tables = 1;
  /// By row: the mean number of messages. Empty if the plan has several scenarios.
  std::vector<double> messages{};
};

/// Returns the table with the columns that did not fit a terminal.
Table with_all_columns(Table table);

/// Rows in the order of the plan. A column tells rows apart by the differences paired by seed; times that
/// never came count as later than all others. At most 5 % of the tables with equal rows have a best cell.
Table make_table(const Prepared& prepared, const Store& store, std::size_t scenario,
                 std::vector<Column> columns, Language language = Language::english);
/// The same with as many of the columns as fit: the last ones go beside them until `fits` says so or two are
/// left. Marks are those of all columns.
Table make_table(const Prepared& prepared, const Store& store, std::size_t scenario,
                 std::vector<Column> columns, const std::function<bool(const Table&)>& fits,
                 Language language = Language::english);

/// One cell of the matrix of scenarios and configurations: one column's values over the seeds.
struct MatrixCell {
  TableCell cell;
  /// Not the same under every seed.
  bool differs = false;
  /// There was harm with some seed.
  bool is_bad = false;
  /// Something that should not be still was so in the end, under some seed.
  bool is_stuck = false;
};

/// A kind of harm, and the configurations that did it.
struct Doubled {
  /// "two clusters", "dos clústeres"
  UserText name;
  /// By configuration: under some seed of some scenario.
  std::vector<bool> under;
};

struct Matrix {
  Column column;
  /// All that are measured, in the order of the stacks.
  std::vector<Doubled> doubled;
  /// Bad states that some run still had in the end: "blocked".
  std::vector<UserText> stuck;
  /// By configuration of each scenario, as the first scenario has it.
  std::vector<std::string> labels;
  /// The same in its parts, as a table's rows have them.
  std::vector<std::vector<std::string>> parts;
  /// By scenario.
  std::vector<std::vector<MatrixCell>> rows;
  /// By configuration: runs of all scenarios, and those that ended well, as Caution has it. Empty if nothing
  /// is measured that could go wrong.
  std::vector<std::size_t> runs, well;
};

Matrix make_matrix(const Prepared& prepared, const Store& store, Column column,
                   Language language = Language::english);

/// Returns the labels of a scenario's configurations: the variant, if there are several, and a value of each
/// axis.
std::vector<std::vector<std::string>> row_labels(const Prepared& prepared, std::size_t scenario,
                                                 Language language);

/// "static-quorum(quorum-size=3)" as a label: "static-quorum 3".
std::string label_of_setting(const std::string& setting);

}  // namespace netsplit::batch
