#pragma once
// Wires the stacks of a scenario: who provides what to whom, who hears whom, which port is served where.

#include <memory>
#include <vector>

#include "sim/node/stack.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {

/// Requires a scenario whose stacks have been checked: each required service has a provider below, no
/// port is served twice in one stack.
std::shared_ptr<const Wiring> wire(const Scenario& scenario);

/// The nearest provider below a layer of the group; null if there is none.
const StackEntry* provider_below(const Group& group, const StackEntry& entry, std::string_view service);

/// The layer that has the service instead of this one (Need::sole_user_of). Null if there is none.
const StackEntry* rival_user(const Scenario& scenario, const Group& group, const StackEntry& entry,
                             std::string_view service);

}  // namespace netsplit
