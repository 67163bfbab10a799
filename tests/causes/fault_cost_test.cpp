// What a fault costs the clients of a run.

#include <string>

#include "sim/causes/fault_cost.hpp"
#include "sim/run/setup/without_step.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace toll_test {
namespace {

using namespace netsplit;

/// The run with that timeline, and the same without its first step.
struct Pair {
  explicit Pair(const std::string& timeline)
      : with(test::run_text(R"({"length": "2min", "network": {"delay": "5ms"},
    "nodes": {"server": {"names": "s", "stack": [{"server": {"service": "20ms"}}]},
              "users": {"names": "u", "stack": [{"load": {"targets": "s", "rate": "10/s", "arrivals": "steady",
                                                          "patience": "1s"}}]},
              "bystander": {"names": "x, y", "stack": ["heartbeat"]}},
    "timeline": [)" + timeline +
                            "]}")),
        otherwise(without(with.blueprint(), FaultId{0})) {
    otherwise.run();
  }

  Simulation with, otherwise;
};

Toll toll_of_first(const std::string& timeline) {
  const Pair runs(timeline);
  return toll_of(runs.with, runs.otherwise);
}

bool first_may_be_to_blame(const std::string& timeline) {
  const Pair runs(timeline);
  return may_be_to_blame(runs.with, runs.otherwise);
}

TEST_CASE("requests that fail while their server is cut off are counted, ten a second") {
  const Toll toll = toll_of_first(R"({"at": "30050ms", "split": "s | u", "for": "20s"})");
  CHECK(toll.failed == 200);
  CHECK(toll.late == 0);
}

TEST_CASE("a server that is slower for a while lets requests come late") {
  const Toll toll = toll_of_first(R"({"at": "30050ms", "slow": "s", "factor": 4, "for": "5s"})");
  CHECK(toll.failed == 0);
  CHECK(toll.late == 50);
}

TEST_CASE("a slower fault elsewhere in the run does not hide those that come late") {
  const Toll toll = toll_of_first(R"({"at": "30050ms", "slow": "s", "factor": 4, "for": "5s"},
                                     {"at": "60050ms", "slow": "s", "factor": 4.5, "for": "5s"})");
  CHECK(toll.late == 50);
}

TEST_CASE("a step that repairs, or makes clients ask, is not blamed; one that cuts them off is") {
  CHECK_FALSE(first_may_be_to_blame(R"({"at": "40s", "heal": "all"},
                                       {"name": "cable", "at": "30050ms", "split": "s | u", "for": "20s"})"));
  CHECK_FALSE(first_may_be_to_blame(R"({"at": "30s", "set": "load.rate", "on": "u", "to": "20/s"})"));
  CHECK(first_may_be_to_blame(R"({"at": "30050ms", "split": "s | u", "for": "20s"})"));
}

TEST_CASE("a request that fails is no cost of a step if it gets no answer without the step either") {
  CHECK(toll_of_first(R"({"at": "115s", "set": "load.patience", "on": "u", "to": "200ms"},
                         {"at": "110s", "split": "s | u"})")
            .failed == 0);
}

TEST_CASE("what takes messages of others costs the clients nothing") {
  const Toll toll = toll_of_first(R"({"at": "30s", "split": "x | y", "for": "20s"})");
  CHECK_FALSE(toll.any());
}

}  // namespace
}  // namespace toll_test
