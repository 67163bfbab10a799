// The short names that commands print for scenarios of the library.

#include <cstdlib>
#include <string>

#include "sim/scenario/shipped.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;

TEST_CASE("a scenario's path becomes the shortest name that leads back to it") {
  const char* const before = std::getenv("NETSPLIT_HOME");
  const std::string kept = before != nullptr ? before : "";
  setenv("NETSPLIT_HOME", netsplit::tests::source_dir().c_str(), 1);
  for (const char* const name : {"two-halves", "arena/3-2", "bank/3-2"}) {
    INFO(name);
    CHECK(scenario_word(scenario_path(name)) == name);
  }
  CHECK(scenario_word("/tmp/mine.json") == "/tmp/mine.json");
  CHECK(scenario_word("scenarios/arena/3-2.json") == "scenarios/arena/3-2.json");
  if (before != nullptr) setenv("NETSPLIT_HOME", kept.c_str(), 1);
  else unsetenv("NETSPLIT_HOME");
}
