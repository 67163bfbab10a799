#pragma once
// The settings on a path that are worth a repeated run.

#include <vector>

#include "sim/causes/analysis.hpp"
#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {

/// At most three, from the cause to the effect. So the bottleneck's setting comes first.
std::vector<Lever> levers_of(const Cause& cause, const Walker& walker, const Blueprint& blueprint);

}  // namespace netsplit::causes
