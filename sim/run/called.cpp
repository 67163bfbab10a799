#include "sim/run/called.hpp"

#include <filesystem>
#include <string_view>

#include "sim/base/platform.hpp"

namespace netsplit {
namespace {

std::string of_command_line(std::string_view name) {
  // Programs to which a verb hands on are called like it.
  for (const std::string_view verb : {"-gui", "-page"})
    if (name.size() > verb.size() && name.substr(name.size() - verb.size()) == verb)
      return std::string(name.substr(0, name.size() - verb.size()));
  return std::string(name);
}

}  // namespace

std::string program_as_called() { return of_command_line(platform::invocation_name()); }
std::string program_in_reports() {
  const std::string called = program_as_called();
  return program_name() == "netsplit" && called != "netsplit" ? "./netsplit" : called;
}
std::string program_name() { return std::filesystem::path(program_as_called()).filename().string(); }

}  // namespace netsplit
