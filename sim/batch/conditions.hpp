#pragma once
// Separates the settings that a user chooses from the conditions that a system meets.

#include <string>
#include <vector>

#include "sim/batch/prepare.hpp"

namespace netsplit::batch {

/// Returns for each label of a row (the variant, if there are several, and then each axis) whether it is a
/// condition. A condition changes only the links of the network, the timeline, the length, or the number,
/// names or clocks of nodes, in every scenario of the plan.
std::vector<bool> conditions_of(const Prepared& prepared);

/// Returns a key that is equal for variants that set the same conditions. It is empty if a variant sets none.
std::string conditions_of_variant(const Json& scenario, const std::string& variant);

bool is_number_of_nodes(const Axis& axis, const Prepared& prepared);

}  // namespace netsplit::batch
