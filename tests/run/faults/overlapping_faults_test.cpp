// Faults that hold the same node: who is down, paused or absent, and when each fault has ended.

#include <string>
#include <vector>

#include "tests/run/probe_run.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {
namespace {

/// When the fault ended, in seconds; -1: it has not.
std::int64_t end_of(const Simulation& s, std::size_t step) {
  const SimTime end = s.receipts()[step].last_end;
  return end == kForever ? -1 : ns(end) / 1'000'000'000;
}

/// Node 0 at the middle of each second: '+' up, 'p' paused, '-' down or absent.
std::string life(Simulation& s, int seconds_long) {
  std::string text;
  for (int t = 0; t < seconds_long; ++t) {
    s.run(~0ULL, SimTime{milliseconds{1000 * t + 500}});
    text += !s.is_up(NodeId{0}) ? '-' : s.nodes().is_paused(NodeId{0}) ? 'p' : '+';
  }
  s.run();
  return text;
}

ScenarioBuilder crashed(Duration from, Duration lasts) {
  auto builder = probes(2, seconds{12});
  builder.step(from, verbs::Crash{nodes({0})}, "first").lasts = lasts;
  return builder;
}

}  // namespace

TEST_CASE("a node is back when the last crash that holds it has ended") {
  auto builder = crashed(seconds{1}, seconds{4});
  builder.step(seconds{3}, verbs::Crash{nodes({0})}, "second").lasts = seconds{5};
  builder.step(seconds{4}, verbs::Crash{nodes({0})}, "within").lasts = seconds{1};
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+-------++++");
  CHECK(end_of(s, 0) == 5);
  CHECK(end_of(s, 1) == 8);
  CHECK(end_of(s, 2) == 5);
  CHECK(s.receipts()[1].touched());
  CHECK(s.receipts()[2].touched());
}

TEST_CASE("a crash without an end holds its node until a restart, whatever else ends before") {
  auto builder = probes(2, seconds{12});
  builder.step(seconds{1}, verbs::Crash{nodes({0})}, "for good");
  builder.step(seconds{2}, verbs::Crash{nodes({0})}, "short").lasts = seconds{2};
  builder.step(seconds{6}, verbs::Crash{nodes({0})}, "long").lasts = seconds{4};
  builder.step(seconds{8}, verbs::Restart{nodes({0})}, "restart");
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+-------++++");
  CHECK(end_of(s, 0) == 8);
  CHECK(end_of(s, 1) == 4);
  CHECK(end_of(s, 2) == 8);  // not again at 10 s
}

TEST_CASE("a pause of a node that is down has no effect, and ends in its time") {
  auto builder = crashed(seconds{1}, seconds{4});
  builder.step(seconds{2}, verbs::Pause{nodes({0})}, "gc").lasts = seconds{5};
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+----+++++++");
  CHECK(end_of(s, 1) == 7);
  CHECK_FALSE(s.receipts()[1].touched());
}

TEST_CASE(
    "a node goes on when the last pause has ended; the waiting messages count for the one that held it") {
  auto builder = probes(2, seconds{12});
  builder.step(seconds{1}, verbs::Pause{nodes({0})}, "first").lasts = seconds{3};
  builder.step(seconds{2}, verbs::Pause{nodes({0})}, "second").lasts = seconds{5};
  tell(builder, seconds{3}, 1, kSend, 1, 0);
  tell(builder, seconds{5}, 1, kSend, 2, 0);
  tell(builder, seconds{6}, 1, kSend, 3, 0);
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+pppppp+++++");
  CHECK(s.receipts()[0].parked == 1);
  CHECK(s.receipts()[1].parked == 2);
}

TEST_CASE(
    "a node that stopped by itself stays down after a crash, and one that restarts itself waits for the crash") {
  auto builder = probes(2, seconds{12});
  tell(builder, seconds{1}, 0, kExit);
  builder.step(seconds{2}, verbs::Crash{nodes({0})}, "reboot").lasts = seconds{2};
  auto stays = builder.simulation();
  CHECK(life(stays, 12) == "+-----------");
  CHECK(end_of(stays, 1) == 4);
  CHECK_FALSE(stays.receipts()[1].touched());

  auto again = probes(2, seconds{12});
  tell(again, seconds{1}, 0, kExitAndRestart, 2000);
  again.step(seconds{2}, verbs::Crash{nodes({0})}, "reboot").lasts = seconds{4};
  auto waits = again.simulation();
  CHECK(life(waits, 12) == "+-----++++++");
}

TEST_CASE("leaves overlap as crashes do, and a move of nodes that are down is over at once") {
  auto builder = probes(2, seconds{12});
  builder.step(seconds{1}, verbs::Leave{nodes({0})}, "first").lasts = seconds{3};
  builder.step(seconds{2}, verbs::Leave{nodes({0})}, "second").lasts = seconds{5};
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+------+++++");
  CHECK(end_of(s, 0) == 4);
  CHECK(end_of(s, 1) == 7);

  auto moved = crashed(seconds{1}, seconds{4});
  moved.step(seconds{2}, verbs::Move{nodes({0}), seconds{1}}, "move");
  auto m = moved.simulation();
  CHECK(life(m, 12) == "+----+++++++");
  CHECK(end_of(m, 1) == 2);
}

TEST_CASE("a node that crashes and leaves is back when both faults have ended") {
  auto leaves_briefly = crashed(seconds{1}, seconds{6});
  leaves_briefly.step(seconds{2}, verbs::Leave{nodes({0})}, "leave").lasts = seconds{2};
  auto first = leaves_briefly.simulation();
  CHECK(life(first, 12) == "+------+++++");
  CHECK(end_of(first, 0) == 7);
  CHECK(end_of(first, 1) == 4);

  auto leaves_longer = crashed(seconds{1}, seconds{3});
  leaves_longer.step(seconds{2}, verbs::Leave{nodes({0})}, "leave").lasts = seconds{6};
  auto second = leaves_longer.simulation();
  CHECK(life(second, 12) == "+-------++++");
  CHECK(end_of(second, 0) == 4);

  auto crashes_later = crashed(seconds{3}, seconds{6});
  crashes_later.step(seconds{1}, verbs::Leave{nodes({0})}, "leave").lasts = seconds{4};
  auto third = crashes_later.simulation();
  CHECK(life(third, 12) == "+--------+++");
  CHECK(end_of(third, 1) == 5);
}

TEST_CASE("a leave ends a crash without `for`, and a join ends every fault that keeps the node absent") {
  auto replaced = probes(2, seconds{12});
  replaced.step(seconds{1}, verbs::Crash{nodes({0})}, "dies");
  replaced.step(seconds{2}, verbs::Leave{nodes({0})}, "leave").lasts = seconds{2};
  auto first = replaced.simulation();
  CHECK(life(first, 12) == "+---++++++++");
  CHECK(end_of(first, 0) == 2);

  auto joined = crashed(seconds{1}, seconds{9});
  joined.step(seconds{2}, verbs::Leave{nodes({0})}, "leave");
  joined.step(seconds{5}, verbs::Join{nodes({0})}, "join");
  auto second = joined.simulation();
  CHECK(life(second, 12) == "+----+++++++");
  CHECK(end_of(second, 0) == 5);
}

TEST_CASE("a crash during a move keeps the node down until both are over") {
  auto builder = probes(2, seconds{12});
  builder.step(seconds{1}, verbs::Move{nodes({0}), seconds{3}}, "move");
  builder.step(seconds{2}, verbs::Crash{nodes({0})}, "crash").lasts = seconds{5};
  auto s = builder.simulation();
  CHECK(life(s, 12) == "+------+++++");
  CHECK(end_of(s, 0) == 4);
}

TEST_CASE("a disk that is lost while its node is down is gone when the node is back") {
  auto builder = crashed(seconds{2}, seconds{4});
  tell(builder, seconds{1}, 0, kRemember, 9);
  builder.step(seconds{3}, verbs::Crash{nodes({0}), true}, "disk").lasts = seconds{1};
  auto s = builder.simulation();
  s.run();
  CHECK(calls(ringer(s, 0).seen, 's') == Calls{{6000, 0}});
}

// Of these 40 seeds 24 never came to the end of the crash: the churn held the node already.
TEST_CASE("every fault with an end ends, whatever a churn does to its node") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Simulation s =
        run_text(R"({"name": "churn", "seed": )" + std::to_string(seed) +
                 R"(, "length": "100s", "nodes": {"m": {"names": "a, b, c", "stack": ["heartbeat"]}},
      "network": {"delay": "5ms"},
      "timeline": [
        {"name": "churn", "at": "5s", "churn": "a..c", "for": "80s",
         "up": {"exponential": {"mean": "4s"}}, "down": {"exponential": {"mean": "6s"}}},
        {"name": "blow", "at": "20s", "crash": "a", "for": "3s"}],
      "expect": [{"eventually": "b.up", "within": "60s", "after": "blow.end"}, {"finally": "all of m: up"}]})");
    INFO("seed " << seed);
    CHECK(end_of(s, 1) == 23);
    for (const Judgement& one : s.judge().judgements()) CHECK(one.verdict == Verdict::held);
  }
}

}  // namespace netsplit::test
