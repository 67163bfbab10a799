// The warnings that the build gives of a protocol whose runs would differ.

#include <cstdlib>
#include <string>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace outside_words_test {

using namespace netsplit::tests;

/// What the build says of a protocol with this line.
std::string warning_of(const std::string& line) {
  const Folder folder;
  folder.file("mine.cpp", "\n" + line + "\n");
  const std::string command = "cd '" + folder.path() + "' && awk -f '" + source_dir() +
                              "/sim/cmake/outside_words.awk' mine.cpp > said";
  REQUIRE(std::system(command.c_str()) == 0);
  return text_of(folder / "said");
}

}  // namespace outside_words_test

using namespace outside_words_test;

TEST_CASE("the build warns of words that make a protocol's runs differ, with file and line") {
  CHECK(begins(warning_of("int x = rand();"), "mine.cpp:2: warning: netsplit: rand: "));
  for (const char* line :
       {"std::random_device device;", "auto t = std::chrono::system_clock::now();", "std::time(nullptr);",
        "std::unordered_map<int, int> seen;", "static int rounds = 0;", "std::map<const Node*, int> beats;",
        "auto t = std::chrono::steady_clock::now().time_since_epoch();"}) {
    INFO(line);
    CHECK(begins(warning_of(line), "mine.cpp:2: warning: netsplit: "));
  }
}

TEST_CASE("and of nothing else") {
  for (const char* line : {"int x = operand(1);", "// rand() would be wrong here", "say(\"random_device\");",
                           "static constexpr int kMost = 3;", "static void observe(Observed<Mine>& o) {",
                           "static_assert(Protocol<Mine>);", "std::map<NodeId, Duration> beats;"}) {
    INFO(line);
    CHECK(warning_of(line).empty());
  }
}
