#pragma once
// Repeats the runs of a results file and compares their fingerprints.

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// The only argument is a results file, which may be incomplete. Prints how many fingerprints match, and the
/// commands of the first runs that differ. Returns the exit code. Throws BadInput.
int verify_results(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
