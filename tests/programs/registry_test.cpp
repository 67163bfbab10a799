// Programs belong to the registry that got them.

#include "sim/programs/load.hpp"
#include "tests/support/catch.hpp"

namespace program_registry_test {

using namespace netsplit;

std::vector<std::string> template_commands() {
  const std::string folder = programs::programs_folder() + "/templates/";
  return {programs::command_for(folder + "my_protocol.py"), programs::command_for(folder + "my_strategy.py")};
}

std::size_t strategies_in(const Registry& registry) {
  return registry.find("split-brain")->parameters.front().choices.size();
}

TEST_CASE("a registry with programs changes no other registry") {
  const Registry own = registry_with(programs::start_programs(template_commands(), {}));
  const Registry plain = make_registry();
  CHECK(own.find("my-protocol") != nullptr);
  CHECK(plain.find("my-protocol") == nullptr);
  CHECK(strategies_in(own) == strategies_in(plain) + 1);
}

}  // namespace program_registry_test
