#pragma once
// netsplit compare BEFORE AFTER: what has got better and worse between two results files.

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// Whether the words are exactly two results files.
bool names_two_results(const Arguments& arguments);
/// Throws BadInput.
int compare_before_after(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
