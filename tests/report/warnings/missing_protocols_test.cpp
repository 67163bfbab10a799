// Warnings of layers that have to be set up alike, and are not.

#include <fmt/format.h>

#include <string>
#include <utility>

#include "sim/run/library.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"

namespace counterparts_test {

using namespace netsplit;

namespace {

/// What is said of a file with these groups.
std::string said_of(const std::string& groups) {
  Problems problems;
  const auto json =
      read_json(fmt::format(R"({{"length": "1min", "nodes": {{{}}}}})", groups), "test.json", problems);
  REQUIRE(json);
  auto scenario = read_scenario(*json, "test.json", make_registry(), {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  const auto blueprint = make_blueprint(std::move(*scenario), 1, {}, problems);
  REQUIRE(blueprint);
  problems.add(model_mistakes(*blueprint));
  problems.add(advice_for(*blueprint));
  return problems.to_text(Language::english);
}
bool tells(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string bank(const std::string& journal, const std::string& books) {
  return fmt::format(
      R"("n": {{"names": "a..c", "stack": ["phi-accrual", "membership", "replicated-data", "singleton", "sharding",
           {{"journal": {{{}}}}}, "bank"]}},
         "database": {{"stack": ["journal-store", {{"bank-books": {{{}}}}}]}})",
      journal, books);
}
std::string zones(const std::string& east, const std::string& west) {
  return fmt::format(
      R"("east": {{"names": "a..c", "zone": "east", "stack": ["phi-accrual", "membership" {}]}},
         "west": {{"names": "d..e", "zone": "west", "stack": ["phi-accrual", "membership" {}]}})",
      east, west);
}

}  // namespace

TEST_CASE("the books of a bank have the replay filter of its journals") {
  const std::string off = R"("replay-filter": "off")";
  CHECK(said_of(bank("", "")).empty());
  CHECK(said_of(bank(off, off)).empty());
  CHECK(
      tells(said_of(bank(off, "")),
            "bank-books of database has the replay-filter repair-by-discard-old, and journal of n has off"));
  CHECK(
      tells(said_of(bank("", off)),
            "bank-books of database has the replay-filter off, and journal of n has repair-by-discard-old"));
}

TEST_CASE("all members have a split brain resolver of one strategy, or none has any") {
  const std::string majority = R"(, "split-brain")",
                    oldest = R"(, {"split-brain": {"strategy": "keep-oldest"}})";
  CHECK(said_of(zones("", "")).empty());
  CHECK(said_of(zones(majority, R"(, {"split-brain": {"strategy": "keep-majority"}})")).empty());
  CHECK(tells(said_of(zones(majority, oldest)),
              "split-brain of west has the strategy keep-oldest, and split-brain of east has keep-majority"));
  CHECK(tells(said_of(zones(oldest, "")),
              "the members of west have no split-brain, and those of east have one"));
  CHECK(tells(said_of(zones("", oldest)),
              "the members of east have no split-brain, and those of west have one"));
}

}  // namespace counterparts_test
