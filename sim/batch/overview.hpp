#pragma once
// Makes the short table of a comparison: the best rows first, and only the columns in which rows differ.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/batch/ranking.hpp"
#include "sim/batch/table_words.hpp"

namespace netsplit::batch {

/// Returns few kinds of harm that together cover all rows that did harm: the most widespread violations, and
/// then all losses of data. They are positions in Prepared::measures.
std::vector<std::uint32_t> main_harms(std::span<const Table> tables, const Rows& rows,
                                      const Prepared& prepared);
/// Returns a violation that was still true at the end of a run of this row, or null.
const MeasureEntry* lasting_violation(const TableRow& row, const Prepared& prepared);
/// Whether the extreme cells are further apart than chance explains.
bool rows_differ(const RankedColumn& in);
/// Returns the column that counts the nodes that are left, or null if there is not exactly one.
const RankedColumn* nodes_left(const Table& table);

/// "two primaries", "requests not ok".
UserText short_heading(const Column& column, const Table& table, const Prepared& prepared);
/// A mean without its interval: "24.5 s", "16 %", "44/100".
std::string short_cell(const TableCell& cell, const Column& column, Language language);

struct Overview {
  Grid grid;
  /// Explains the signs of the grid. Empty if it has none.
  std::string legend;
};
/// Chooses at most seven columns that fit a page. With `keeps_columns`, shows the table's own columns with
/// their intervals.
Overview overview_of(const Table& table, const Prepared& prepared, Language language,
                     bool keeps_columns = false);
/// Shows the means of the table's own columns, in the order of the plan, and ranks nothing.
Overview unranked_overview(const Table& table, const Prepared& prepared, Language language);

}  // namespace netsplit::batch
