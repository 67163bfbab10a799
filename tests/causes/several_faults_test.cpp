// A reason names all faults that an event needed: one after the other, or on different routes.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "sim/causes/why.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace several_faults_test {
namespace {

using namespace netsplit;
using Names = std::vector<std::string>;

constexpr const char* kCluster = R"("phi-accrual", "membership", "singleton")";
/// A host that has rebooted gets its answers at once.
constexpr const char* kOnDatagrams =
    R"("phi-accrual", {"membership": {"transport": "datagrams"}}, "singleton")";
/// The faults of its cases are timed to the heartbeats.
constexpr const char* kResolved =
    R"({"phi-accrual": {"phase": "lock-step"}}, "membership", {"split-brain": {"strategy": "keep-majority"}}, "singleton")";

/// A finished run of the nodes a to e.
struct Run {
  Run(int seed, const std::string& stack, const std::string& timeline)
      : simulation(test::simulation_from(fmt::format(
            R"({{"name": "several", "seed": {}, "length": "80s",
                "nodes": {{"n": {{"names": "a..e", "stack": [{}]}}}}, "timeline": [{}]}})",
            seed, stack, timeline))),
        story(simulation) {
    simulation.observe(&story);
    simulation.run();
    simulation.observe(nullptr);
    story.settle();
  }

  std::string kind_of(const ToldMark& mark) const {
    return simulation.blueprint().protocols[mark.layer.index()]->marks[mark.index].name;
  }
  /// The first mark of that kind by `node` from that second on that names `named`, if it is given.
  std::uint32_t find(const std::string& node, const std::string& kind, int second,
                     const std::string& named = {}) const {
    const auto& marks = story.marks();
    const auto found = std::find_if(marks.begin(), marks.end(), [&](const ToldMark& m) {
      return m.time >= kStart + std::chrono::seconds{second} && kind_of(m) == kind &&
             simulation.blueprint().node_name(m.node) == node &&
             (named.empty() || m.fields.front().value.word == named);
    });
    REQUIRE(found != marks.end());
    return static_cast<std::uint32_t>(found - marks.begin());
  }
  Names faults(std::uint32_t mark) const {
    Names names;
    for (const FaultId fault : story.marks()[mark].faults)
      names.push_back(fault_name(fault, simulation.blueprint()));
    return names;
  }
  const ToldMark& cause(std::uint32_t mark) const {
    return story.marks().at(story.marks()[mark].reason.mark);
  }

  Simulation simulation;
  Story story;
};

TEST_CASE("a decision names the faults that kept a suspicion alive, but not one that others cover") {
  const Run run(1362, kResolved, R"(
      {"name": "first", "at": "24500ms", "degrade": "b -> a", "loss": "100%", "for": "21s"},
      {"name": "covered", "at": "28500ms", "cut": "a - b", "for": "6s"},
      {"name": "second", "at": "41500ms", "cut": "b - a", "for": "18s"})");
  const std::uint32_t decision = run.find("a", "decision", 40);
  CHECK(run.faults(decision) == Names{"first", "second"});
  const WhyChain chain = why_mark(run.simulation, run.story, decision);
  CHECK(chain.besides.en.find("second") != std::string::npos);
  CHECK(chain.besides.en.find("first") == std::string::npos);
  CHECK(why_mark(run.simulation, run.story, run.find("a", "suspect", 20, "b")).besides.empty());
}

TEST_CASE("a leader that is stuck names the faults of its earlier rounds") {
  const Run run(1506, kCluster, R"(
      {"name": "early", "at": "41s", "degrade": "c -> a", "loss": "100%", "for": "22s"},
      {"name": "late", "at": "59s", "degrade": "a -> b", "loss": "100%", "for": "27s"})");
  CHECK(run.faults(run.find("a", "stuck", 60, "b")) == Names{"early", "late"});
}

TEST_CASE("trusting one node again does not follow from suspecting another") {
  const Run run(1293, R"("phi-accrual")", R"(
      {"name": "split", "at": "38500ms", "split": "a..b | c..e", "for": "14s"},
      {"name": "cut", "at": "49500ms", "cut": "a - b", "for": "9s"})");
  const std::uint32_t trusts = run.find("a", "restore", 50, "c");
  REQUIRE(run.story.marks()[trusts].event == run.story.marks()[run.find("a", "suspect", 50, "b")].event);
  CHECK(run.faults(trusts) == Names{"split"});
}

TEST_CASE("the silence of a node that shut down leads to the reason for its shutdown") {
  // Node a still runs when the split ends, and shuts down at 38 s.
  const Run run(
      21,
      R"({"phi-accrual": {"phase": "lock-step"}}, {"membership": {"transport": "datagrams"}}, "split-brain", "singleton")",
      R"(
      {"name": "split", "at": "10s", "split": "a..b | c..e", "for": "22500ms"},
      {"name": "stall", "at": "36s", "pause": "d", "for": "13s"})");
  const std::uint32_t suspects = run.find("c", "suspect", 40, "a");
  CHECK(run.kind_of(run.cause(suspects)) == "shut-down");
  CHECK(run.faults(suspects) == Names{"split"});
}

TEST_CASE("a member that is marked as Up after a restart leads to the crash") {
  const Run run(1052, kOnDatagrams, R"({"name": "dies", "at": "23500ms", "crash": "a", "for": "18s"})");
  const std::uint32_t up = run.find("b", "up", 40, "a");
  CHECK(run.kind_of(run.cause(up)) == "joined");
  CHECK(run.simulation.blueprint().node_name(run.cause(up).node) == "a");
  CHECK(run.faults(up) == Names{"dies"});
}

TEST_CASE("a connection that cannot be opened after a restart names the crash and the split") {
  const Run run(1956, R"("net-ticks")", R"(
      {"name": "split", "at": "46500ms", "split": "a..b | c..e", "for": "9s"},
      {"name": "dies", "at": "30s", "crash": "a", "for": "20s"})");
  CHECK(run.faults(run.find("a", "suspect", 50, "c")) == Names{"split", "dies"});
}

TEST_CASE("a failed round of swim names the faults on the direct and on the indirect routes") {
  const Run run(1382, R"("swim")", R"(
      {"name": "direct", "at": "30s", "degrade": "a -> b", "loss": "100%", "for": "27s"},
      {"name": "indirect", "at": "30s", "split": "a..b | c..e", "for": "25s"})");
  CHECK(run.faults(run.find("b", "no-ack", 30, "a")) == Names{"direct", "indirect"});
}

TEST_CASE("a failed round of swim names a crash that stopped the indirect pings") {
  const Run run(3800, R"("swim")", R"(
      {"name": "direct", "at": "36s", "degrade": "a -> b", "loss": "100%", "for": "7s"},
      {"name": "dies", "at": "42s", "crash": "b", "for": "5s"})");
  CHECK(run.faults(run.find("a", "no-ack", 42, "b")) == Names{"direct", "dies"});
}

TEST_CASE("a second pause is named only if it makes the first one longer") {
  const auto faults = [](const std::string& first_lasts) {
    const Run run(1, R"("heartbeat")",
                  R"({"name": "first", "at": "20200ms", "pause": "a", "for": ")" + first_lasts + R"("},
      {"name": "second", "at": "20500ms", "pause": "a", "for": "10s"})");
    return run.faults(run.find("b", "suspect", 20, "a"));
  };
  CHECK(faults("20s") == Names{"first"});
  CHECK(faults("1s") == Names{"first", "second"});
}

TEST_CASE("a node that resumes misses what a split has stopped during its pause") {
  const Run run(2132, R"("nfd-s")", R"(
      {"name": "split", "at": "54500ms", "split": "a..b | c..e", "for": "27s"},
      {"name": "stall", "at": "50s", "pause": "b", "for": "12s"})");
  CHECK(run.faults(run.find("b", "suspect", 60, "c")) == Names{"split"});
}

TEST_CASE("a promotion names the fault that stopped the backup before it in line") {
  const Run run(1625, R"("heartbeat", "primary-backup")", R"(
      {"name": "dies", "at": "23500ms", "crash": "b", "for": "26s"},
      {"name": "cut", "at": "22500ms", "cut": "c - a", "for": "14s"})");
  CHECK(run.faults(run.find("c", "promote", 20)) == Names{"dies", "cut"});
}

TEST_CASE("a removal leads to the crash, although a third member passed on the downing") {
  const Run run(1002, kCluster, R"({"name": "dies", "at": "29s", "crash": "e", "for": "13s"})");
  CHECK(run.faults(run.find("a", "removed", 42)) == Names{"dies"});
}

TEST_CASE("a split that holds heartbeats to a crashed node is not why it is suspected") {
  const Run run(1222, kResolved, R"(
      {"name": "dies", "at": "49s", "crash": "b", "for": "5s"},
      {"name": "split", "at": "50500ms", "split": "a..b | c..e", "for": "3s"})");
  CHECK(run.faults(run.find("c", "suspect", 50, "b")) == Names{"dies"});
}

TEST_CASE("a decision does not name a change that postponed nothing") {
  const Run run(2059, kResolved, R"(
      {"name": "first", "at": "38500ms", "crash": "d", "for": "25s"},
      {"name": "between", "at": "56500ms", "pause": "e", "for": "14s"},
      {"name": "last", "at": "59s", "crash": "c", "for": "25s"})");
  CHECK(run.faults(run.find("a", "decision", 70)) == Names{"first", "last"});
}

TEST_CASE("a request to join that was repeated after a split leads to the crash") {
  const Run run(1185, kOnDatagrams, R"(
      {"name": "dies", "at": "26500ms", "crash": "c", "for": "8s"},
      {"name": "split", "at": "29s", "split": "a..b | c..e", "for": "13s"})");
  CHECK(run.faults(run.find("a", "downed", 40, "c")) == Names{"dies"});
}

TEST_CASE("a silence that a split began is not blamed on a later crash") {
  const Run run(1, R"({"primary-replica": {"silence": "6s"}})", R"(
      {"name": "split", "at": "20s", "split": "a | b..e", "for": "30s"},
      {"name": "dies", "at": "25s", "crash": "a", "for": "30s"})");
  CHECK(run.faults(run.find("b", "disconnect", 20)) == Names{"split"});
}

TEST_CASE("news of swim leads to the mark with which it began, through any number of nodes") {
  const Run run(1016, R"("swim")", R"({"name": "stall", "at": "24500ms", "pause": "c", "for": "21s"})");
  for (const char* node : {"a", "b", "d", "e"})
    CHECK(run.faults(run.find(node, "faulty", 25, "c")) == Names{"stall"});
}

}  // namespace
}  // namespace several_faults_test
