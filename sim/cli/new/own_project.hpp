#pragma once
// Supports a user's project outside netsplit's sources: where `netsplit new` puts files, and the CMake lines
// that build them. The CMake functions are in sim/cmake/program.cmake.

#include <filesystem>
#include <optional>
#include <string>

namespace netsplit::cli {

/// Whether the folder holds netsplit's sources.
bool is_checkout(const std::filesystem::path& root);

/// Converts a checkout path to a project path: "sim/protocols/x/x.hpp" becomes "protocols/x/x.hpp".
std::string project_path(std::string path);

/// CMakeLists.txt, for a folder that has none.
std::string project_lists();

/// Returns the folder with the library's headers, or nothing if they are not installed.
std::optional<std::filesystem::path> library_headers();

}  // namespace netsplit::cli
