#pragma once
// Tables as spreadsheets read and save them.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/csv_rows.hpp"
#include "sim/base/text.hpp"

namespace netsplit::course {

using Cells = std::vector<std::string>;
/// Tells a spreadsheet that a file is in UTF-8.
inline constexpr const char* kByteOrderMark = "\xEF\xBB\xBF";

using netsplit::split_rows;
/// Splits a table that netsplit wrote. Its first comma, semicolon or tab is the separator.
std::vector<Cells> csv_rows(std::string_view text);
/// Without blanks around it, and without the apostrophe that keeps a spreadsheet from computing it.
std::string plain_cell(const std::string& cell);
/// In Spanish, semicolons separate the cells.
std::string csv_line(Cells row, Language language);

}  // namespace netsplit::course
