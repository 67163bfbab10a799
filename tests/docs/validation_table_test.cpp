// The table of docs/trust/validation.md has a row for each real program that a protocol names.

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node/registry.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/sources.hpp"

namespace validation_table_test {
namespace {

using namespace netsplit;
using namespace netsplit::tests;

std::vector<std::string> parts_of(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + separator.size(), text.size()));
  }
  return parts;
}

struct Row {
  std::vector<std::string> models, programs;
  std::string version, score;
};

std::vector<Row> rows_of_table() {
  const auto pages = files_in({"docs/trust/validation.md"}, {".md"});
  REQUIRE(pages.size() == 1);
  const auto lines = lines_of(pages.front().text);
  auto line = std::ranges::find(lines, "| protocols | real program | measured on | score |");
  REQUIRE(line != lines.end());
  std::vector<Row> rows;
  for (line += 2; line != lines.end() && line->starts_with("| "); ++line) {
    const auto cells = parts_of(line->substr(2, line->size() - 4), " | ");
    REQUIRE(cells.size() == 4);
    rows.push_back({parts_of(cells[0], ", "), parts_of(cells[1], ", "), cells[2], cells[3]});
  }
  return rows;
}

}  // namespace

TEST_CASE("each protocol has one row for each real program that it names, and no other row") {
  std::multiset<std::string> declared, listed;
  const Registry registry = make_registry();
  for (const auto& protocol : registry.all())
    for (const std::string& program : parts_of(protocol->real_programs, ", "))
      declared.insert("`" + protocol->name + "` " + program);
  for (const Row& row : rows_of_table())
    for (const std::string& model : row.models)
      for (const std::string& program : row.programs)
        listed.insert(std::string(model).append(" ").append(program));
  CHECK(declared.size() > 40);
  CHECK(listed == declared);
}

TEST_CASE("a measured model has a version and a score") {
  for (const Row& row : rows_of_table()) {
    INFO(row.models.front() << " " << row.programs.front());
    if (row.version == "not measured") continue;
    CHECK(row.version.find_first_of("0123456789") != std::string::npos);
    CHECK(row.score.find(" of ") != std::string::npos);
  }
}

TEST_CASE("a protocol that is found under the name of a real program declares one") {
  // Its README calls it generic, and sends users to the models of real managers.
  const std::set<std::string> generic = {"orchestrator"};
  const Registry registry = make_registry();
  for (const Row& row : rows_of_table())
    for (const std::string& program : row.programs)
      for (const auto& protocol : registry.all()) {
        if (!protocol->real_programs.empty() || generic.contains(protocol->name)) continue;
        INFO(protocol->name << " " << program);
        CHECK_FALSE(has_word(protocol->synonyms, program));
        CHECK_FALSE(has_word(protocol->about.en, program));
      }
}

}  // namespace validation_table_test
