#pragma once
// Turns the stored runs of a study into the series that a comparison of two results files reads.

#include <vector>

#include "sim/batch/shifts.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// Returns a subject for each fault, under the setting of the answer. A seed's value weighs its runs by the
/// chance of their placements. Requires advice from a results file.
std::vector<batch::Examined> examined_faults(const Advice& advice, const batch::Prepared& prepared,
                                             Language language);

}  // namespace netsplit::advice
