// The mean time of an election on etcd 3.4.23. tests/data/etcd has the other measurements.

#include "tests/protocols/raft_runs.hpp"

using namespace netsplit;
using namespace netsplit::test;

TEST_CASE("etcd: a killed leader is replaced after 1.1 to 1.4 s on average") {
  RaftRun run{.client = R"("rate": "0/s")",
              .length = "20s",
              .timeline = R"({"name": "kill", "at": "10s", "crash": "a", "how": "process", "for": "6s"})",
              .expect = R"({"eventually": "some of server: leader", "after": "kill", "within": "1.9s"})"};
  constexpr int kRuns = 16;
  Duration sum{0};
  for (run.seed = 1; run.seed <= kRuns; ++run.seed)
    sum +=
        run_text(run.text()).judge().judgements().front().decided.value() - kStart - std::chrono::seconds{10};
  CHECK(sum / kRuns > std::chrono::milliseconds{1100});
  CHECK(sum / kRuns < std::chrono::milliseconds{1400});
}
