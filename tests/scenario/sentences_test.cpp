// What an expectation says for people: how it is read, and that every shipped one says it.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <string>
#include <vector>

#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

std::string stating(std::string_view says) {
  return fmt::format(R"("expect": [{{{}"eventually": "a.up", "fails": "no"}}])", says);
}

/// What a JSON text says in one language; empty where it says nothing.
std::string said(const Json* says, std::string_view language) {
  const Json* text = says != nullptr && says->is_object() ? says->find(language) : nullptr;
  return text != nullptr && text->is_string() ? text->text() : "";
}

}  // namespace

TEST_CASE("an expectation says what it expects in one language or in both") {
  const auto both = good(stating(R"("says": {"en": "a comes up", "es": "a arranca"}, )"));
  CHECK(both.expectations[0].says.en == "a comes up");
  CHECK(both.expectations[0].says.es == "a arranca");
  CHECK(good(stating(R"("says": "a comes up", )")).expectations[0].says.in(Language::spanish) ==
        "a comes up");
  CHECK(good(stating("")).expectations[0].says.empty());
  CHECK(wrong(stating(R"("says": 5, )")).find("/expect/0/says") != std::string::npos);
}

TEST_CASE("a sentence may be put better without making it another scenario") {
  const auto hash = [](std::string_view says) { return good(stating(says)).hash; };
  CHECK(hash(R"("says": "a comes up", )") == hash(""));
  CHECK(hash(R"("says": {"en": "a comes up", "es": "a arranca"}, )") == hash(""));
  CHECK(hash(R"("name": "up", )") != hash(""));
}

TEST_CASE("every expectation of a shipped scenario is a sentence in both languages") {
  std::size_t expectations = 0;
  std::vector<std::string> silent;
  const std::string folder = source_dir() + "/scenarios";
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.path().extension() != ".json") continue;
    Problems problems;
    const auto file = read_json_file(entry.path().string(), problems);
    REQUIRE(file);
    const Json* expect = file->find("expect");
    for (std::size_t i = 0; expect != nullptr && i < expect->items().size(); ++i) {
      ++expectations;
      const Json* says = expect->items()[i].find("says");
      if (said(says, "en").empty() || said(says, "es").empty())
        silent.push_back(fmt::format("{} {}", entry.path().string(), i + 1));
    }
  }
  CHECK(expectations > 400);
  INFO(fmt::format("{}", fmt::join(silent, "\n")));
  CHECK(silent.empty());
}
