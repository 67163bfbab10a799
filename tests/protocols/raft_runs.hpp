#pragma once
// Runs of Raft servers a, b, c and so on. The clients ca, cb and cc each use one server.

#include <fmt/format.h>

#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {

/// The strings are parts of a scenario's JSON.
struct RaftRun {
  std::string servers = "a..c", raft = R"("first-candidate": "a")", store{};
  std::string client = R"("rate": "4/s", "write-share": "100%")";
  std::string delay = "1ms", length = "40s", timeline{}, expect{};
  int seed = 1;

  std::string text() const {
    std::string clients;
    for (const char server : {'a', 'b', 'c'})
      clients += fmt::format(
          R"(, "c{0}": {{"near": "{0}", "stack": [{{"register-client": {{"servers": "{0}", "patience": "8s", "retries": 0, {1}}}}}]}})",
          server, client);
    return fmt::format(
        R"({{"seed": {}, "length": "{}", "network": {{"delay": "{}"}}, "timeline": [{}], "expect": [{}],
      "nodes": {{"server": {{"names": "{}", "stack": [{{"raft": {{{}}}}}, {{"raft-store": {{{}}}}}]}}{}}}}})",
        seed, length, delay, timeline, expect, servers, raft, store, clients);
  }

  /// The conditions of the expectations and invariants that did not hold.
  std::vector<std::string> failures() const {
    const Simulation run = run_text(text());
    std::vector<std::string> failed;
    for (std::size_t e = 0; e < run.judge().judgements().size(); ++e)
      if (!run.judge().judgements()[e].as_stated)
        failed.push_back(run.blueprint().scenario.expectations[e].claim.text);
    return failed;
  }

  /// Leaves out the conditions that were not tested.
  std::vector<std::string> violations() const {
    const Simulation run = run_text(text());
    std::vector<std::string> violated;
    for (std::size_t e = 0; e < run.judge().judgements().size(); ++e)
      if (run.judge().judgements()[e].verdict == Verdict::failed)
        violated.push_back(run.blueprint().scenario.expectations[e].claim.text);
    return violated;
  }
};

inline void check_raft(RaftRun run, int seeds = 4) {
  for (run.seed = 1; run.seed <= seeds; ++run.seed) {
    INFO(run.text());
    CAPTURE(run.failures());
    CHECK(run.failures().empty());
  }
}

}  // namespace netsplit::test
