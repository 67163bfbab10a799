// Results that need several faults at once: the loss of a quorum.
#include "sim/explain/explainer.hpp"
#include "tests/protocols/raft_runs.hpp"

namespace quorum_causes_test {
namespace {

using namespace netsplit;
using test::RaftRun;

/// The answer of `why 1`. It must have no gap.
std::string answer_for(const RaftRun& run) {
  Explainer explainer(test::simulation_from(run.text()).shared_blueprint());
  REQUIRE(explainer.work(ExpectationIndex{0}));
  const Explanation answer = explainer.explain(ExpectationIndex{0});
  std::string text;
  for (const ExplanationLine& line : answer.lines) text += line.text.en + "\n";
  INFO(text);
  CHECK(answer.analysis.gaps.empty());
  return text;
}

/// Checks that the parts occur in this order.
void check_parts(const std::string& text, const std::vector<std::string>& parts) {
  std::size_t at = 0;
  for (const std::string& part : parts) {
    at = text.find(part, at);
    CAPTURE(text, part);
    REQUIRE(at != std::string::npos);
  }
}

TEST_CASE("a lost quorum leads back to each silent voter, and to the change of members") {
  check_parts(answer_for({.servers = "a..d",
                          .raft = R"("first-candidate": "a", "voters": "a..c")",
                          .timeline = R"({"at": "1s", "crash": "d"}, {"at": "5s", "split": "c | rest"},
                                 {"at": "10s", "do": "raft.add", "on": "b", "nodes": "d"})",
                          .expect = R"({"never": "no-leader", "from": "2s"})"}),
              {"d was down", "no message passes between c", "begins a change of members", "2 of 4 voters"});
}

TEST_CASE("a state that lasts is explained by the quorum that stays out of reach") {
  for (const char* claim : {"some of server: leader", "not no-leader", "no-leader.seconds < 5s"})
    check_parts(answer_for({.timeline = R"({"at": "5s", "crash": "c"}, {"at": "10s", "crash": "a"})",
                            .expect = fmt::format(R"({{"finally": "{}"}})", claim)}),
                {"c was down", "a was down", "b can count on only 1 of 3 voters"});
}

TEST_CASE("a quorum that a node misses after the state has ended is no reason for it") {
  const std::string text = answer_for(
      {.servers = "a..e",
       .timeline =
           R"({"at": "5s", "crash": "a"}, {"at": "20s", "split": "any 1 of server that is follower | rest"})",
       .expect = R"({"finally": "no-leader.seconds < 500ms"})"});
  check_parts(text, {"a was down"});
  CHECK(text.find("can count on only") == std::string::npos);
}

TEST_CASE("messages that wait for a blocked handshake lead back to the cut") {
  check_parts(answer_for({.servers = "a..e",
                          .raft = R"("first-candidate": "a", "voters": "a..c")",
                          .timeline = R"({"name": "wall", "at": "1s", "cut": "d, e - a..c"},
                   {"at": "10s", "do": "raft.replace", "on": "a", "nodes": "b, c", "with": "d, e"})",
                          .expect = R"({"never": "no-leader", "from": "2s"})"}),
              {"a steps down", "held by «wall»"});
}

TEST_CASE("a state that never came about is explained by the missing quorum") {
  check_parts(
      answer_for({.timeline = R"({"at": "5s", "do": "raft.remove", "on": "a", "nodes": "c"},
                   {"name": "end", "at": "10s", "crash": "a"})",
                  .expect = R"({"eventually": "b.leader or c.leader", "after": "end", "within": "10s"})"}),
      {"begins a change of members", "1 of 2 voters"});
}

TEST_CASE("a wait for a slow voter is listed with the voters that are down") {
  check_parts(
      answer_for({.servers = "a..e",
                  .timeline = R"({"at": "5s", "slow": "e", "factor": 400}, {"at": "10s", "crash": "b, d"})",
                  .expect = R"({"finally": "max(register.put.ok.latency) < 200ms"})"}),
      {"400 times slower", "b and d are down", "the disk at e"});
}

TEST_CASE("a refusal leads back to the fault that made its state last") {
  check_parts(
      answer_for(
          {.servers = "a..d",
           .timeline =
               R"({"at": "9s", "pause": "d"}, {"at": "10s", "do": "raft.transfer", "on": "a", "to": "d"})",
           .expect = R"({"finally": "register.not-ok == 0"})"}),
      {"d is paused", "abandons the transfer to d"});
}

TEST_CASE("a silence counts only the kind of message that it names") {
  // The timeout lasts ten heartbeat intervals, and the first entries are cut off too.
  check_parts(
      answer_for({.raft = R"("first-candidate": "a", "longest-election-timeout": "1s")",
                  .client = R"("rate": "50/s", "write-share": "100%")",
                  .length = "12s",
                  .timeline = R"({"at": "5s", "cut": "a - c"}, {"at": "5200ms", "crash": "ca, cb, cc"})",
                  .expect = R"({"always": "count(pre-vote) <= 1"})"}),
      {"10 “heartbeat” messages"});
}

TEST_CASE("a voter that exited leads back to the loss of its disk") {
  check_parts(
      answer_for(
          {.timeline =
               R"({"at": "5s", "crash": "c", "disk": "lost", "for": "2s"}, {"at": "15s", "split": "b | rest"})",
           .expect = R"({"finally": "some of server: leader"})"}),
      {"a can count on only 1 of 3 voters", "c exits, because it has lost its disk"});
}

TEST_CASE("a stale read names the setting that allowed it") {
  RaftRun run{.store = R"("consistency": "serializable")",
              .client = R"("rate": "10/s", "keys": 1)",
              .length = "12s",
              .timeline = R"({"at": "5s", "split": "a, ca | rest"})",
              .expect = R"({"finally": "register.linearizable"})"};
  check_parts(answer_for(run), {"With --set raft-store.consistency=linearizable, it holds."});
  run.store = "";
  run.raft += R"(, "reads": "lease", "check-quorum": false)";
  check_parts(answer_for(run), {"With --set raft.reads=index, it holds."});
}

}  // namespace
}  // namespace quorum_causes_test
