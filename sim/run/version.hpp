#pragma once
// The version of the program, as the project's CMakeLists.txt states it, and the commit that it was built
// from.

#include <string>
#include <string_view>

namespace netsplit {

/// "1.2.3". Part of what identifies a run: same scenario, seed and version, same run.
std::string_view version();

/// "0123456789", the commit of the sources; empty where they are in no repository and no archive of one.
/// If the sources differ from it, a hash of the changes follows: "0123456789-modified-9f2c01".
std::string_view commit();

/// Whether this result of commit() stands for changed sources.
bool is_modified(std::string_view commit);

/// "1.2.3 (0123456789)". The commit may be empty.
std::string build_name(std::string_view version, std::string_view commit);

/// "netsplit 1.2.3 (0123456789)": what `--version` prints.
std::string program_and_version();

}  // namespace netsplit
