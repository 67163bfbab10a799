#pragma once
// Absolute paths for tests. They are functions and not macros, so that a clone at another path finds the
// compiled tests in the compiler cache.

#include <string>

namespace netsplit::tests {

/// The root of the repository, without a final slash.
std::string source_dir();
/// The root of this build, without a final slash.
std::string build_dir();

/// The path of a program of this build: "netsplit", "netsplit_only_basic", "tests/netsplit_failing" or
/// "netsplit-gui". A folder of tests links this function only if tests/CMakeLists.txt lists the folder's
/// programs. A test therefore cannot start a program that was never rebuilt.
std::string program_path(const std::string& name = "netsplit");
/// Whether this build has "netsplit-gui".
bool has_window();

}  // namespace netsplit::tests
