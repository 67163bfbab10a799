#include "sim/batch/differences.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>
#include <utility>

namespace netsplit::batch {
namespace {

/// A difference of less than 1 % can be certain, but it decides nothing.
constexpr double kLeastRelevant = 0.01;

/// What two cells are compared by.
enum class By : std::uint8_t {
  never,  ///< in how many runs it never came: that is later than any time
  value,
};

/// Nothing for a run that does not tell. A claim that was true already may have come at any time.
std::optional<double> read(const Reading& reading, By by) {
  if (by == By::value || reading.already) return reading.value;
  if (!reading.never && !reading.value) return {};
  return reading.never ? 1 : 0;
}

/// Two configurations seed by seed, where both have a run.
Paired paired_by_seed(const Readings& first, const Readings& second, std::uint64_t seeds, By by) {
  std::vector<std::optional<double>> of_first, of_second;
  auto other = second.begin();
  for (const Reading& reading : first) {
    while (other != second.end() && other->run % seeds < reading.run % seeds) ++other;
    if (other == second.end()) break;
    if (other->run % seeds != reading.run % seeds) continue;
    of_first.push_back(read(reading, by));
    of_second.push_back(read(*other, by));
  }
  return paired(of_first, of_second);
}

/// Whether the seeds tell apart two cells that were picked from so many rows.
bool cells_differ(const Table& table, const RankedColumn& in, std::pair<std::size_t, std::size_t> pair, By by,
                  double level) {
  const Paired p = paired_by_seed(in.readings[pair.first], in.readings[pair.second], table.seeds, by);
  const auto& own = in.cells[pair.first].estimate;
  if (by == By::value && !in.column.is_flag && own &&
      std::fabs(p.difference.mean) < kLeastRelevant * std::fabs(own->mean))
    return false;
  // If nothing is drawn, every difference is real. With one seed, every difference counts too.
  if (!table.is_drawn) return p.difference.mean != 0;
  return (by == By::never || in.column.is_flag ? p.chance_of_counts() : p.chance()) <= level;
}

/// Orders the cells of a column. Returns nothing if the cell has nothing to compare.
std::optional<double> badness(const RankedColumn& in, std::size_t row, By by) {
  const TableCell& cell = in.cells[row];
  const std::size_t timed = cell.runs - cell.already;
  // The few runs that are left are no fair sample.
  if (cell.already > timed) return {};
  if (by == By::never && timed > 0) return static_cast<double>(cell.never) / static_cast<double>(timed);
  if (by == By::never || !cell.estimate) return {};
  return in.column.better == Better::more ? -cell.estimate->mean : cell.estimate->mean;
}

/// Whether the lead of cell `a` remains if both rows have one length.
bool leads_at_one_length(const TableCell& a, const TableCell& b, Better better) {
  if (!a.levelled || !b.levelled) return true;
  const double lead = better == Better::more ? *a.levelled - *b.levelled : *b.levelled - *a.levelled;
  return lead > kLeastRelevant * std::fabs(*a.levelled);
}

bool is_constant(const TableCell& cell) {
  return cell.estimate && cell.estimate->least == cell.estimate->most;
}

}  // namespace

Differences::Differences(const Table& table, Rows rows) : table_(&table), rows_(std::move(rows)) {
  std::size_t tests = 0;
  for (const RankedColumn& in : table.ranked) {
    Rows& sorted = sorted_.emplace_back();
    for (const std::size_t r : rows_)
      if (in.column.better != Better::neutral && badness(in, r, By::never)) sorted.push_back(r);
    std::ranges::sort(sorted, {}, [&](std::size_t r) {
      return std::tuple(badness(in, r, By::never), badness(in, r, By::value), table.rows[r].labels);
    });
    const auto all = [&](auto is) {
      return std::ranges::all_of(sorted, [&](std::size_t r) { return is(in.cells[r]); });
    };
    is_unanimous_.push_back(in.column.is_flag && all(is_constant));
    // Only a column that varies can show a difference by chance. Runs with "never" have a test of their own.
    if (!sorted.empty() && (!all(is_constant) ||
                            badness(in, sorted.front(), By::value) != badness(in, sorted.back(), By::value)))
      ++tests;
    if (!all([](const TableCell& cell) { return cell.never == 0; })) ++tests;
  }
  level_ = level_for(rows_.size()) / static_cast<double>(std::max<std::size_t>(tests, 1) * table.tables);
}

bool Differences::beats(std::size_t a, std::size_t b, std::size_t column) const {
  const RankedColumn& in = table_->ranked[column];
  if (in.column.better == Better::neutral) return false;
  const bool is_proven = is_unanimous_[column] && std::min(in.cells[a].runs, in.cells[b].runs) >= kLeastProof;
  for (const By by : {By::never, By::value}) {
    const auto first = badness(in, a, by), second = badness(in, b, by);
    if (first && second && first != second && (is_proven || cells_differ(*table_, in, {a, b}, by, level_)))
      return first < second && leads_at_one_length(in.cells[a], in.cells[b], in.column.better);
  }
  return false;
}

Rows Differences::betters_of(std::size_t row, std::size_t column) const {
  constexpr std::size_t kMostRivals = 32;
  Rows betters;
  for (std::size_t i = 0; i < std::min(sorted_[column].size(), kMostRivals); ++i)
    if (beats(sorted_[column][i], row, column)) betters.push_back(sorted_[column][i]);
  return betters;
}

std::vector<int> Differences::places(std::size_t column) const {
  // A row with a wide spread may lose to no other. It still gets no better place than rows with better means.
  const Rows& sorted = sorted_[column];
  const auto first_beaten =
      std::ranges::find_if(sorted, [&](std::size_t r) { return !betters_of(r, column).empty(); });
  std::vector<int> by_row(table_->rows.size());
  if (first_beaten != sorted.end()) {
    for (auto r = sorted.begin(); r != first_beaten; ++r) by_row[*r] = 1;
    for (auto r = sorted.end(); r != first_beaten && !beats(*(r - 1), sorted.back(), column); --r)
      by_row[*(r - 1)] = -1;
  }
  std::vector<int> places;
  places.reserve(rows_.size());
  for (const std::size_t r : rows_) places.push_back(by_row[r]);
  return places;
}

Paired paired_values(const Table& table, const RankedColumn& in, std::size_t first, std::size_t second) {
  return paired_by_seed(in.readings[first], in.readings[second], table.seeds, By::value);
}

}  // namespace netsplit::batch
