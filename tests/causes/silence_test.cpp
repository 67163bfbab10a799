// Why nothing came: only what happened since the node last heard explains that, and the node in question.

#include <fmt/format.h>

#include <string>

#include "tests/causes/told_why.hpp"
#include "tests/support/catch.hpp"

namespace silence_test {
namespace {

using netsplit::test::has;
using netsplit::test::told;

std::string three(const std::string& rest) {
  return R"({"length": "40s", "nodes": {"n": {"names": "a..c", "stack": ["heartbeat"]}}, )" + rest + "}";
}

TEST_CASE("a crash explains the suspicion of a node whose own trouble was over before") {
  const std::string trusts_b = R"("expect": [{"finally": "not b in c.suspects"}])",
                    dies = R"(, {"name": "dies", "at": "15s", "crash": "b"}], )";
  for (const std::string own : {R"({"name": "early", "at": "10s", "move": "c", "away": "10s"})",
                                R"({"name": "early", "at": "10s", "pause": "c", "for": "10s"})",
                                R"({"name": "early", "at": "10s", "crash": "c", "for": "10s"})"}) {
    const std::string text = told(three(fmt::format(R"("timeline": [{}{}{})", own, dies, trusts_b)));
    INFO(own << "\n" << text);
    CHECK(has(text, "c suspects b"));
    CHECK(has(text, "b was down because of «dies»"));
    CHECK_FALSE(has(text, "early"));
  }
}

TEST_CASE("a node that has restarted waits for the other one's messages, not for its own") {
  const std::string text =
      told(three(R"("timeline": [{"name": "restart", "at": "10s", "crash": "a", "for": "10s"},
      {"name": "deaf", "at": "15s", "cut": "b -> a", "for": "20s"}],
      "expect": [{"never": "b in a.suspects", "from": "20s"}])"));
  INFO(text);
  CHECK(has(text, "“beat” messages from b to a did not arrive"));
  CHECK(has(text, "dropped by «deaf»"));
}

TEST_CASE("an expectation about one member of a set is explained by that member") {
  const std::string crashes =
      R"("timeline": [{"name": "first", "at": "10s", "crash": "b"}, {"name": "second", "at": "20s", "crash": "c"}], )";
  for (const std::string claim :
       {R"({"finally": "not b in a.suspects"})", R"({"never": "b in a.suspects", "from": "30s"})"}) {
    const std::string text = told(three(fmt::format(R"({}"expect": [{}])", crashes, claim)));
    INFO(claim << "\n" << text);
    CHECK(has(text, "a suspects b"));
    CHECK(has(text, "b was down because of «first»"));
    CHECK_FALSE(has(text, "second"));
  }
}

}  // namespace
}  // namespace silence_test
