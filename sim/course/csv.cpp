#include "sim/course/csv.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/escape.hpp"

namespace netsplit::course {
namespace {

/// Always in quotes, because the separator varies.
std::string quoted_cell(std::string_view text) {
  const std::string field = csv_field(text);
  return field.starts_with('"') ? field : '"' + field + '"';
}

}  // namespace

std::vector<Cells> csv_rows(std::string_view text) {
  const std::size_t first = text.find_first_of(",;\t");
  const char separator = first == std::string_view::npos ? ',' : text[first];
  std::vector<Cells> rows = split_rows(text, separator);
  if (rows.empty() || rows[0].size() != 1 || std::ranges::count(rows[0][0], separator) < 2) return rows;
  // A spreadsheet with the other separator has put each line into its first column.
  const char other = separator == ',' ? ';' : ',';
  std::string lines;
  for (Cells& row : split_rows(text, other)) {
    while (row.back().empty()) row.pop_back();
    lines += fmt::format("{}\n", fmt::join(row, std::string(1, other)));
  }
  return split_rows(lines, separator);
}

std::string plain_cell(const std::string& cell) {
  const std::string text(trimmed(cell, " "));
  return text.starts_with('\'') && text.find_first_of("=+-@", 1) == 1 ? text.substr(1) : text;
}

std::string csv_line(Cells row, Language language) {
  for (std::string& cell : row) cell = quoted_cell(cell);
  return fmt::format("{}\r\n", fmt::join(row, language == Language::spanish ? ";" : ","));
}

}  // namespace netsplit::course
