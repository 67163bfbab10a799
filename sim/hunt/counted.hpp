#pragma once
// Which nodes a number in an expectation is about: "at least 4 of member: up" asks something else of fewer
// members.

#include "sim/base/node_set.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::hunt {

/// Those that may not be left out without changing what the only expectation asks. "Never two", "exactly 1"
/// and "all" ask the same of any number of nodes.
NodeSet counted_nodes(const Blueprint& blueprint);

}  // namespace netsplit::hunt
