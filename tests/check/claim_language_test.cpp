#include "sim/check/claim_language.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>

#include "sim/scenario/json.hpp"
#include "sim/scenario/language.hpp"
#include "sim/scenario/problem.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace claim_language_test {

using namespace netsplit;

namespace {

std::string text_of(const std::string& path) {
  std::ifstream in(netsplit::tests::source_dir() + "/" + path);
  return {std::istreambuf_iterator<char>(in), {}};
}

Json json_of(const std::string& text) {
  Problems problems;
  const auto read = read_json(text, "text", problems);
  INFO(text << "\n" << problems.to_text(Language::english));
  REQUIRE(problems.empty());
  return read.value_or(Json());
}

std::string generated(const std::string& name, const std::string& table) {
  return "<!-- generated: " + name + " -->\n\n" + table + "\n<!-- end -->";
}

}  // namespace

TEST_CASE("the tables of the claims' page are those that list and describe print") {
  const std::string page = text_of("docs/reference/conditions.md");
  const char* names[] = {"facts", "counts", "values"};
  REQUIRE(claim_forms().size() == std::size(names));
  for (std::size_t i = 0; i < std::size(names); ++i) {
    std::string table = "| written | meaning |\n| --- | --- |\n";
    for (const ClaimForm& form : claim_forms()[i].forms)
      table += fmt::format("| `{}` | {} |\n", form.written.en, form.meaning.en);
    INFO(table);
    CHECK(page.find(generated(names[i], table)) != std::string::npos);
  }
  std::string modes = "| mode | held | failed |\n| --- | --- | --- |\n";
  for (const ExpectationMode& mode : expectation_modes())
    modes += fmt::format("| `{}` | {} | {} |\n", mode.word, mode.held.en, mode.failed.en);
  INFO(modes);
  CHECK(page.find(generated("modes", modes)) != std::string::npos);
}

TEST_CASE("the ten examples of the claims' page are the expectations of their scenario") {
  const std::string page = text_of("docs/guides/scenarios.md");
  const Json scenario = json_of(text_of("scenarios/lessons/claims.json"));
  const Json& expectations = *scenario.at("/expect");
  CHECK(expectations.items().size() == 10);
  for (const Json& expectation : expectations.items()) {
    std::string shown;
    for (const JsonMember& member : expectation.members())
      if (member.key != "fails" && member.key != "says")
        shown += fmt::format("{}\"{}\": \"{}\"", shown.empty() ? "" : ", ", member.key, member.value.text());
    INFO(shown);
    CHECK(page.find("| `" + shown + "` |") != std::string::npos);
  }
}

TEST_CASE("every mode has an example that has this mode, and keys that expectations have") {
  for (const ExpectationMode& mode : expectation_modes()) {
    INFO(mode.word);
    const Json example = json_of(std::string(mode.example));
    CHECK(example.members().front().key == mode.word);
    for (const JsonMember& member : example.members()) {
      const auto keys = keys_of("expectation");
      CHECK(
          std::any_of(keys.begin(), keys.end(), [&](const KeyInfo& key) { return key.word == member.key; }));
    }
  }
}

}  // namespace claim_language_test
