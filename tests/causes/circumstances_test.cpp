// Faults that act outside of the chain of events: they delay a request, or keep a state from ending.

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/causes/why.hpp"
#include "sim/causes/why_two_holders.hpp"
#include "sim/report/report.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/story/story.hpp"
#include "tests/causes/told_file.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace circumstances_test {
namespace {

using namespace netsplit;
using namespace std::chrono_literals;

struct ToldText {
  explicit ToldText(const std::string& scenario)
      : simulation(test::simulation_from(scenario)), story(simulation) {
    simulation.observe(&story);
    simulation.run();
    simulation.observe(nullptr);
    story.settle();
  }

  /// The names of the faults that the explanation of the first expectation names.
  std::vector<std::string> causes(const std::vector<FaultId>* to_blame = nullptr) const {
    const WhyChain chain = why_expectation(simulation, story, 0, to_blame);
    std::vector<std::string> names;
    for (const Receipt& receipt : simulation.receipts())
      if (names_fault(chain, receipt.fault))
        names.push_back(fault_name(receipt.fault, simulation.blueprint()));
    return names;
  }

  Simulation simulation;
  Story story;
};

using Names = std::vector<std::string>;

TEST_CASE("the slowest request is explained by the message that waited") {
  const ToldText run(R"({"length": "30s", "nodes": {
      "web": {"names": "s1, s2", "stack": [{"server": {"service": "20ms"}}]},
      "lb": {"stack": [{"load-balancer": {"targets": "web", "timeout": "60s", "health": {"checks": {}}}}]},
      "users": {"stack": [{"load": {"targets": "lb", "rate": "10/s", "patience": "60s"}}]}},
    "timeline": [{"name": "hangs", "at": "5s", "pause": "s1", "for": "15s"},
                 {"name": "blink", "at": "24s", "pause": "s2", "for": "1s"}],
    "expect": [{"finally": "max(load.response) < 5s"}]})");
  const WhyChain chain = why_expectation(run.simulation, run.story, 0);
  CHECK_FALSE(chain.is_only_meanwhile);
  REQUIRE(chain.steps.size() == 2);
  CHECK_THAT(chain.steps.front().sentence.en, Catch::Contains("waiting at s1, which is paused"));
  CHECK(run.causes() == Names{"hangs"});
}

TEST_CASE("a report that outlives its author names the crash of the author") {
  const ToldText run(
      R"({"length": "2min", "nodes": {"n": {"names": "a..c", "stack": ["phi-accrual", "membership"]}},
    "timeline": [{"name": "frozen", "at": "40s", "pause": "b", "for": "60s"},
                 {"name": "killed", "at": "75s", "crash": "c"}],
    "expect": [{"finally": "not b in a.unreachable"}]})");
  CHECK(run.causes() == Names{"frozen", "killed"});
  // Other runs may show that the crash is not needed.
  const std::vector<FaultId> only_first = {FaultId{0}};
  CHECK(run.causes(&only_first) == Names{"frozen"});
}

TEST_CASE("a server that is slow because another one is out leads back to the crash of that one") {
  const ToldText run(R"({"length": "40s", "nodes": {
      "pod": {"names": "p1, p2", "stack": [{"server": {"service": "100ms", "workers": 1}}]},
      "lb": {"stack": [{"load-balancer": {"targets": "pod", "health": {"checks":
        {"kind": "deep", "interval": "2s", "timeout": "1s", "fall": 2, "rise": 2}}}}]},
      "users": {"stack": [{"load": {"targets": "lb", "rate": "13/s"}}]}},
    "timeline": [{"name": "dies", "at": "10s", "crash": "p1"}],
    "expect": [{"never": "size(lb.healthy) == 0"}]})");
  REQUIRE(run.simulation.judge().judgements().front().verdict == Verdict::failed);
  CHECK(run.causes() == Names{"dies"});
}

struct AskVote {
  static constexpr std::string_view name = "ask-vote";
};
struct Vote {
  static constexpr std::string_view name = "vote";
};
struct Announce {
  static constexpr std::string_view name = "announce";
};
struct VotePort {
  static constexpr std::string_view name = "vote";
  using Messages = List<AskVote, Vote, Announce>;
};
struct Leads {
  static constexpr std::string_view name = "leads";
  static constexpr Text says{"{node} leads", "{node} lidera"};
  static constexpr Text because{"{node} and the voter chose it", "{node} y el votante lo eligieron"};
};

/// Node 1 votes once, but forgets its vote in a crash. Node 0 asks at 1 s, and node 2 at 3 s.
struct Forgetful {
  static constexpr std::string_view name = "forgetful";
  static constexpr Text about{"elects a leader", "elige un líder"};
  using Serves = List<VotePort>;
  using Marks = List<Leads>;
  enum class Timer : std::uint8_t { ask };
  static constexpr std::string_view timer_names[] = {"ask"};
  using Ctx = Context<Forgetful>;

  void on_start(Ctx& ctx) {
    if (ctx.self() != NodeId{1}) ctx.arm(Timer::ask, ctx.self() == NodeId{0} ? 1s : 3s);
  }
  void on_timer(Ctx& ctx, Timer) const {
    if (!has_leader) ctx.send(NodeId{1}, AskVote{});
  }
  void on_message(Ctx& ctx, NodeId from, const AskVote&) {
    if (!std::exchange(has_voted, true)) ctx.send(from, Vote{});
  }
  void on_message(Ctx& ctx, NodeId, const Vote&) {
    ctx.mark(Leads{});
    ctx.send(NodeId{2 - ctx.self().value}, Announce{});
  }
  void on_message(Ctx&, NodeId, const Announce&) { has_leader = true; }

  bool has_voted = false, has_leader = false;
};

TEST_CASE("two leaders: each one has its own chain") {
  test::ScenarioBuilder builder(5s);
  builder.group("n", 3, {describe<Forgetful>()});
  builder.step(500ms, verbs::Cut{test::sides({0}, {2})}, "cut");
  builder.step(2s, verbs::Crash{test::nodes({1})}, "crash").lasts = 100ms;
  builder.step(4s, verbs::Crash{test::nodes({1})}, "later").lasts = 100ms;
  const test::Told run(builder);
  REQUIRE(run.story.marks().size() == 2);
  WhyChain chain = why_mark(run.simulation, run.story, 1);
  add_other_holder(run.simulation, run.story, {NodeId{0}, NodeId{2}}, kStart + 5s, chain);
  REQUIRE(chain.also.size() == 1);
  CHECK(chain.also.front().mark == 0);
  // The first node of a list is not replaced by a pronoun.
  CHECK(chain.steps.front().event.es.find("porque y") == std::string::npos);
}

TEST_CASE("a node does not shut down in an earlier line than it decides to") {
  // Node e downs itself 0.65 s after the others have shut down.
  const ToldText run(
      R"({"length": "60s", "nodes": {"n": {"names": "a..g", "stack": ["phi-accrual", "membership",
      {"split-brain": {"strategy": "keep-majority", "stable-after": "7s"}}]}},
    "timeline": [{"at": "30s", "cut": "{a,b,c} - {d,e}"}]})");
  std::vector<SimTime> last_line(7, kStart), shut_down(7, kForever);
  for (const RunReport::Happening& line : make_happenings(run.simulation, run.story))
    for (const std::uint32_t mark : line.marks) {
      const std::size_t node = run.story.marks()[mark].node.index();
      last_line[node] = line.time;
      if (line.key == "shut-down") shut_down[node] = line.time;
    }
  REQUIRE(std::ranges::count(shut_down, kForever) == 2);
  for (std::size_t node = 0; node < 5; ++node) CHECK(shut_down[node] == last_line[node]);
  CHECK(std::set(shut_down.begin(), shut_down.begin() + 5).size() > 1);
}

TEST_CASE("of a set's size, the explanation names a member that is still missing") {
  const ToldText run(R"({"length": "60s", "nodes": {
      "web": {"names": "w1..w3", "stack": ["server"]},
      "lb": {"stack": [{"load-balancer": {"targets": "web", "health": {"checks": {}}}}]}},
    "timeline": [{"name": "lasting", "at": "5s", "crash": "w1"},
                 {"name": "over", "at": "20s", "crash": "w2", "for": "15s"}],
    "expect": [{"finally": "size(lb.healthy) == 3"}]})");
  CHECK(run.causes() == Names{"lasting"});
}

TEST_CASE("a server that is slow because of its database is not blamed on another server's crash") {
  const ToldText run(R"({"length": "60s", "nodes": {
      "users": {"stack": [{"load": {"rate": "15/s", "targets": "lb"}}]},
      "lb": {"stack": [{"load-balancer": {"targets": "web", "health": {"checks": {"kind": "deep"}}, "timeout": "3s"}}]},
      "web": {"names": "w1..w3", "stack": [{"server": {"service": "20ms", "workers": 2, "depends-on": "db"}}]},
      "db": {"stack": [{"server": {"service": "10ms"}}]}},
    "timeline": [{"name": "boom", "at": "10s", "crash": "w1"}, {"name": "freeze", "at": "40s", "pause": "db"}],
    "expect": [{"never": "lb.healthy == {}"}]})");
  REQUIRE(run.simulation.judge().judgements().front().verdict == Verdict::failed);
  CHECK(std::ranges::count(run.causes(), "boom") == 0);
}

TEST_CASE("with a line for each mark, each crash of a churn has a line") {
  const ToldText run(R"({"length": "20s", "nodes": {"n": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"at": "2s", "churn": "a..c", "up": "3s", "down": "200ms", "for": "10s"}]})");
  const auto fault_lines = [&](bool each_mark) {
    const auto lines = make_happenings(run.simulation, run.story, false, each_mark);
    CHECK(std::ranges::is_sorted(lines, {}, &RunReport::Happening::time));
    return static_cast<std::size_t>(std::ranges::count_if(lines, &RunReport::Happening::is_fault));
  };
  REQUIRE(run.story.troubles().size() > 3);
  CHECK(fault_lines(false) == 2);
  CHECK(fault_lines(true) == 2 + run.story.troubles().size());
}

TEST_CASE("a heartbeat that arrives late names the large message in front of it") {
  const test::ToldFile run("fallacies/head-of-line/head-of-line");
  const auto last = static_cast<std::uint32_t>(run.story.marks().size() - 1);
  const UserText sentence = why_mark(run.simulation, run.story, last).steps.front().sentence;
  for (const std::string& text : {sentence.en, sentence.es}) {
    CHECK(text.find("33 s") != std::string::npos);
    CHECK(text.find("40MB") != std::string::npos);
  }
}

}  // namespace
}  // namespace circumstances_test
