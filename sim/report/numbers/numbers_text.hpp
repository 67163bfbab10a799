#pragma once
// The numbers of a run for a terminal of 80 columns.

#include <string>
#include <vector>

#include "sim/report/numbers/numbers.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::numbers {

/// A row of small bars, one for each column of the report's picture.
struct BarRow {
  std::string name, bars, scale;
};
std::vector<BarRow> bar_rows(const Numbers& numbers, Language language, bool ascii);

/// Writes the table of periods and the saturated resources.
void write_numbers(TextPage& page, const Numbers& numbers, Language language);

/// One sentence that names the saturated resources, or else the busiest one. Empty if nothing was in use.
std::string saturation_summary(const Numbers& numbers, Language language);

/// To three digits: "15.9 Mbit/s".
std::string bit_rate_text(double bits_per_second, Language language);

}  // namespace netsplit::numbers
