#pragma once
// Checks protocols against their counterparts on other nodes, because neither sees the whole scenario.

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

/// Makes a warning at the layer's place in the file: "journal of member: …".
Problem warning_of_layer(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                         const UserText& what, UserText remedy = {});

/// Returns a layer's value of a parameter. Returns nothing if its protocol has no such parameter.
std::optional<Value> layer_setting(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                                   std::string_view parameter);

/// Adds a warning for each layer whose counterpart does not have the settings that the layer needs.
void advise_counterparts(const Blueprint& blueprint, Problems& problems);

}  // namespace netsplit
