#pragma once
// A project of one's own, outside netsplit's sources: where `netsplit new` puts things there, and the CMake
// lines that build them. The build's side of it is sim/install/program.cmake.

#include <filesystem>
#include <optional>
#include <string>

namespace netsplit::cli {

/// Whether the folder holds netsplit's sources.
bool is_checkout(const std::filesystem::path& root);

/// Where a file of a checkout stands in a project: "sim/protocols/x/x.hpp" is "protocols/x/x.hpp".
std::string project_path(std::string path);

/// CMakeLists.txt, for a folder that has none.
std::string project_lists();

/// The headers of the library, to look through; nothing if they are not installed.
std::optional<std::filesystem::path> library_headers();

}  // namespace netsplit::cli
