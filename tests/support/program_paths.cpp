// The part of paths.hpp that only tests with declared programs can link.

#include <filesystem>

#include "tests/support/paths.hpp"

namespace netsplit::tests {

std::string program_path(const std::string& name) { return build_dir() + "/" + name; }
bool has_window() { return std::filesystem::exists(program_path("netsplit-gui")); }

}  // namespace netsplit::tests
