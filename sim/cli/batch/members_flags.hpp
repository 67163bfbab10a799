#pragma once
// The flags that describe a cluster, its goal and its faults, for `review` and `batch`.

#include <vector>

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// --members, --nodes, and the flags that need one of them.
std::vector<Flag> members_flags();
/// --exhaustive and --print-faults, which only `review` has.
std::vector<Flag> advice_flags();

}  // namespace netsplit::cli
