// Where no single event decided an expectation: `run` and `why` name the fault that the runs without it show
// to be to blame, or none.

#include <string>

#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/outage.hpp"

using namespace netsplit::tests;

namespace {

/// Five nodes whose entities have a journal; `disk` runs on the side of a and b.
std::string library(const std::string& disk) {
  return R"({"length": "2min", "on-purpose": ["mismatch"], "network": {"delay": "1ms"},
    "nodes": {
      "member": {"names": "a..e", "stack": ["phi-accrual", "membership",
        {"split-brain": {"strategy": "keep-majority", "stable-after": "10s"}}, "replicated-data", "singleton",
        "sharding", "journal", {"visits": {"rate": "5/s", "entities": 20}}]},
      "disk": {"names": "disk", "stack": [")" +
         disk + R"("]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a, b, disk | c..e", "for": "60s"}],
    "expect": [{"at": "80s", "that": "none of c..e: denied"}]})";
}

}  // namespace

TEST_CASE("of two faults the one that made operations fail is blamed") {
  const Folder folder;
  const std::string file = folder.file("outage.json", kOutage);
  const std::string run = call({"run", file}).out;
  // The lines after "Messages:" contain the folder's random name, which can contain "gc".
  const std::string expected = run.substr(0, run.rfind("Messages:")).substr(run.find("Expectations"));
  INFO(run);
  CHECK(has(expected, "dropped by «line»"));
  CHECK_FALSE(has(expected, "gc"));
  const std::string why = unwrapped(call({"why", file, "1"}).out);
  INFO(why);
  CHECK(has(why, "dropped by «line»"));
  CHECK(has(why, "Tested: without «line»,"));
  CHECK_FALSE(has(why, "without «gc»"));
}

TEST_CASE("an event that a later fault causes is not the same event, delayed") {
  const Folder folder;
  const std::string file = folder.file("later.json", R"({"length": "60s",
    "nodes": {"n": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "gc", "at": "10s", "pause": "b", "for": "8s"}, {"name": "dies", "at": "40s", "crash": "b"}],
    "expect": [{"finally": "a.suspects == {}"}]})");
  const std::string why = unwrapped(call({"why", file, "a suspects b"}).out);
  INFO(why);
  CHECK(has(why, "Tested: without «gc»,"));
  CHECK_FALSE(has(why, "instead"));
}

TEST_CASE("why reports that an expectation also fails without any fault") {
  const Folder folder;
  const std::string file = folder.file("slow.json", R"({"length": "30s",
    "nodes": {"s": {"stack": [{"server": {"service": "100ms"}}]}, "u": {"stack": [{"load": {"targets": "s", "rate": "2/s"}}]}},
    "timeline": [{"at": "5s", "pause": "s", "for": "1s"}, {"at": "15s", "pause": "s", "for": "2s"}],
    "expect": [{"finally": "mean(request.latency) < 50ms"}]})");
  const std::string why = unwrapped(call({"why", file, "1"}).out);
  INFO(why);
  CHECK(has(why, "Tested: the expectation also fails without any fault."));
}

TEST_CASE("a sentence in one language heads the Spanish answer too; its deadline is no warning in compare") {
  const Folder folder;
  const std::string file = folder.file("late.json", R"({"length": "30s", "params": {"timeout": "9s"},
    "nodes": {"n": {"names": "a, b", "stack": [{"heartbeat": {"timeout": "$timeout"}}]}},
    "timeline": [{"name": "dies", "at": "10s", "crash": "b"}],
    "expect": [{"says": "a notices", "eventually": "b in a.suspects", "after": "dies", "within": "5s"}]})");
  const Ended why = call({"why", file, "1", "--lang", "es"});
  CHECK(has(why.out, "1  «a notices»: "));
  const std::string compared = call({"compare", file, "--over", "timeout=3s,9s", "--seeds", "1..8"}).out;
  INFO(compared);
  CHECK(begins(compared, "Use timeout=3s"));
  CHECK_FALSE(has(compared, "warning"));
}

TEST_CASE("visits without an answer are traced to the store that was cut off") {
  const Folder folder;
  const std::string file = folder.file("library.json", library("journal-store"));
  const std::string why = unwrapped(call({"why", file, "1", "--details"}).out);
  INFO(why);
  CHECK(has(why, "cannot reach its journal"));
  CHECK(has(why, "dropped by «cut»"));
  CHECK_FALSE(has(why, "Gap:"));
}

TEST_CASE("a fault without which an expectation fails as well is not blamed") {
  const Folder folder;
  const std::string file = folder.file("library.json", library("heartbeat"));
  const std::string why = unwrapped(call({"why", file, "1", "--details"}).out);
  INFO(why);
  CHECK(has(why, "no node has a journal-store"));
  CHECK(has(why, "Tested: the expectation also fails without «cut»."));
  CHECK_FALSE(has(why, "to «cut»"));
  const std::string run = call({"run", file}).out;
  INFO(run);
  CHECK_FALSE(has(run.substr(run.find("Expectations")), "«cut»"));
}
