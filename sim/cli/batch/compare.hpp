#pragma once
// The part of `compare` that `review` uses without a file.

#include "sim/cli/batch/batch_flags.hpp"

namespace netsplit::cli {

/// Prints the answer of `compare` for a cluster. The exit code is 0 only if it recommends a setting.
int recommend_settings(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
