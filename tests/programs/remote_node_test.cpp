#include "sim/programs/remote_node.hpp"

#include "sim/base/random.hpp"
#include "tests/support/catch.hpp"

namespace remote_node_test {

using namespace netsplit;
using namespace netsplit::programs;

/// Answers with the sum of all numbers that the id has got. It ends at a negative number.
constexpr const char* kAdder = R"(python3 -uc '
import json, sys
print(json.dumps({"netsplit": 1}))
sums = {}
for event in map(json.loads, sys.stdin):
    if "drop" in event: continue
    assert event["n"] >= 0
    sums[event["id"]] = sums.get(event["id"], 0) + event["n"]
    print([sums[event["id"]]])')";

TEST_CASE("copies of a node continue independently") {
  std::vector<std::pair<RemoteNode, std::uint64_t>> copies{
      {RemoteNode(std::make_shared<Program>(kAdder, LoadOptions{})), 0}};
  Stream random = stream_for(1, "copies", NodeId{0});
  for (int step = 0; step < 500; ++step) {
    const std::size_t which = random.next() % copies.size();
    if (random.next() % 20 == 0) copies.push_back(copies[which]);
    const std::uint64_t number = random.next() % 2;
    copies[which].second += number;
    REQUIRE(copies[which].first.answer(fmt::format(R"({{"n":{}}})", number)) ==
            fmt::format("[{}]", copies[which].second));
  }
}

TEST_CASE("a node outlives its process, but the third loss is the last") {
  RemoteNode node(std::make_shared<Program>(kAdder, LoadOptions{}));
  for (int sum = 1; sum <= 3; ++sum) {
    CHECK(node.answer(R"({"n":1})") == fmt::format("[{}]", sum));
    CHECK_THROWS_AS(node.answer(R"({"n":-1})"), CheckFailed);
  }
  CHECK_THROWS_AS(node.answer(R"({"n":1})"), CheckFailed);
}

TEST_CASE("a program that never answers is given up, even if it keeps writing") {
  for (const char* command : {"sleep 600", "yes", "yes >&2"})
    CHECK_THROWS_WITH(
        Program(command, {.patience = std::chrono::milliseconds{20}}),
        "the program did not answer in time. Look for an endless loop, or for output that is not flushed");
}

TEST_CASE("a program's own report of a long handler does not end it") {
  const Program program(R"(echo '{"timeout": "a.py:1"}'; echo '{"netsplit": 1, "name": "slow"}'; cat)", {});
  CHECK(program.declaration().at("name") == "slow");
}

TEST_CASE("waiting for a processor does not count against a program") {
  // At this priority, it gets about a tenth of a processor that it shares.
  constexpr const char* kOneProcessor =
      "import os, time; os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})";
  const ChildProcess rival(fmt::format("python3 -c '{}\nwhile True: pass'", kOneProcessor), "");
  ChildProcess starved(
      fmt::format(
          "python3 -c '{}; os.nice(10); end = time.time() + 3\nwhile time.time() < end: pass\nprint()'",
          kOneProcessor),
      "");
  starved.write("");
  std::string line;
  CHECK(starved.read_line(line, std::chrono::seconds{2}) == ChildProcess::Reading::line);
}

}  // namespace remote_node_test
