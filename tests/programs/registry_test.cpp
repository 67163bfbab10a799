// Programs belong to the registry that got them.

#include "sim/node/loaded_programs.hpp"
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

TEST_CASE("the process-wide list of 0.2.0 still reaches make_registry, and can be loaded twice") {
  const std::size_t shipped = strategies_in(make_registry());
  programs::load_programs(template_commands(), {});
  programs::load_programs(template_commands(), {});
  CHECK_THROWS(programs::load_programs({"false"}, {}));
  CHECK(make_registry().find("my-protocol") != nullptr);
  CHECK(strategies_in(make_registry()) == shipped + 1);
  set_loaded_programs({});
  CHECK(strategies_in(make_registry()) == shipped);
}

}  // namespace program_registry_test
