#include "sim/run/version.hpp"

#include <fmt/format.h>

namespace netsplit {

bool is_modified(std::string_view commit) { return commit.contains("-modified"); }

std::string build_name(std::string_view version, std::string_view commit) {
  return commit.empty() ? std::string(version) : fmt::format("{} ({})", version, commit);
}

std::string program_and_version() { return "netsplit " + build_name(version(), commit()); }

}  // namespace netsplit
