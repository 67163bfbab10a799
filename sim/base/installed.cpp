#include "sim/base/installed.hpp"

#include <system_error>

#include "sim/base/platform.hpp"

namespace netsplit {
namespace fs = std::filesystem;

fs::path program_file() { return platform::own_executable(); }

fs::path installed(const fs::path& below) {
  const fs::path program = program_file();
  if (program.empty()) return {};
  const fs::path there = program.parent_path().parent_path() / below;
  std::error_code none;
  return fs::exists(there, none) ? there : fs::path();
}

}  // namespace netsplit
