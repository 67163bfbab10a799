// What is said of a run without one of its faults.

#include <string>

#include "sim/explain/rerun_text.hpp"
#include "sim/explain/reruns.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace without_text_test {
namespace {

using namespace netsplit;

/// The sentences about the first expectation, a line each.
std::string told(const std::string& scenario) {
  const Simulation simulation = test::run_text(scenario);
  REQUIRE(simulation.judge().judgements()[0].verdict == Verdict::failed);
  OtherRuns others(simulation, {}, kMostEventsAsked);
  others.play();
  std::string text;
  for (const UserText& sentence : without_each_fault(simulation, 0, others)) text += sentence.en + "\n";
  return text;
}

TEST_CASE("a fault that a later step ends is to blame, though that step has nothing to end without it") {
  const std::string nodes =
      R"({"length": "40s", "nodes": {"n": {"names": "a..b", "stack": ["heartbeat"]}},
          "expect": [{"never": "b in a.suspects"}], "timeline": [{"name": "begin", "at": "10s", )";
  for (const std::string pair : {R"("crash": "b"}, {"name": "end", "at": "20s", "restart": "b"}]})",
                                 R"("cut": "a | b"}, {"name": "end", "at": "20s", "heal": "all"}]})",
                                 R"("pause": "b"}, {"name": "end", "at": "20s", "resume": "b"}]})",
                                 R"("hold": "b -> a"}, {"name": "end", "at": "20s", "release": "all"}]})",
                                 R"("crash": "b", "for": "10s"}]})"}) {
    INFO(pair);
    CHECK(told(nodes + pair) == "Tested: without «begin», the expectation holds.\n");
  }
}

TEST_CASE("a repair is not to blame for the requests that failed before it") {
  CHECK(told(R"({"length": "60s",
    "nodes": {"s": {"stack": [{"server": {"service": "5ms"}}]},
              "u": {"stack": [{"load": {"targets": "s", "rate": "20/s", "patience": "1s"}}]}},
    "timeline": [{"name": "dies", "at": "20s", "crash": "s"}, {"name": "again", "at": "30s", "restart": "s"}],
    "expect": [{"finally": "request.unknown == 0"}]})") ==
        "Tested: without «dies», the expectation holds: request.unknown is 0.\n");
}

}  // namespace
}  // namespace without_text_test
