#include "sim/node/loaded_programs.hpp"

#include <mutex>

namespace netsplit {
namespace {

std::mutex programs_mutex;
std::vector<LoadedProgram> current_programs;

}  // namespace

std::vector<LoadedProgram> loaded_programs() {
  const std::scoped_lock lock(programs_mutex);
  return current_programs;
}

void set_loaded_programs(std::vector<LoadedProgram> programs) {
  const std::scoped_lock lock(programs_mutex);
  current_programs.swap(programs);
}

std::string program_flags() { return program_flags(loaded_programs()); }

void Registry::add_loaded() { add_programs(loaded_programs()); }

}  // namespace netsplit
