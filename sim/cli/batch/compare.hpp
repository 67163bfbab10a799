#pragma once
// The part of `compare` that `review` uses without a settings file.

#include "sim/cli/batch/batch_flags.hpp"

namespace netsplit::cli {

/// Prints the study of a cluster, from new runs or from a results file. The exit code is 0 only if it
/// recommends a setting.
int recommend_settings(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
