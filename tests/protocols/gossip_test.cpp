// Gossip: who learns, who is left out, and what a cut does to either style. The figures of the papers are
// held by tests/validate.

#include <fmt/format.h>

#include <string>

#include "sim/protocols/services/partners.hpp"
#include "tests/support/run_text.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test {
namespace {

/// Whether each expectation held, in a run of 60 nodes that lasts two minutes; the first is told at 1 s.
std::string spread(const std::string& gossip, const std::string& expect, const std::string& network = "{}",
                   const std::string& steps = "") {
  const Simulation s = run_text(fmt::format(
      R"({{"name": "g", "length": "2min", "nodes": {{"n": {{"count": 60, "stack": [{{"gossip": {{{}}}}}]}}}}, "network": {},
      "timeline": [{{"at": "1s", "do": "gossip.tell", "on": "n1"}}{}], "expect": [{}]}})",
      gossip, network, steps, expect));
  std::string held;
  for (const Judgement& one : s.judge().judgements()) held += one.verdict == Verdict::held ? '+' : '-';
  return held;
}

constexpr const char* kAllKnow =
    R"({"finally": "all of all: news == 1"}, {"finally": "none of all: telling > 0"})";

}  // namespace

TEST_CASE("a round reaches as many different nodes as the fanout, or all that it can") {
  const auto first_round = [](const char* settings, int informed, const char* network = "{}") {
    return spread(
        fmt::format(R"("phase": "lock-step", "interest": {{"counter": {{"k": 1}}}}, "period": "50s", {})",
                    settings),
        fmt::format(R"({{"at": "60s", "that": "exactly {} of all: knows"}})", informed), network);
  };
  CHECK(first_round(R"("fanout": 1)", 2) == "+");
  CHECK(first_round(R"("fanout": 30)", 31) == "+");
  CHECK(first_round(R"("fanout": 30, "connections": 1, "hunts": 2)", 31) == "+");
  CHECK(first_round(R"("fanout": 100)", 60) == "+");
  CHECK(first_round(R"("fanout": 5, "partner": "neighbours")", 3, R"({"topology": "ring"})") == "+");
}

TEST_CASE("a rumor reaches nearly all and ends; anti-entropy reaches all and goes on") {
  CHECK(spread(R"("interest": {"counter": {"k": 8}})", kAllKnow) == "++");
  CHECK(spread(R"("interest": {"counter": {"k": 1, "resets": false}})",
               R"({"finally": "at least 20 of all: news == 1"}, {"finally": "some of all: news == 0"},
                  {"finally": "none of all: telling > 0"})") == "+++");
  for (const char* way : {"push", "pull", "push-pull"})
    CHECK(spread(fmt::format(R"("style": "anti-entropy", "way": "{}")", way), kAllKnow) == "++");
  CHECK(spread(R"("way": "push-pull", "interest": "never")", kAllKnow) == "+-");
}

TEST_CASE("who is cut off while a rumor is told never hears it; anti-entropy tells them after the heal") {
  const std::string cut = R"(, {"name": "cut", "at": "500ms", "split": "n1..n30 | n31..n60", "for": "60s"})";
  const std::string expect = R"({"at": "59s", "that": "none of n31..n60: news == 1"},
                                {"eventually": "all of all: news == 1", "within": "20s", "after": "cut.end"})";
  CHECK(spread(R"("interest": {"counter": {"k": 3}})", expect, "{}", cut) == "+-");
  CHECK(spread(R"("style": "anti-entropy", "way": "push-pull")", expect, "{}", cut) == "++");
}

TEST_CASE("neighbours talk to those who are linked to them: on a ring news take as long as the way is") {
  const std::string ring = R"({"topology": "ring", "delay": "1ms"})";
  const std::string soon =
      R"({"at": "20s", "that": "all of all: news == 1"}, {"at": "20s", "that": "none of n25..n37: news == 1"})";
  CHECK(spread(R"("way": "push", "interest": "never", "partner": "neighbours")", soon, ring) == "-+");
  CHECK(spread(R"("way": "push", "interest": "never")", soon, ring) == "+-");
}

TEST_CASE("the nearer are the likelier partners where distance counts") {
  // One is at 1 ms and three are no further than 2 ms: chances of 1, 1/9 and 1/9.
  const Partners partners = Partners::by_distance({{std::chrono::milliseconds{2}, NodeId{7}},
                                                   {std::chrono::milliseconds{1}, NodeId{5}},
                                                   {std::chrono::milliseconds{2}, NodeId{6}}},
                                                  2);
  Stream random(3);
  int nearest = 0;
  for (int i = 0; i < 11'000; ++i) nearest += partners.draw(random) == NodeId{5} ? 1 : 0;
  CHECK(nearest > 8'800);
  CHECK(nearest < 9'200);
  CHECK(spread(R"("interest": "never", "partner": {"distance": {"exponent": 2}})",
               R"({"finally": "all of all: news == 1"})", R"({"topology": "ring"})") == "+");
}

TEST_CASE("with one connection a round some are busy, and hunting finds others") {
  const std::string expect =
      R"({"finally": "messages.sent < 100000"}, {"at": "12s", "that": "all of all: news == 1"})";
  CHECK(spread(R"("interest": "never", "phase": "lock-step", "connections": 1, "hunts": 8)", expect) == "++");
}

TEST_CASE("gossip carries the messages of a layer above, once to each") {
  const Simulation s = run_text(R"({"name": "g", "length": "60s",
    "nodes": {"n": {"count": 20, "stack": [{"gossip": {"style": "anti-entropy", "way": "push-pull"}}, "notice-board"]}},
    "timeline": [{"at": "1s", "do": "notice-board.post", "on": "n3", "text": "hola"},
                 {"at": "9s", "do": "notice-board.post", "on": "n9", "text": "adiós"}],
    "expect": [{"finally": "count(notice-board.reads) == 40"}, {"finally": "all of all: order == n1.order"}]})");
  for (const Judgement& one : s.judge().judgements()) CHECK(one.verdict == Verdict::held);
}

}  // namespace netsplit::test
