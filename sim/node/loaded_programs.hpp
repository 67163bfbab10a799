#pragma once
// The process-wide list of programs that release 0.2.0 offered to users of the library. netsplit itself
// leaves it empty. New code passes programs::start_programs() to registry_with().

#include <string>
#include <vector>

#include "sim/node/registry.hpp"

namespace netsplit {

/// make_registry() and make_strategies() include these. Any thread may call both functions.
std::vector<LoadedProgram> loaded_programs();
/// Existing registries and runs keep their programs.
void set_loaded_programs(std::vector<LoadedProgram> programs);

/// Returns the flags for a printed command: " --program 'python3 mine.py'". Empty without programs.
std::string program_flags();

}  // namespace netsplit
