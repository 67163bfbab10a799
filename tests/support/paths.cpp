#include "tests/support/paths.hpp"

namespace netsplit::tests {

std::string source_dir() { return NETSPLIT_SOURCE_DIR; }
std::string build_dir() { return NETSPLIT_BUILD_DIR; }

}  // namespace netsplit::tests
