#pragma once
// Decides whether one row of a table is better than another in a column, beyond chance.

#include <cstddef>
#include <vector>

#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// Positions in Table::rows.
using Rows = std::vector<std::size_t>;

/// A row that fails in all of so many runs differs from a row that fails in none, without a test.
inline constexpr std::size_t kLeastProof = 3;

/// Compares some rows of a table. If they are all equal, the chance that it finds any difference is at most
/// 5 %, over all pairs, columns and scenarios. A column is a position in Table::ranked.
class Differences {
 public:
  /// The table must outlive the object. O(rows × columns × log rows).
  Differences(const Table& table, Rows rows);

  /// Whether row `a` is better than row `b`. O(seeds).
  bool beats(std::size_t a, std::size_t b, std::size_t column) const;
  /// Returns the rows that are better than this one, the best first. Looks only at the 32 best rows.
  Rows betters_of(std::size_t row, std::size_t column) const;
  /// Returns by position among the rows: 1 for the best, -1 for the worst, otherwise 0. All are 0 if the
  /// seeds show no difference.
  std::vector<int> places(std::size_t column) const;

 private:
  const Table* table_;
  Rows rows_;
  /// By column: the rows that can be compared, the best first. Empty if the column has no direction.
  std::vector<Rows> sorted_;
  /// By column: it is a flag, and no row has both results.
  std::vector<bool> is_unanimous_;
  /// The chance of error that one test may have.
  double level_ = 0;
};

/// Returns the values of two rows, paired by seed.
Paired paired_values(const Table& table, const RankedColumn& in, std::size_t first, std::size_t second);

}  // namespace netsplit::batch
