// The page of `why` has the answer first, and then the events from the cause to the effect. The commands at
// the end of a report work when they are copied.

#include <initializer_list>
#include <string>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace why_page_test {
namespace {

using namespace netsplit::tests;

std::string two_halves() { return source_dir() + "/scenarios/netsplits/two-halves.json"; }

bool has_in_order(const std::string& page, std::initializer_list<const char*> parts) {
  const std::string text = unwrapped(page);
  std::size_t from = 0;
  for (const char* const part : parts) from = from == std::string::npos ? from : text.find(part, from);
  return from != std::string::npos;
}

TEST_CASE("why prints the test, and then lists the events in the order of time") {
  const std::string page = call({"why", two_halves(), "5"}).out;
  INFO(page);
  CHECK(has_in_order(page,
                     {"Tested: without «cut»,", "30.00 s «cut» begins", "32.88 s c, d and e suspect a and b",
                      "32.89 s node c becomes primary, because", "90.08 s node a drops"}));
}

/// A file with the nodes a to e.
std::string five(const Folder& folder, const std::string& stack, const std::string& rest) {
  return folder.file("five.json",
                     R"({"name": "five", "length": "150s", "network": {"delay": {"uniform": ["5ms", "20ms"]}},
      "nodes": {"member": {"names": "a..e", "stack": [)" +
                         stack + "]}}, " + rest + "}");
}

TEST_CASE("why explains a numbered line of its answer, also if it is pasted") {
  const std::string answer = call({"why", two_halves(), "5.4"}).out;
  CHECK(answer == call({"why", two_halves(), "c becomes primary"}).out);
  CHECK(answer ==
        call({"why", two_halves(), "▸ 4  32.03 s  node c becomes primary, because the previous"}).out);
  CHECK(call({"why", two_halves(), "5.1"}).out == call({"why", two_halves(), "cut"}).out);
  for (const char* const missing : {"5.0", "5.11", "6.1"})
    CHECK(call({"why", two_halves(), missing}).code == 2);
}

TEST_CASE("why takes the beginning of a fault and a line of harm, as the report prints them") {
  CHECK(call({"why", two_halves(), "«cut» begins"}).out == call({"why", two_halves(), "cut"}).out);
  CHECK(call({"why", two_halves(), "! 32.03 s  two nodes are primary at once"}).out ==
        call({"why", two_halves(), "c becomes primary"}).out);
}

TEST_CASE("why names the crash that still holds a node, and how late the node came back") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat")", R"(
      "timeline": [{"name": "first", "at": "10s", "crash": "a", "for": "10s"},
                   {"name": "second", "at": "15s", "crash": "a", "for": "25s"}],
      "expect": [{"eventually": "a.up", "after": "first.end", "within": "1s"}])");
  const std::string page = call({"why", file, "1"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"19 s too late", "Tested: without «second»,", "until «second» ends"}));
  CHECK_FALSE(has(page, "only a part"));
}

TEST_CASE("the consequences of a fault leave out nodes that do the same without it") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat")", R"(
      "timeline": [{"name": "left", "at": "10s", "degrade": "e -> a", "loss": "100%", "for": "20s"},
                   {"name": "right", "at": "10s", "degrade": "e -> b", "loss": "100%", "for": "20s"}])");
  REQUIRE(has(call({"run", file}).out, "a and b suspect node e"));
  const std::string page = call({"why", file, "left"}).out;
  INFO(page);
  CHECK(has(page, "node a suspects node e"));
  CHECK_FALSE(has(page, "b suspect"));
}

TEST_CASE("why does not take a second outage for the first one") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat")", R"(
      "timeline": [{"name": "first", "at": "10s", "crash": "a", "for": "10s"},
                   {"name": "second", "at": "60s", "crash": "a", "for": "10s"}])");
  const std::string page = call({"why", file, "suspect#5"}).out;
  INFO(page);
  CHECK(has(page, "Tested: without «second»,"));
  CHECK_FALSE(has(page, "instead"));
}

TEST_CASE("why answers for all nodes of a line, and takes its beginning") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat")", R"(
      "timeline": [{"name": "left", "at": "10s", "degrade": "e -> a", "loss": "100%", "for": "20s"},
                   {"name": "right", "at": "10s", "degrade": "e -> b", "loss": "100%", "for": "20s"}])");
  const std::string page = call({"why", file, "a and b suspect node e"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"Without «left», this does not happen: node a suspects",
                            "Without «right», this does not happen: node b suspects"}));
  CHECK_FALSE(has(page, "Tested:"));
  CHECK(call({"why", file, "a and b suspect"}).out == page);
  CHECK(call({"why", two_halves(), "32.03 s  node c becomes"}).out ==
        call({"why", two_halves(), "c becomes primary"}).out);
}

TEST_CASE("a fault that a second step ends has the same answer as one with `for`") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat", "primary-backup")", R"(
      "timeline": [{"name": "cable", "at": "10s", "split": "a..b | c..e"}, {"name": "fix", "at": "40s", "heal": "cable"}],
      "expect": [{"never": "count(depose) > 0"}])");
  for (const char* const asked : {"1", "depose"}) {
    const std::string page = call({"why", file, asked}).out;
    INFO(page);
    CHECK(has_in_order(page, {"Tested: without «cable»,", "node a steps down"}));
    CHECK_FALSE(has(page, "without «fix»"));
  }
}

TEST_CASE("a node loses its writes because it is downed itself") {
  const std::string page =
      call({"why", "arena/3-2", "node a loses 50 writes"}, {.environment = {"NETSPLIT_HOME=" + source_dir()}})
          .out;
  INFO(page);
  CHECK(has(unwrapped(page), "node a downs itself"));
  CHECK_FALSE(has(unwrapped(page), "downs node b"));
}

TEST_CASE("a write that a wrong clock has lost is not called discarded") {
  const Folder folder;
  const std::string file = folder.file("clock.json", R"({"length": "20s", "nodes": {
      "right": {"names": "a, c", "stack": ["quorum-store", {"register-client": {"rate": "0/s"}}]},
      "behind": {"names": "b", "clock": {"offset": "-5s"}, "stack": ["quorum-store", {"register-client": {"rate": "0/s"}}]}},
    "timeline": [{"at": "10s", "do": "register-client.put", "on": "a", "key": 0, "value": 1},
                 {"at": "12s", "do": "register-client.put", "on": "b", "key": 0, "value": 2}],
    "expect": [{"finally": "writes.acknowledged-lost == 0"}]})");
  const std::string page = call({"why", file, "1"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"write of node b", "clocks differ"}));
  CHECK_FALSE(has(page, "drops a confirmed write"));
  CHECK_FALSE(has(page, "No recorded event"));
}

TEST_CASE("run and why name a fault that prevents the recovery, although no event leads to it") {
  const Folder folder;
  const std::string file = five(folder, R"("heartbeat")", R"(
      "timeline": [{"name": "cut", "at": "10s", "split": "a | b..e", "for": "20s"},
                   {"name": "dies", "at": "20s", "crash": "a", "for": "20s"}],
      "expect": [{"eventually": "not a in b.suspects", "after": "cut.end", "within": "3s"}])");
  CHECK(has_in_order(call({"why", file, "1", "--details"}).out,
                     {"Tested: without «dies»,", "trusts node a again"}));
  CHECK(has_in_order(call({"run", file}).out, {"Reason:", "«dies»"}));
}

TEST_CASE("why tells decisions of different kinds apart, and explains the member that is still in a set") {
  const Folder folder;
  const std::string file =
      five(folder, R"("phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}})", R"(
      "timeline": [{"name": "wall", "at": "30s", "split": "a..c | d..e", "for": "15s"},
                   {"name": "gc", "at": "42s", "pause": "d", "for": "40s"}, {"name": "boom", "at": "50s", "crash": "a"}],
      "expect": [{"eventually": "b.suspects == {}", "after": "wall.end", "within": "5s"}])");
  const std::string decision = unwrapped(call({"why", file, "d decides to down all nodes"}).out);
  INFO(decision);
  CHECK(has(decision.substr(0, decision.find("does not happen")), "«wall»"));
  CHECK_FALSE(has(decision, "Without «wall», this happens at"));
  const std::string suspects = unwrapped(call({"why", file, "1", "--details"}).out);
  CHECK(has(suspects, "node b suspects node d"));
  CHECK_FALSE(has(suspects, "node b suspects node e"));
}

TEST_CASE("a cut that outlasts a silence is its reason, and a later crash is not") {
  const Folder folder;
  const std::string file = five(folder, R"({"heartbeat": {"timeout": "8s"}})", R"(
      "timeline": [{"name": "cut", "at": "10s", "split": "a | b..e", "for": "30s"},
                   {"name": "dies", "at": "12s", "crash": "a", "for": "10s"}])");
  const std::string page = unwrapped(call({"why", file, "b suspects a"}).out);
  INFO(page);
  CHECK(has(page, "«cut» begins"));
  CHECK_FALSE(has(page, "node a was down"));
}

TEST_CASE("why counts the messages that a fault only delayed") {
  const Folder folder;
  const std::string file =
      five(folder, R"("heartbeat")",
           R"("timeline": [{"name": "jam", "at": "10s", "hold": "a - b", "for": "2s"}])");
  CHECK(has_in_order(call({"why", file, "jam"}).out, {"and delayed 4 messages"}));
}

TEST_CASE("why names all faults that an expectation needs together") {
  const Folder folder;
  const std::string file = folder.file("both.json", R"({"length": "30s",
    "nodes": {"n": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "one", "at": "5s", "crash": "b"}, {"name": "other", "at": "10s", "crash": "c"}],
    "expect": [{"never": "a.suspects == {b, c}"}]})");
  const std::string page = call({"why", file, "1"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"Tested: if any one of «one» and «other» is left out,"}));
}

TEST_CASE("why compares the runs with and without a fault in a table, before the consequences") {
  const std::string page = call({"why", two_halves(), "cut"}).out;
  INFO(page);
  CHECK(has_in_order(page,
                     {"stopped 1079 messages", "with it without it", "no confirmed write is lost fails holds",
                      "confirmed writes lost 249 0", "two primaries 57.14 s 0 s", "node c becomes primary"}));
}

TEST_CASE(
    "an expectation that missed its deadline is reported with its delay and explained by what came later") {
  CHECK(has_in_order(call({"run", two_halves(), "--set", "timeout=6s"}).out,
                     {"FAILED 1", "came true only at 35.89 s"}));
  const std::string page = call({"why", two_halves(), "1", "--set", "timeout=6s", "--details"}).out;
  INFO(page);
  CHECK(has_in_order(
      page, {"came true only at 35.89 s", "because 6 “beat” messages", "35.89 s node c becomes primary"}));
  // With this timeout node c never becomes primary.
  CHECK(has_in_order(call({"run", two_halves(), "--set", "timeout=70s"}).out,
                     {"FAILED 1", "still not true at 35 s"}));
}

TEST_CASE("the commands at the end of a report have the flags of the run") {
  const std::string page = call({"run", two_halves(), "--set", "timeout=6s", "--lang", "es"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"./netsplit why ", " --set timeout=6s 1 --lang es", "./netsplit gui ",
                            " --set timeout=6s --lang es"}));
}

TEST_CASE("the report of a scenario from standard input has no commands") {
  const std::string scenario = R"({"length": "10s", "nodes": {"n": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"at": "2s", "crash": "b"}], "expect": [{"never": "b in a.suspects"}]})";
  const Ended ended = call({"run", "-"}, {.input = scenario});
  CHECK(ended.code == 1);
  CHECK(has(ended.out, "fingerprint"));
  CHECK_FALSE(has(ended.out, "./netsplit"));
}

}  // namespace
}  // namespace why_page_test
