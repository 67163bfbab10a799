// The walk back from an event stays with whom it is about.

#include <string>

#include "tests/causes/told_why.hpp"
#include "tests/support/catch.hpp"

namespace subject_test {
namespace {

using netsplit::test::has;
using netsplit::test::told;

std::string members(const std::string& names, const std::string& strategy) {
  return R"({"length": "2min", "network": {"delay": "5ms"}, "nodes": {"member": {"names": ")" + names +
         R"(", "stack": ["phi-accrual", "membership", {"split-brain": {"strategy": ")" + strategy +
         R"("}}, "singleton"]}}, )";
}

TEST_CASE("a member that leaves is removed because it leaves, though it was suspected meanwhile") {
  const std::string text = told(members("a..e", "keep-majority") + R"("timeline": [
      {"name": "goodbye", "at": "60s", "do": "membership.leave", "on": "e"},
      {"name": "stall", "at": "60200ms", "pause": "e", "for": "12s"}],
    "expect": [{"never": "count(removed) > 0"}]})");
  INFO(text);
  CHECK(has(text, "a removes e"));
  CHECK(has(text, "because «goodbye» began"));
  CHECK_FALSE(has(text, "suspects"));
}

TEST_CASE("a second singleton starts because of the one before it, not of others that went with that") {
  const std::string text = told(members("a, b, c", "auto-down") + R"("timeline": [
      {"name": "cut", "at": "30s", "split": "a | b | c"}], "expect": [{"never": "double-authority"}]})");
  INFO(text);
  CHECK(has(text, "the singleton starts on b"));
  CHECK(has(text, "b downs a"));
  CHECK(has(text, "b suspects a"));
  CHECK_FALSE(has(text, "b suspects c"));
}

TEST_CASE("auto-down goes back to who found a member unreachable, where that was another node") {
  const std::string text = told(members("a, b, c", "auto-down") + R"("timeline": [
      {"name": "cable", "at": "30s", "cut": "a - c"}], "expect": [{"always": "a.up"}]})");
  INFO(text);
  CHECK(has(text, "c suspects a"));
  CHECK(has(text, "held by «cable»"));
}

TEST_CASE("what a claim reads stands before what came of it in the same event") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat", "primary-backup"]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a | b"}], "expect": [{"never": "b.suspects != {}"}]})");
  INFO(text);
  CHECK(text.starts_with("32.14 s: b suspects a"));
}

TEST_CASE("a fault that slowed messages is named by whoever missed them") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "crowded", "at": "30s", "degrade": "a - b", "extra-delay": "10s", "for": "20s"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "slowed by «crowded»"));
}

}  // namespace
}  // namespace subject_test
