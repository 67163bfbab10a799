// sim/run/added_names.cpp, held against the registry and the names of the last release.

#include <fstream>
#include <set>
#include <string>

#include "sim/node/registry.hpp"
#include "sim/run/changed_results.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace added_names_test {

using namespace netsplit;

std::set<std::string> present_names() {
  std::set<std::string> names;
  const Registry registry = make_registry();
  for (const auto& protocol : registry.all()) {
    names.insert(protocol->name);
    for (const FieldInfo& parameter : protocol->parameters)
      names.insert(protocol->name + "." + parameter.name);
  }
  return names;
}

std::set<std::string> names_of(const std::string& commit) {
  std::set<std::string> names;
  std::ifstream list(tests::source_dir() + "/tests/compat/" + commit + "/names.list");
  for (std::string name; list >> name;) names.insert(name);
  REQUIRE(names.size() > 500);
  return names;
}

TEST_CASE("the list of added names has exactly the names that the last release lacks") {
  const auto released = names_of("9273ea93");
  for (const std::string& name : present_names()) {
    INFO(name << ": a new name belongs in the row Release::current of sim/run/added_names.cpp");
    CHECK((release_that_added(name) != Release::current) == released.contains(name));
  }
}

TEST_CASE("each name of the last release still exists") {
  const auto present = present_names();
  for (const std::string& name : names_of("9273ea93")) {
    INFO(name);
    CHECK(present.contains(name));
  }
}

}  // namespace added_names_test
