#pragma once
// The table of a run's faults: when each was there, what it touched, and what came of it.

#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// Nothing without faults. Some rows are left out, and counted, unless the options say `verbose`; a fault
/// that touched nothing never is.
void write_faults(TextPage& page, const RunReport& report, const TextOptions& options);

}  // namespace netsplit
