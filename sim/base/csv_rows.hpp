#pragma once
// Splits CSV into rows and cells.

#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// RFC 4180, with any line end. Leaves out empty rows.
std::vector<std::vector<std::string>> split_rows(std::string_view text, char separator);

}  // namespace netsplit
