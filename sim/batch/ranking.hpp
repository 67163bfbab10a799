#pragma once
// Ranks the rows of a comparison: by harm, by the user's expectations, by bad ends, and then by the columns.
// docs/reference/compare.md defines the rules.

#include <cstdint>
#include <span>
#include <vector>

#include "sim/batch/columns.hpp"
#include "sim/batch/differences.hpp"
#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// The failures of one row in all scenarios.
struct Failures {
  /// Scenarios with harm, and the sum of their kinds of harm.
  std::size_t harmed_scenarios = 0, harms = 0;
  std::size_t runs = 0, bad_ends = 0, went_well = 0;
  bool is_warned = false, is_left_to_operator = false, is_historical = false;
  /// Some scenario has no run with a result.
  bool lacks_runs = false;
  /// A run failed a constraint that can be met.
  bool breaks_constraint = false;
  /// The crash of a minority always ended badly.
  bool stops_after_crash = false;
  /// Scenarios in which a constraint failed in most runs.
  std::size_t unmet_scenarios = 0;
};
Failures failures_of(std::span<const Table> tables, std::size_t row);

struct Standings {
  enum class Result : std::uint8_t {
    recommended,
    no_runs,    ///< some row has no run with a result
    warned,     ///< every row that decides has a warning
    harm,       ///< the leaders did harm in every scenario
    bad_end,    ///< the leaders failed where a row that cannot be recommended did better
    equal,      ///< all rows are leaders
    chance,     ///< only failures that may be chance separate the rows
    few_seeds,  ///< a row is better in some column, and its failures may be chance
    trade_off,  ///< each leader is worse than another one in some column
    unmet,      ///< the leaders fail a constraint in most runs of some scenario
  };
  Result result = Result::no_runs;
  /// All rows, the best first.
  Rows order;
  /// Each is a subset of the previous, with the preferred row first. Candidates have no warning, need no
  /// operator and are not historical. Finalists pass the rules for harm, expectations and bad ends. Leaders
  /// win the columns.
  Rows candidates, finalists, leaders;
  /// Candidates that are not finalists only because of failures that may be chance.
  Rows unlucky;
  Rows worst;
};

/// Splits the rows into those that ran under the same conditions, in the order of the plan.
std::vector<Rows> groups_of(const Table& table);
/// Ranks one group by the runs of all tables. Requires tables that rank() has filled.
Standings standings_of(std::span<const Table> tables, const Rows& group);
/// Returns by position in `rows`: 1 for the best of these rows in Table::ranked[column], -1 for the worst,
/// otherwise 0. All are 0 if the seeds show no difference.
std::vector<int> places_in(const Table& table, std::size_t column, const Rows& rows);

/// Returns the time that a label such as "20s" names, if it is one.
std::optional<Duration> time_of_label(std::string_view label);

/// Marks the cells and rows of a table that has all its cells, and finds its contrast and its worst seed.
/// `readings` are by column and row.
void rank(std::vector<std::vector<Readings>> readings, std::uint64_t seeds, Table& table);

}  // namespace netsplit::batch
