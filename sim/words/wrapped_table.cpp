#include "sim/words/wrapped_table.hpp"
#include "sim/base/ascii.hpp"

#include <numeric>

namespace netsplit {
namespace {

/// A shorter cell, such as a name and its value, stays on one line.
constexpr std::size_t kNarrowestWrapped = 20;

/// Returns a row for each line.
TextRows wrapped_cells(const TextRows& rows, const std::vector<std::size_t>& widths) {
  TextRows lines;
  for (const std::vector<std::string>& row : rows) {
    const std::size_t first = lines.size();
    for (std::size_t c = 0; c < row.size(); ++c) {
      const std::size_t indent = row[c].find_first_not_of(' ');
      if (indent == std::string::npos) continue;
      const auto parts = lines_within(row[c].substr(indent), std::max(widths[c], indent + 1) - indent);
      lines.resize(std::max(lines.size(), first + parts.size()), std::vector<std::string>(widths.size()));
      for (std::size_t p = 0; p < parts.size(); ++p)
        lines[first + p][c] = std::string(indent, ' ') + parts[p];
    }
  }
  return lines;
}

}  // namespace

std::string wrapped_table(const TextRows& rows, bool has_numbers) {
  std::vector<std::size_t> widths = column_widths(rows);
  for (std::size_t& width : widths) width = std::min(width, kPageWidth);
  // Each step narrows the column that adds the fewest lines, and of those the widest.
  while (std::reduce(widths.begin(), widths.end()) + kColumnGap * widths.size() > kPageWidth + kColumnGap) {
    std::size_t best = widths.size(), fewest = 0;
    for (std::size_t c = 0; c < widths.size(); ++c) {
      if (widths[c] <= kNarrowestWrapped) continue;
      std::vector<std::size_t> narrower = widths;
      --narrower[c];
      const TextRows lines = wrapped_cells(rows, narrower);
      if (column_widths(lines)[c] > narrower[c]) continue;
      if (best < widths.size() && std::pair(lines.size(), widths[best]) >= std::pair(fewest, widths[c]))
        continue;
      best = c;
      fewest = lines.size();
    }
    if (best == widths.size()) break;
    --widths[best];
  }
  const TextRows lines = wrapped_cells(rows, widths);
  widths = column_widths(lines);
  std::string text;
  for (const std::vector<std::string>& cells : lines) {
    const std::string line = aligned_row(
        cells, widths, [&](std::size_t c) { return !has_numbers || c == 0 || c + 1 == widths.size(); });
    text.append(trimmed_end(line, " ")).append("\n");
  }
  return text;
}

}  // namespace netsplit
