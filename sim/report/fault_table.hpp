#pragma once
// Writes the table of a run's faults: when each was active, what it affected, and its consequences.

#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// Writes nothing if there are no faults. Without `verbose`, omits some rows and prints their number. Never
/// omits a fault that had no effect.
void write_faults(TextPage& page, const RunReport& report, const TextOptions& options);

}  // namespace netsplit
