#include "sim/base/csv_rows.hpp"

#include <algorithm>

namespace netsplit {

std::vector<std::vector<std::string>> split_rows(std::string_view text, char separator) {
  using Cells = std::vector<std::string>;
  std::vector<Cells> rows(1, Cells(1));
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"' && is_quoted && text.substr(i + 1).starts_with('"')) rows.back().back() += text[i++];
    else if (c == '"' && (is_quoted || rows.back().back().empty() || rows.back().back() == " "))
      is_quoted = !is_quoted;
    else if (!is_quoted && c == separator) rows.back().emplace_back();
    else if (!is_quoted && (c == '\n' || c == '\r')) rows.emplace_back(1);
    else rows.back().back() += c;
  }
  std::erase_if(rows, [](const Cells& row) {
    return row[0] == "sep=" ||
           std::all_of(row.begin(), row.end(), [](const std::string& cell) { return cell.empty(); });
  });
  return rows;
}

}  // namespace netsplit
