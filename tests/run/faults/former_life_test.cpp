// A member that comes back at another address, under detectors that tell lives apart and others that do not.

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace former_life_test {
namespace {

using namespace netsplit;

/// The run of a move, judged: whether c is up again and alone of its name.
bool is_back(const std::string& detector, const std::string& strategy, const std::string& away) {
  Simulation simulation = test::simulation_from(
      R"({"length": "2min", "network": {"delay": "1ms"},
    "nodes": {"member": {"names": "a..c", "stack": [")" +
      detector + R"(", "membership", {"split-brain": {"strategy": ")" + strategy + R"("}}]}},
    "timeline": [{"at": "30s", "move": "c", "away": ")" +
      away + R"("}],
    "expect": [{"finally": "c.status == up and none of all: c in former-lives"}]})");
  simulation.run();
  return simulation.judge().judgements()[0].verdict == Verdict::held;
}

TEST_CASE("the former life of a member goes under every detector, and the present one comes up") {
  for (const char* detector : {"phi-accrual", "heartbeat", "swim", "nfd-s"})
    for (const char* away : {"10s", "200ms"}) {
      INFO(detector << ", away " << away);
      CHECK(is_back(detector, "keep-majority", away));
    }
}

TEST_CASE("without a strategy the former life stays, and nobody comes up") {
  for (const char* detector : {"phi-accrual", "heartbeat"}) {
    INFO(detector);
    CHECK_FALSE(is_back(detector, "manual", "10s"));
  }
}

}  // namespace
}  // namespace former_life_test
