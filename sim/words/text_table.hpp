#pragma once
// Aligns the columns of a table for a terminal.

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "sim/base/display.hpp"

namespace netsplit {

using TextRows = std::vector<std::vector<std::string>>;

/// The spaces between two columns.
inline constexpr std::size_t kColumnGap = 2;

/// Returns the display width of the widest cell in each column. Rows may differ in length.
inline std::vector<std::size_t> column_widths(const TextRows& rows) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()), 0);
    for (std::size_t c = 0; c < row.size(); ++c) widths[c] = std::max(widths[c], display_width(row[c]));
  }
  return widths;
}

/// Pads the cells of a row to their widths and joins them. `is_left(c)` chooses the alignment of column c.
template <class IsLeft>
std::string aligned_row(const std::vector<std::string>& cells, const std::vector<std::size_t>& widths,
                        IsLeft is_left) {
  std::string line;
  for (std::size_t c = 0; c < cells.size(); ++c) {
    if (c > 0) line.append(kColumnGap, ' ');
    line += is_left(c) ? pad_right(cells[c], widths[c]) : pad_left(cells[c], widths[c]);
  }
  return line;
}

}  // namespace netsplit
