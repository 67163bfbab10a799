// The page of `why` has the answer first, and then the events from the cause to the effect. The commands at
// the end of a report work when they are copied.

#include <initializer_list>
#include <string>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

#ifdef NETSPLIT_PROGRAM

namespace why_page_test {
namespace {

using namespace netsplit::tests;

std::string two_halves() { return std::string(NETSPLIT_SOURCE_DIR) + "/scenarios/netsplits/two-halves.json"; }

bool has_in_order(const std::string& page, std::initializer_list<const char*> parts) {
  const std::string text = unwrapped(page);
  std::size_t from = 0;
  for (const char* const part : parts) from = from == std::string::npos ? from : text.find(part, from);
  return from != std::string::npos;
}

TEST_CASE("why names the cause, and then lists the events in the order of time") {
  const std::string page = call({"why", two_halves(), "5"}).out;
  INFO(page);
  CHECK(has_in_order(
      page, {"The cause is «cut»:", "30.00 s «cut» begins", "32.02 s node c suspects node a",
             "32.03 s node c becomes primary, because it suspects", "90.05 s node a drops 249 writes"}));
}

TEST_CASE("why names all faults that an expectation needs together") {
  const Folder folder;
  const std::string file = folder.file("both.json", R"({"length": "30s",
    "nodes": {"n": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "one", "at": "5s", "crash": "b"}, {"name": "other", "at": "10s", "crash": "c"}],
    "expect": [{"never": "a.suspects == {b, c}"}]})");
  const std::string page = call({"why", file, "1"}).out;
  INFO(page);
  CHECK(has_in_order(page, {"It takes «one» and «other» together."}));
}

TEST_CASE("why compares the runs with and without a fault in a table, before the consequences") {
  const std::string page = call({"why", two_halves(), "cut"}).out;
  INFO(page);
  CHECK(has_in_order(page,
                     {"stopped 1062 messages", "with it without it", "no confirmed write is lost fails holds",
                      "confirmed writes lost 249 0", "two primaries 58 s 0 s", "node c becomes primary"}));
}

TEST_CASE(
    "an expectation that missed its deadline is reported with its delay and explained by what came later") {
  CHECK(has_in_order(call({"run", two_halves(), "--set", "timeout=6s"}).out,
                     {"FAILED 1", "came true only at 35.03 s"}));
  const std::string page = call({"why", two_halves(), "1", "--set", "timeout=6s"}).out;
  INFO(page);
  CHECK(has_in_order(
      page, {"came true only at 35.03 s", "because 6 “beat” messages", "35.03 s node c becomes primary"}));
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

#endif
