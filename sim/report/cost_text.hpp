#pragma once
// Tells what a run has sent and cost, for its report.

#include <string>

#include "sim/base/display.hpp"
#include "sim/base/text.hpp"
#include "sim/report/report.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// "1.25 MB", to three digits.
std::string bytes_text(std::uint64_t bytes, Language language);

/// The fallacy that transport costs nothing: bytes sent, and what was paid for them.
std::string transport_meter(const RunReport& report, Language language);
/// The table of what went from zone to zone, and the bill; nothing without zones and prices. At most twelve
/// rows unless `all`.
void write_traffic(TextPage& page, const RunReport& report, Language language, bool all);

}  // namespace netsplit
