#pragma once
// Runs the runs of a results file again, and compares their fingerprints.

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// The only word is a results file, whole or not. Prints how many fingerprints are the same, and the commands
/// of the first runs that are others. Returns the exit code. Throws BadInput.
int verify_results(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
