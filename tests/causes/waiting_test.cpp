// Waiting has a reason, and two who hold one thing are both named.

#include <string>

#include "tests/causes/told_why.hpp"
#include "tests/support/catch.hpp"

namespace waiting_test {
namespace {

using namespace netsplit;
using test::has;
using test::told;

TEST_CASE("writes that wait for a replica: the primary lacks it, and the fault that took it") {
  const std::string why = test::answered(R"({"name": "x", "length": "60s",
    "nodes": {"db": {"names": "a, b", "stack": [{"primary-replica": {"replication": {"semi-sync": {"timeout": "1h"}}, "silence": "6s"}}]},
              "app": {"stack": ["register-client"]}},
    "timeline": [{"name": "power", "at": "20s", "crash": "b", "for": "30s"}],
    "expect": [{"finally": "register.put.unknown == 0"}]})");
  CHECK(has(why, "a cannot confirm writes: 0 of 1 replica connected"));
  CHECK(has(why, "(1 needed, 0 connected) at a: b is down («power»)"));
}

TEST_CASE("a singleton that does not move: nobody can be removed while a member is unreachable") {
  const std::string why = test::answered(R"({"name": "x", "length": "2min",
    "nodes": {"n": {"names": "a..c", "stack": ["phi-accrual", "membership", "singleton"]}},
    "timeline": [{"name": "power", "at": "40s", "crash": "a"}],
    "expect": [{"eventually": "some of b..c: instance", "after": "power"}]})");
  CHECK(has(why, "b cannot add or remove members, and waits for a"));
  CHECK(has(why, "until it is downed"));
}

TEST_CASE("twelve requests for one: two layers retry") {
  const std::string why = told(R"({"name": "x", "length": "60s",
    "nodes": {"api": {"stack": [{"server": {"errors": "100%"}}]},
              "sdk": {"stack": [{"load-balancer": {"targets": "api", "retries": 2}}]},
              "app": {"stack": [{"load": {"targets": "sdk", "rate": "2/s", "retry": {"retry": {"attempts": 4, "min-backoff": "100ms"}}}}]}},
    "expect": [{"finally": "count(stacked-retries) == 0"}]})");
  CHECK(has(why, "sdk retries requests that app retries too"));
  CHECK(has(why, "two layers retry"));
}

}  // namespace
}  // namespace waiting_test
