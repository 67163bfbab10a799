#pragma once
// The key `numbers` of a JSON report. See docs/reference/outputs.md.

#include "sim/report/numbers/numbers.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::numbers {

/// Fractions are rounded to six decimals.
Json numbers_json(const Numbers& numbers);

}  // namespace netsplit::numbers
