#include "tests/support/paths.hpp"

namespace netsplit::tests {

std::string source_dir() { return NETSPLIT_SOURCE_DIR; }
std::string build_dir() { return NETSPLIT_BUILD_DIR; }

#ifdef NETSPLIT_STARTS_PROGRAMS
std::string program_path(const std::string& name) { return build_dir() + "/" + name; }
bool has_window() { return NETSPLIT_HAS_WINDOW != 0; }
#endif

}  // namespace netsplit::tests
