#pragma once
// Writes a run's measurements for each of the eight fallacies of distributed computing.

#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

void write_fallacies(TextPage& page, const RunReport& report, const TextOptions& options);

}  // namespace netsplit
