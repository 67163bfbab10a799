#pragma once
// Writes the expectations of a report, each with its verdict and reason.

#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// With `verbose`, also writes the claim and the points of each expectation.
void write_expectations(TextPage& page, const RunReport& report, const TextOptions& options);

}  // namespace netsplit
