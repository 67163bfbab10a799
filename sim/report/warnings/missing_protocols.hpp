#pragma once
// Advice on protocols whose other half runs on other nodes: neither half sees the whole scenario.

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

/// "journal of member: …", at the layer's place in the file.
Problem warning_of_layer(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                         const UserText& what, UserText remedy = {});

/// Returns a layer's value of a parameter. Returns nothing if its protocol has no such parameter.
std::optional<Value> layer_setting(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                                   std::string_view parameter);

/// Adds a warning for each layer whose counterpart has other settings than it counts on.
void advise_counterparts(const Blueprint& blueprint, Problems& problems);

}  // namespace netsplit
