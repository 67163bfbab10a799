// Rules of the transport that the measurements of a running Pekko cluster show. tests/measured has the
// experiments.

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <string>

#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cluster_run.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::test {
namespace {

int seeds_as_measured(const std::filesystem::path& path, std::uint64_t seeds,
                      const std::vector<std::string>& sets = {}) {
  const ScenarioFile file(path.string());
  const Registry registry = make_registry();
  int count = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    Problems problems;
    const auto blueprint = file.blueprint(registry, {seed, sets, ""}, {}, problems);
    REQUIRE(blueprint);
    Simulation simulation(blueprint);
    simulation.run();
    count += std::ranges::all_of(simulation.judge().judgements(), &Judgement::as_stated) ? 1 : 0;
  }
  return count;
}

std::filesystem::path measured_folder() { return tests::source_dir() + "/tests/data/pekko"; }

ClusterText cluster_with_cut(int seconds) {
  return {.names = "a..c",
          .timeline = fmt::format(R"({{"at": "40s", "split": "a, b | c", "for": "{}s"}})", seconds),
          .length = "4min",
          .network = R"({"delay": "1ms"})"};
}

std::size_t members_left(const ClusterText& cluster) {
  Simulation simulation = simulation_of(cluster);
  simulation.run();
  return serving(simulation).size();
}

}  // namespace

TEST_CASE("congestion control leaves the streams of a healthy cluster quiet") {
  const auto fingerprint = [](const std::string& congestion) {
    Simulation simulation = simulation_of(ClusterText{
        .names = "a..i",
        .length = "1min",
        .network = fmt::format(R"({{"delay": "1ms", "streams": {{"congestion": "{}"}}}})", congestion)});
    simulation.run();
    return std::pair(simulation.counters().events, simulation.fingerprint());
  };
  CHECK(fingerprint("reno") == fingerprint("none"));
}

TEST_CASE("a cut of 15 s downs the minority over TCP, but not with datagrams or a lane") {
  CHECK(seeds_as_measured(measured_folder() / "heal-15.json", 3) == 3);
  CHECK(seeds_as_measured(measured_folder() / "heal-15.json", 3, {"membership.transport=datagrams"}) == 0);
  CHECK(seeds_as_measured(measured_folder() / "heal-15.json", 3, {"membership.lane=gossip"}) == 0);
}

// Real connections retransmitted about 6.5, 13, 27 and 53 s after their first lost packet.
TEST_CASE("a member survives a cut if the next retransmission comes before the decision") {
  constexpr int kDetection = 4;
  for (const auto& [cut, retransmission] :
       {std::pair{6, 7}, {9, 13}, {12, 13}, {16, 27}, {25, 27}, {31, 53}, {50, 53}})
    for (const int stable_after : {7, 15, 20, 30, 45, 60}) {
      INFO("cut " << cut << ", stable-after " << stable_after);
      ClusterText cluster = cluster_with_cut(cut);
      cluster.stable_after = fmt::format("{}s", stable_after);
      CHECK(members_left(cluster) == (retransmission < kDetection + stable_after ? 3U : 2U));
    }
}

// The real cluster recovered 17 s after the start of the cut.
TEST_CASE("with retransmissions every second, a cut of 15 s downs nobody") {
  ClusterText cluster = cluster_with_cut(15);
  cluster.membership = R"({"membership": {"tcp-rto-max": "1s"}})";
  Simulation simulation = simulation_of(cluster);
  MarkLog log;
  simulation.observe(&log);
  simulation.run();
  CHECK(serving(simulation).size() == 3);
  CHECK(log.first(simulation, "phi-accrual", "restore").value() <= std::chrono::seconds{58});
}

TEST_CASE(
    "a host that returns after its removal joins at once, because the quarantine has ended the back-off") {
  ClusterText cluster{
      .names = "a..c", .timeline = R"({"at": "40s", "crash": "c", "for": "70s"})", .length = "118s"};
  CHECK(members_left(cluster) == 3);
  cluster.membership = R"({"membership": {"stop-quarantined-after-idle": "1h"}})";
  CHECK(members_left(cluster) == 2);
}

}  // namespace netsplit::test
