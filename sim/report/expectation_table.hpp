#pragma once
// The expectations of a report: what came of each, and why.

#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// With `verbose` also the claim of each expectation and its points.
void write_expectations(TextPage& page, const RunReport& report, const TextOptions& options);

}  // namespace netsplit
