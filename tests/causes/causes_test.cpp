// Causes of many kinds, each in the smallest run that has it: what the report says is what it was.

#include <algorithm>
#include <string>

#include "sim/explain/why_text.hpp"
#include "sim/run/setup/without_step.hpp"
#include "tests/causes/told_why.hpp"
#include "tests/support/catch.hpp"

namespace causes_test {
namespace {

using namespace netsplit;
using test::has;
using test::told;

const std::string kTwo = R"("nodes": {"member": {"names": "a, b", "stack": ["phi-accrual"]}}, )";

TEST_CASE("questions and answers that were lost are each told by name, direction and fault") {
  const std::string text = told(R"({"length": "20s", )" + kTwo + R"("timeline": [
      {"name": "there", "at": "9500ms", "cut": "a -> b", "for": "3s"},
      {"name": "back", "at": "12500ms", "cut": "b -> a", "for": "1s"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text,
            "3 “heartbeat” messages from a to b and 1 “heartbeat-rsp” message from b to a did not arrive"));
  CHECK(has(text, "3 “heartbeat” messages from a to b were dropped by «there»"));
  CHECK(has(text, "1 “heartbeat-rsp” message from b to a was dropped by «back»"));
}

TEST_CASE("a parameter that was changed is the cause where every message came") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "rollout", "at": "30500ms", "set": "heartbeat.timeout", "on": "a", "to": "10ms"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "«rollout» changed a parameter of a"));
  CHECK_FALSE(has(text, "sent nothing"));
}

TEST_CASE("a parameter that was changed long ago is still the cause of who sends too seldom") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "rarer", "at": "20s", "set": "heartbeat.interval", "on": "b", "to": "5s"}],
    "expect": [{"never": "b in a.suspects", "from": "40s"}]})");
  INFO(text);
  CHECK(has(text, "«rarer» changed a parameter of b"));
  CHECK_FALSE(has(text, "sent nothing"));
}

TEST_CASE("of several suspected at once the answer is about the one that was asked about") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a | b, c"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "32.87 s: a suspects b"));
  CHECK_FALSE(has(text, "a suspects c"));
}

const std::string kMembers =
    R"("nodes": {"member": {"names": "a..e", "stack": ["phi-accrual", "membership", )";

TEST_CASE("of several removed at once the reason is about the two that are two clusters") {
  const std::string text = told(R"({"length": "110s", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b, d", "stack": [{"phi-accrual": {"phase": "lock-step"}}, "membership",
      {"split-brain": {"strategy": "keep-majority", "stable-after": "2s"}}]}},
    "timeline": [{"name": "gc", "at": "95s", "pause": "d", "for": "5s"},
                 {"name": "switch", "at": "100s", "split": "a | b, d", "for": "10s"}],
    "expect": [{"never": "two-clusters"}]})");
  INFO(text);
  CHECK(text.find("106.03 s: a removes b") == 0);
  CHECK(has(text, "held by «switch»"));
  CHECK_FALSE(has(text, "a removes d"));
}

TEST_CASE("two crashes that take the whole cluster along: why everybody goes, and who decided it") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "20ms"}, )" + kMembers +
                                R"({"split-brain": {"strategy": "keep-majority"}}]}},
    "timeline": [{"name": "first", "at": "30s", "crash": "b"}, {"name": "second", "at": "40s", "crash": "c"}],
    "expect": [{"finally": "all of a, d..e: members == {a, d..e}"}]})");
  INFO(text);
  CHECK(has(text, "had reported others as unreachable themselves: c"));
  CHECK(has(text, "removing them does not resolve the partition"));
  CHECK(has(text, "in short: a shuts down, because a decides to down the indirectly connected nodes"));
  // Its report of the first is what makes the second count as one whom some reach.
  CHECK(has(text, ", because «first» began at 30 s"));
}

TEST_CASE("a decision goes on from the report that it rests on, though others passed it on") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "5ms"}, "nodes": {"member":
      {"names": "a..g", "stack": ["phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}}]}},
    "timeline": [
      {"at": "20s", "set": "phi-accrual.acceptable-heartbeat-pause", "on": "a", "to": "100ms"},
      {"name": "hiccup", "at": "29500ms", "cut": "b -> a", "for": "3s"},
      {"name": "cut", "at": "32500ms", "split": "a, b | c..g"}],
    "expect": [{"finally": "all of c..g: up"}]})");
  INFO(text);
  CHECK(has(text, "had reported others as unreachable themselves: a"));
  CHECK(has(text, "30.89 s: a suspects b"));
  CHECK(has(text, "held by «hiccup»"));
}

TEST_CASE("two that are indirectly connected go because of what they reported, though others passed it on") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "5ms"}, )" + kMembers +
                                R"({"split-brain": {"strategy": "keep-majority"}}]}},
    "timeline": [{"name": "cable", "at": "30s", "cut": "b - d"}], "expect": [{"finally": "b.up"}]})");
  INFO(text);
  CHECK(has(text, "a decides to down the indirectly connected nodes: b and d"));
  CHECK(has(text, "held by «cable»"));
}

TEST_CASE("who hears by others that it was downed knows by whom, and why") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "5ms"}, )" + kMembers +
                                R"({"split-brain": {"strategy": "keep-majority"}}]}},
    "timeline": [{"name": "cable", "at": "30s", "cut": "a - c"}], "expect": [{"finally": "c.up"}]})");
  INFO(text);
  CHECK(has(text.substr(0, text.find('\n')), " s: c shuts down"));
  CHECK(has(text, " s: a downs c"));
  CHECK(has(text, "held by «cable»"));
}

TEST_CASE("who is told that it was removed knows why: the others had decided so") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "5ms"}, )" + kMembers +
                                R"({"split-brain": {"strategy": "keep-majority"}}, "register"]}},
    "timeline": [{"name": "stall", "at": "30s", "pause": "e", "for": "50s"}], "expect": [{"finally": "e.up"}]})");
  INFO(text);
  CHECK(has(text, "another node has removed it from its cluster"));
  CHECK(has(text, "a decides to down the unreachable nodes: e"));
  CHECK(has(text, "e was paused because of «stall»"));
}

TEST_CASE("auto-down is named where it brought a split brain about") {
  const std::string text = told(R"({"length": "2min", "network": {"delay": "20ms"}, )" + kMembers +
                                R"({"split-brain": {"strategy": "auto-down"}}]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a..b | c..e"}],
    "expect": [{"never": "two-clusters"}]})");
  INFO(text);
  CHECK(has(text, "(auto-down)"));
  CHECK(has(text, "held by «cut»"));
}

TEST_CASE("what did not arrive is a reason only once it should have arrived") {
  const auto with = [](const std::string& expectation) {
    return told(R"({"length": "20s", "network": {"delay": "20ms"}, "nodes": {
        "replica": {"names": "a..c", "stack": ["heartbeat", "primary-backup"]},
        "client": {"count": 3, "stack": ["register-client"]}},
      "timeline": [{"name": "cut", "at": "10s", "cut": "a | c"}], "expect": [)" +
                expectation + "]}");
  };
  const std::string at_once = with(R"({"eventually": "c.entries < a.entries", "from": "cut"})");
  const std::string lasting = with(R"({"finally": "c.entries < a.entries"})");
  INFO(at_once << lasting);
  CHECK_FALSE(has(at_once, "«cut»"));
  CHECK(has(lasting, "was dropped by «cut»"));
}

TEST_CASE("who does not do what was awaited is told by what it decided instead") {
  const std::string why = test::answered(R"({"length": "2min", "network": {"delay": "20ms"}, )" + kMembers +
                                         R"({"split-brain": {"strategy": "auto-down"}}]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a..b | c..e"}],
    "expect": [{"eventually": "none of a..b: up", "within": "40s", "after": "cut"}]})");
  INFO(why);
  CHECK_FALSE(has(why, "Gap: "));
  CHECK(has(why, "as Down (auto-down)"));
}

/// Why the last mark of a name was made, as the report says it.
std::string why_last(const Simulation& simulation, const Story& story, const std::string& name) {
  const Blueprint& blueprint = simulation.blueprint();
  std::string why;
  for (const ToldMark& mark : story.marks())
    if (blueprint.protocols[mark.layer.index()]->marks[mark.index].name == name)
      why = because_of(mark, story, blueprint).en;
  return why;
}

TEST_CASE("who downs at once does so because of the decision, not of the suspicion below it") {
  Simulation simulation = test::simulation_from(
      R"({"length": "1min", "network": {"delay": "20ms"}, )" + kMembers +
      R"({"split-brain": {"strategy": {"auto-down": {"auto-down-unreachable-after": "0s"}}}}]}},
    "timeline": [{"name": "crash", "at": "30s", "crash": "e"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  CHECK(why_last(simulation, story, "downed") == "because it decides to mark e as Down (auto-down)");
}

TEST_CASE("who says from whom it heard gives that as no reason again") {
  Simulation simulation = test::simulation_from(
      R"({"length": "30s", "network": {"delay": "20ms"}, )" + kMembers +
      R"("split-brain", "replicated-data", "singleton", {"sharding": {"number-of-shards": 20}}, "visits"]}},
    "timeline": [{"at": "20s", "do": "visits.visit", "on": "a", "entity": "ann"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  CHECK_FALSE(why_last(simulation, story, "joined").empty());
  const auto& marks = story.marks();
  CHECK(std::any_of(marks.begin(), marks.end(), [&](const ToldMark& mark) {
    return simulation.blueprint().protocols[mark.layer.index()]->marks[mark.index].name == "answered";
  }));
  CHECK(why_last(simulation, story, "answered").empty());
}

TEST_CASE("a region is given up because its node was removed, whatever the store answered last") {
  Simulation simulation =
      test::simulation_from(R"({"length": "2min", "network": {"delay": "20ms"}, )" + kMembers +
                            R"("split-brain", "replicated-data", "singleton",
      {"sharding": {"number-of-shards": 20}}, {"visits": {"rate": "5/s", "entities": 20}}]}},
    "timeline": [{"name": "cut", "at": "40s", "split": "a..b | c..e"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  CHECK(why_last(simulation, story, "gives-up") == "the region's node is no longer a member");
  CHECK(why_last(simulation, story, "coordinates") == "because the singleton starts on c");
  // Each leads to the removal of its own node.
  std::size_t given_up = 0;
  for (const ToldMark& mark : story.marks()) {
    const auto& marks = simulation.blueprint().protocols[mark.layer.index()]->marks;
    if (marks[mark.index].name != "gives-up") continue;
    REQUIRE(mark.reason.mark != SentMessage::kNoMark);
    const ToldMark& removal = story.marks()[mark.reason.mark];
    CHECK(removal.fields[0].value == mark.fields[0].value);
    ++given_up;
  }
  CHECK(given_up == 2);
}

TEST_CASE("a decision for want of rest leads to what gave none") {
  const std::string text = told(R"({"length": "3min", "network": {"delay": "20ms"},
    "nodes": {"member": {"names": "a..e", "stack": ["phi-accrual", {"membership": {"transport": "datagrams"}}, "split-brain"]}},
    "timeline": [{"name": "bad-line", "at": "30s", "degrade": "e", "loss": "60%", "for": "2min"}],
    "expect": [{"finally": "all of a..d: up"}]})");
  INFO(text);
  CHECK(has(text, "decides to down all nodes"));
  CHECK(has(text, "dropped by «bad-line»"));
}

TEST_CASE("a clock that was set is named with the fault that set it") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a..c", "stack": ["nfd-s"]}},
    "timeline": [{"name": "ntp", "at": "30s", "skew": "a", "step": "6s"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "its wall clock has jumped"));
  CHECK(has(text, "«ntp» began at 30 s (a: step 6 s)"));
  CHECK(has(text, "in short: a suspects b, because «ntp» began at 30 s"));
}

TEST_CASE("an overload that outlasts its cause is told from the retries that keep it up") {
  const std::string text = test::answered(R"({"length": "3min", "network": {"delay": "1ms"}, "nodes": {
      "users": {"names": "u", "stack": [{"load": {"targets": "api", "rate": "70/s", "patience": "3s"}}]},
      "api": {"names": "api", "stack": [{"load-balancer": {"targets": "pay", "timeout": "700ms", "retries": 3}}]},
      "pay": {"names": "pay", "stack": [{"server": {"service": {"exponential": {"mean": "100ms"}}, "workers": 10}}]}},
    "timeline": [{"name": "slow-db", "at": "60s", "slow": "pay", "factor": 10, "for": "30s"}],
    "expect": [{"eventually": "pay.queue < 10", "within": "30s", "after": "slow-db.end"}]})");
  INFO(text);
  CHECK(has(text, "the bottleneck is the wait for a worker at pay"));
  CHECK(has(text, "Retries are "));
  CHECK(has(text, "slow-db"));
}

TEST_CASE("a step without a name is told by what it is and when it began") {
  const std::string text =
      told(R"({"length": "1min", "nodes": {"m": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"at": "10s", "split": "a | b, c", "for": "10s"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "dropped by the split, which was active from 10 s to 20 s"));
  CHECK(has(text, "the split began at 10 s"));
  CHECK_FALSE(has(text, "split-1"));
}

TEST_CASE("a gap in the service begins where the service stops, not with what else its node did then") {
  const std::string text = told(R"({"length": "90s", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a..c", "stack": ["phi-accrual", "membership", "split-brain", "singleton"]}},
    "timeline": [{"at": "30s", "do": "membership.leave", "on": "a"}, {"at": "30500ms", "do": "membership.leave", "on": "b"}],
    "expect": [{"never": "no-instance.seconds > 10s"}]})");
  INFO(text);
  CHECK(text.find("31.04 s: the singleton stops on a") == 0);
  CHECK(has(text, "a leaves the cluster"));
}

TEST_CASE("an order that nobody answered is told by its own fate, not by those of other orders") {
  Simulation simulation = test::simulation_from(R"({"length": "1min", "network": {"delay": "10ms"},
    "nodes": {"ana": {"stack": [{"order-client": {"shop": "shop", "orders": 90, "rate": "2/s", "arrivals": "steady",
                                                  "items": 0, "timeout": "1200ms", "tries": 1}}]},
              "shop": {"stack": ["orders"]}},
    "timeline": [{"name": "outage", "at": "20s", "split": "ana | shop", "for": "3s"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  std::size_t given_up = 0;
  for (const ToldMark& mark : story.marks()) {
    if (!mark.reason.absence) continue;
    ++given_up;
    CHECK(because_of(mark, story, simulation.blueprint()).en ==
          "shop did not answer 1 request (the message “order” was dropped by «outage»)");
  }
  CHECK(given_up == 6);
}

TEST_CASE("who stood still is why nobody answered, though the line lost the question too") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms", "loss": "2%"},
    "nodes": {"m": {"names": "a..e", "stack": ["swim"]}},
    "timeline": [{"name": "gc", "at": "30s", "pause": "b", "for": "15s"}],
    "expect": [{"never": "count(faulty) > 0"}]})");
  INFO(text);
  CHECK(has(text, "b was paused because of «gc»"));
  CHECK_FALSE(has(text, "lost on the link"));
}

TEST_CASE("who wakes up from a pause is told to have stood still, whatever became of the others meanwhile") {
  const std::string text = told(R"({"length": "1min", )" + kTwo + R"("timeline": [
      {"name": "gc", "at": "20s", "pause": "a", "for": "20s"},
      {"name": "later", "at": "35s", "crash": "b"}],
    "expect": [{"never": "b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "it was paused and had received nothing since 20 s"));
  CHECK(has(text, "a was paused because of «gc», from 20 s to 40 s"));
  CHECK_FALSE(has(text, "b was down"));
}

TEST_CASE("a cause that no message tells of stands in the line of reasons too") {
  Simulation simulation = test::simulation_from(R"({"length": "1min", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "rarer", "at": "20s", "set": "heartbeat.interval", "on": "b", "to": "5s"}],
    "expect": [{"never": "b in a.suspects"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  CHECK(brief_of(why_expectation(simulation, story, 0)).en ==
        "a suspects b, because «rarer» changed a parameter of b");
}

TEST_CASE("what waits behind a large message says behind which") {
  const std::string text = told(R"({"length": "1min", "network": {"delay": "5ms", "bandwidth": "10Mbit/s"},
    "nodes": {"n": {"names": "a, b", "stack": [{"heartbeat": {"timeout": "4s"}},
                                               {"bulk": {"transport": "datagrams"}}]}},
    "timeline": [{"at": "20s", "do": "bulk.send", "on": "a", "to": "b", "size": "10MB"}],
    "expect": [{"never": "a in b.suspects"}]})");
  INFO(text);
  CHECK(has(text, "still in transit behind the message “parcel”, which has 10MB"));
}

TEST_CASE("what is judged in the end is explained from the event with which it became so") {
  const std::string text = told(R"({"length": "2min", )" + kTwo + R"("timeline": [
      {"name": "early", "at": "10s", "cut": "a | b", "for": "20s"},
      {"name": "late", "at": "1min", "cut": "a | b"}],
    "expect": [{"finally": "not b in a.suspects"}]})");
  INFO(text);
  CHECK(has(text, "dropped by «late»"));
  CHECK_FALSE(has(text, "early"));
}

TEST_CASE("a decision says when it is a node's former life that goes") {
  const std::string text = told(R"({"length": "70s", "network": {"delay": "5ms"},
    "nodes": {"member": {"names": "a..c", "stack": ["phi-accrual", "membership", "split-brain"]}},
    "timeline": [{"at": "30s", "move": "c", "away": "10s"}],
    "expect": [{"never": "count(decision) > 0"}]})");
  INFO(text);
  CHECK(has(text, "majority: 2 of 3; it is the previous instance of that node"));
}

TEST_CASE("what came true with no fault to blame is told by when it did") {
  const auto why = [](const std::string& claim) {
    Simulation simulation =
        test::simulation_from(R"({"length": "20s", )" + kTwo + R"("expect": [)" + claim + "]}");
    Story story(simulation);
    simulation.observe(&story);
    simulation.run();
    return why_text(simulation, story, 1, Language::english);
  };
  CHECK(has(why(R"({"eventually": "messages.sent > 10"})"), "It came true at "));
  CHECK(has(why(R"({"eventually": "all of all: up", "from": "5s"})"), "It was already true at 5 s"));
}

TEST_CASE("without a fault its moments are there and its effect is not") {
  const Simulation cut = test::run_text(R"({"length": "1min", )" + kTwo + R"("timeline": [
      {"name": "cut", "at": "10s", "cut": "a | b", "for": "20s"}],
    "expect": [{"eventually": "b in a.suspects", "within": "10s", "after": "cut"},
               {"always": "a.up", "from": "cut.end"}]})");
  REQUIRE(cut.judge().judgements()[0].verdict == Verdict::held);
  Simulation other(without(cut.blueprint(), FaultId{0}));
  other.run();
  CHECK(other.judge().judgements()[0].verdict == Verdict::failed);
  CHECK(other.judge().judgements()[1].verdict == Verdict::held);
}

}  // namespace
}  // namespace causes_test
