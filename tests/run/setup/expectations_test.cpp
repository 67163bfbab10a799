#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"

#include <fmt/format.h>

#include <string>

using namespace netsplit;

namespace {

/// What is said of an expectation about five nodes that can be read.
std::string said_of(const std::string& claim) {
  const std::string text = fmt::format(
      R"({{"name": "five", "length": "1s", "nodes": {{"n": {{"count": 5, "stack": ["heartbeat"]}}}},
 "expect": [{{"finally": "{}"}}]}})",
      claim);
  Problems problems;
  const auto json = read_json(text, "five.json", problems);
  REQUIRE(json);
  auto scenario = read_scenario(*json, "five.json", make_registry(), {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  const std::uint64_t seed = scenario->seed;
  CHECK(make_blueprint(std::move(*scenario), seed, {}, problems) != nullptr);
  CHECK_FALSE(problems.has_errors());
  return problems.to_text(Language::english);
}

}  // namespace

TEST_CASE("a claim about more nodes than there are is warned of, and read all the same") {
  const std::string seventy = said_of("at least 70 of all: up");
  INFO(seventy);
  CHECK(seventy.find("five.json:2:35") != std::string::npos);
  CHECK(seventy.find("it asks for 70 nodes, and there are 5. Write a share as 70%") != std::string::npos);
  CHECK(said_of("n1.up and exactly 6 of n: up").find("asks for 6 nodes") != std::string::npos);
  CHECK(said_of("at least 5 of all: up").empty());
  CHECK(said_of("at least 100% of all: up").empty());
  CHECK(said_of("at most 6 of all: up").empty());
}
