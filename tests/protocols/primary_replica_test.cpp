// A primary and its replicas: what a client's ok is worth, what replicas show, and what a failover leaves.

#include "sim/protocols/primary_replica/primary_replica.hpp"

#include <fmt/format.h>

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"
#include "tests/support/run_text.hpp"

namespace primary_replica_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;
using namespace netsplit::primary_replica;
using Timer = PrimaryReplica::Timer;

namespace {

constexpr NodeId a{0}, b{1}, c{2}, client{9}, other{10};
constexpr OperationId first{1}, second{2};
using Bench = HandlerBench<PrimaryReplica>;

Bench server(NodeId self, std::vector<Parameter> parameters) {
  const NodeSet all{a, b, c};
  Bench bench(self, {all, all, all, {client, other}, {}}, std::move(parameters));
  bench.start();
  return bench;
}

/// Node a, with b and c connected.
Bench primary(std::vector<Parameter> parameters = {}) {
  Bench bench = server(a, std::move(parameters));
  for (const NodeId replica : {b, c}) bench.message(replica, StartStreaming{{{{}, {}}}});
  return bench;
}

/// Node b, connected with a.
Bench replica(std::vector<Parameter> parameters = {}) {
  Bench bench = server(b, std::move(parameters));
  bench.connected(a, kLogLane);
  return bench;
}

Ship shipped(std::uint64_t previous, std::int64_t value, WallTime at = {}) {
  const Epoch epoch{1, a};
  return {epoch, {previous}, {{{epoch, client, OperationId{previous + 1}, first, 0, value}, at}}};
}

std::int64_t read(Bench& bench, NodeId by = other) {
  bench.message(by, Get{OperationId{99}, 0});
  return bench.sent<GetOk>().empty() ? -1 : bench.sent<GetOk>()[0].message.value;
}

/// Whether each expectation held: servers a to c, a client w that does what it is told, and these steps.
std::string verdicts(const std::string& db, const std::string& steps, const std::string& expect,
                     const std::string& groups = "") {
  const Simulation s = test::run_text(fmt::format(
      R"({{"name": "db", "length": "100s", "network": {{"delay": "10ms"}}, "nodes": {{
        "db": {{"names": "a..c", "stack": [{{"primary-replica": {{{}}}}}]}}, {}
        "w": {{"stack": [{{"register-client": {{"rate": "0/s", "patience": "90s"}}}}]}}}},
      "timeline": [{}], "expect": [{}]}})",
      db, groups, steps, expect));
  std::string held;
  for (const Judgement& one : s.judge().judgements()) held += one.verdict == Verdict::held ? '+' : '-';
  return held;
}

constexpr const char* kSemiSync = R"("replication": {"semi-sync": {"timeout": "5s"}})";
constexpr const char* kSync = R"("replication": "sync")";

std::string advice(const PrimaryReplica::Config& config, std::uint32_t nodes) {
  std::string all;
  for (const UserText& one : PrimaryReplica::refuse(config, {nodes, nodes})) all += one.en + "\n";
  for (const UserText& one : PrimaryReplica::advise(config, {nodes, nodes})) all += one.en + "\n";
  for (const Mismatch& one : PrimaryReplica::mismatches(config, {nodes, nodes})) all += one.what.en + "\n";
  return all;
}

}  // namespace

TEST_CASE("async acknowledges at once, semi-sync after a while, sync when a replica has the write") {
  const std::string steps = R"({"name": "cut", "at": "5s", "cut": "a - b..c", "for": "30s"},
    {"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7})";
  const std::string expect =
      R"({"at": "10.1s", "that": "register.ok == 1"}, {"at": "14.9s", "that": "register.ok == 1"},
    {"at": "15.1s", "that": "register.ok == 1"}, {"at": "35s", "that": "register.ok == 1"}, {"finally": "register.ok == 1"},
    {"finally": "writes.unconfirmed == 0"})";
  CHECK(verdicts("", steps, expect) == "+++++-");
  CHECK(verdicts(kSemiSync, steps, expect) == "--+++-");
  CHECK(verdicts(kSync, steps, expect) == "----++");
}

TEST_CASE("semi-sync that has fallen back waits again once a replica has caught up") {
  Bench bench = primary({{"replication", "semi-sync", {{"timeout", 5s}}}});
  bench.message(client, Put{first, first, 0, 7});
  bench.pass(5s);
  bench.timer(Timer::late);
  CHECK(bench.sent<PutOk>().size() == 1);
  CHECK(bench.marks<FellBack>().size() == 1);
  bench.message(client, Put{second, first, 0, 8});
  CHECK(bench.sent<PutOk>().size() == 1);
  bench.message(b, Received{{1}, {1}});
  CHECK(bench.marks<WaitsAgain>().empty());
  bench.message(b, Received{{2}, {2}});
  CHECK(bench.marks<WaitsAgain>().size() == 1);
  bench.message(client, Put{OperationId{3}, first, 0, 9});
  CHECK(bench.sent<PutOk>().empty());
  bench.message(c, Received{{3}, {0}});
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("after-commit shows others a write that no replica has, after-sync does not") {
  Bench careful = primary({{"replication", "semi-sync"}});
  careful.message(client, Put{first, first, 0, 7});
  CHECK(read(careful) == kUnwritten);
  careful.message(b, Received{{1}, {0}});
  CHECK(read(careful) == 7);
  Bench early = primary({{"replication", "semi-sync", {{"wait-point", "after-commit"}}}});
  early.message(client, Put{first, first, 0, 7});
  CHECK(early.sent<PutOk>().empty());
  CHECK(read(early) == 7);
}

TEST_CASE("sync waits for the first replicas that are connected, or for any") {
  const auto confirmed_by_c = [](Bench bench) {
    bench.message(client, Put{first, first, 0, 7});
    bench.message(c, Received{{1}, {1}});
    return !bench.sent<PutOk>().empty();
  };
  CHECK_FALSE(confirmed_by_c(primary({{"replication", "sync"}})));
  CHECK(confirmed_by_c(primary({{"replication", "sync", {{"chosen", "any"}}}})));
  CHECK_FALSE(confirmed_by_c(primary({{"replication", "sync", {{"chosen", "any"}, {"replicas", 2}}}})));
  CHECK_FALSE(confirmed_by_c(primary({{"replication", "sync", {{"replicas", 0}}}})));
  // The second takes the place of the first.
  Bench bench = primary({{"replication", "sync"}});
  bench.message(client, Put{first, first, 0, 7});
  bench.message(c, Received{{1}, {1}});
  bench.ended(b, kLogLane, ConnectionEnd::reset);
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("a replica that still catches up is not synchronous yet") {
  Bench bench = primary({{"replication", "sync"}});
  bench.message(client, Put{first, first, 0, 7});
  bench.ended(b, kLogLane, ConnectionEnd::reset);
  bench.message(b, StartStreaming{{{{}, {}}}});
  CHECK(bench.sent<Ship>().at(0).message.writes.size() == 1);
  bench.message(c, Received{{1}, {1}});
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("until applied means that the write can be read at the replica") {
  Bench bench = primary({{"replication", "sync", {{"until", "applied"}}}});
  bench.message(client, Put{first, first, 0, 7});
  bench.message(b, Received{{1}, {0}});
  CHECK(bench.sent<PutOk>().empty());
  bench.message(b, Received{{1}, {1}});
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("a write that is sent again is done once, and its client hears of it again") {
  Bench bench = primary();
  bench.message(client, Put{first, first, 0, 7});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(bench.sent<PutOk>().size() == 1);
  CHECK(bench.sent<Ship>().empty());
  CHECK(bench.observed("received").number == 1);
}

TEST_CASE("a replica shows a write when it is old enough, and applies one after another") {
  Bench delayed = replica({{"apply-delay", 1s}});
  delayed.message(a, shipped(0, 7, WallTime{} + 100ms));
  REQUIRE(delayed.armed().size() == 1);
  CHECK(delayed.armed()[0].delay == 1100ms);
  CHECK(delayed.sent<Received>().at(0).message.received == Index{1});
  CHECK(read(delayed) == kUnwritten);
  delayed.pass(1100ms);
  delayed.timer(Timer::apply);
  CHECK(delayed.sent<Received>().at(0).message.applied == Index{1});
  CHECK(read(delayed) == 7);
}

TEST_CASE("a replica that waits for a client's own writes shows them to it, and old ones to others") {
  Bench bench = replica({{"reads", "own-writes"}, {"forwards-writes", true}, {"apply-delay", 1s}});
  bench.message(client, Put{first, first, 0, 7});
  REQUIRE(bench.sent<PassOn>().size() == 1);
  CHECK(bench.sent<PassOn>()[0].to == a);
  bench.message(a, Passed{client, first, {1}});
  CHECK(bench.sent<PutOk>().at(0).to == client);
  CHECK(read(bench, client) == -1);
  CHECK(read(bench) == kUnwritten);
  bench.message(a, shipped(0, 7));
  bench.pass(1s);
  bench.timer(Timer::apply);
  REQUIRE(bench.sent<GetOk>().size() == 1);
  CHECK(bench.sent<GetOk>()[0].message.value == 7);
}

TEST_CASE("a replica refuses writes and names the primary, and reads too if it is told to") {
  Bench bench = replica({{"reads", "primary"}});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(bench.sent<NotPrimary>().at(0).message.hint == a);
  CHECK(read(bench) == -1);
  CHECK(bench.sent<NotPrimary>().size() == 1);
}

TEST_CASE("a server follows no node that is none") {
  Bench bench = replica();
  bench.command(failover::Follow{client});
  CHECK(bench.observed("follows") == replica().observed("follows"));
  bench.command(failover::Follow{c});
  CHECK(bench.observed("follows") == Value::set({c}));
}

TEST_CASE("whoever is promoted applies first what it has received, and does not wait for its delay") {
  Bench bench = replica({{"apply-delay", 1h}});
  bench.message(a, shipped(0, 7));
  bench.command(failover::Promote{});
  CHECK(bench.marks<Promoted>().size() == 1);
  CHECK(read(bench) == 7);
  Bench slow = server(b, {});
  slow.command(failover::Promote{});
  CHECK(slow.observed("primary").is_true());
  CHECK(slow.observed("epoch").number == 2);
}

TEST_CASE("an old primary that follows the new one drops what only it has, or stays out with it") {
  // The line is cut, a writes alone, b is promoted; then a is told to follow b.
  const std::string steps = R"({"name": "cut", "at": "5s", "cut": "a - b..c", "for": "30s"},
    {"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7},
    {"at": "20s", "do": "primary-replica.promote", "on": "b"},
    {"at": "20s", "do": "primary-replica.follow", "on": "c", "primary": "b"},
    {"at": "40s", "do": "primary-replica.follow", "on": "a", "primary": "b"})";
  const std::string expect = R"({"at": "39s", "that": "two-primaries"}, {"finally": "two-primaries"},
    {"finally": "writes.acknowledged-lost == 1"}, {"finally": "a.streaming"}, {"finally": "a.received == 1"})";
  CHECK(verdicts("", steps, expect) == "+-++-");
  CHECK(verdicts(R"("rewinds": false)", steps, expect) == "+---+");
  const std::string late_consent =
      steps + R"(, {"at": "60s", "set": "primary-replica.rewinds", "on": "a", "to": true})";
  CHECK(verdicts(R"("rewinds": false)", late_consent, expect) == "+-++-");
}

TEST_CASE("a primary that restarts goes on as one, with writes that nobody had confirmed") {
  Bench bench = primary({{"replication", "sync"}});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(read(bench) == kUnwritten);
  bench.restart();
  CHECK(bench.observed("primary").is_true());
  CHECK(read(bench) == 7);
}

TEST_CASE("replicas do not follow a primary into the void when it comes back with an empty disk") {
  const std::string steps = R"({"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7},
    {"at": "20s", "crash": "a", "disk": "lost", "for": "5s"}, {"at": "80s", "do": "primary-replica.promote", "on": "b"},
    {"at": "80s", "do": "primary-replica.follow", "on": "a, c", "primary": "b"})";
  CHECK(verdicts("", steps,
                 R"({"at": "79s", "that": "a.received == 0 and b.received == 1 and count(stay-out) == 2"},
    {"finally": "all of a..c: applied == 1"}, {"finally": "writes.acknowledged-lost == 0"})") == "+++");
}

TEST_CASE("a primary that slept beyond its lease takes no write when it wakes") {
  Bench bench = primary();
  bench.message(other, failover::Ask{.fences = true, .lease = 10s});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(bench.sent<PutOk>().size() == 1);
  bench.pass(10s);
  bench.message(client, Put{second, first, 0, 8});
  CHECK(bench.sent<PutOk>().empty());
  CHECK(bench.marks<Fenced>().size() == 1);
  bench.message(other, failover::Ask{.fences = true, .lease = 10s, .since = bench.now()});
  bench.message(client, Put{second, first, 0, 8});
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("a replica that was down or cut off gets what it has missed") {
  const std::string put = R"({"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7}, )";
  const std::string expect =
      R"({"at": "29s", "that": "c.applied == 1"}, {"finally": "all of a..c: applied == 1"}, {"finally": "all of b..c: streaming"})";
  CHECK(verdicts("", put + R"({"at": "5s", "crash": "c", "for": "25s"})", expect) == "-++");
  CHECK(verdicts("", put + R"({"at": "5s", "split": "c | rest", "for": "25s"})", expect) == "-++");
  CHECK(verdicts(R"("silence": "2s")", put + R"({"at": "5s", "split": "c | rest", "for": "25s"})", expect) ==
        "-++");
}

TEST_CASE("of one's own writes half are not there yet, where word and write race to the replica") {
  // Both leave the primary at once and take times of one law. The primary's own client always finds its
  // write.
  const Simulation s = test::run_text(
      R"({"name": "race", "length": "300s", "network": {"delay": {"exponential": {"mean": "10ms"}}},
      "nodes": {"n": {"count": 3, "stack": [{"primary-replica": {"forwards-writes": true}}, {"read-back": {"pause": "100ms"}}]}},
      "expect": [{"finally": "mean(read-back.fresh) > 65%"}, {"finally": "mean(read-back.fresh) < 68.4%"}]})");
  for (const Judgement& one : s.judge().judgements()) CHECK(one.verdict == Verdict::held);
}

TEST_CASE("a replica lags as a queue does whose only server takes equally long for each") {
  // M/D/1 at half load: 50 ms of work, half as long in the queue on average, and 10 ms on the way.
  const Simulation s = test::run_text(
      R"({"name": "lag", "length": "2000s", "network": {"delay": "10ms"},
      "nodes": {"n": {"count": 2, "stack": [{"primary-replica": {"apply-time": "50ms"}}]},
                "w": {"stack": [{"register-client": {"rate": "10/s", "write-share": "100%"}}]}},
      "expect": [{"finally": "mean(primary-replica.lag) > 83ms"}, {"finally": "mean(primary-replica.lag) < 87ms"}]})");
  for (const Judgement& one : s.judge().judgements()) CHECK(one.verdict == Verdict::held);
}

// PostgreSQL documentation, synchronous_commit = off: the last commits may be lost in a crash. And
// src/backend/replication/walsender.c, XLogSendPhysical: standbys get only what the primary has flushed.
TEST_CASE("a primary that flushes later acknowledges first, and loses in a crash what it had not flushed") {
  Bench bench = primary({{"flush-delay", 600ms}});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(bench.sent<PutOk>().size() == 1);
  CHECK(bench.sent<Ship>().empty());
  REQUIRE(bench.armed().size() == 1);
  CHECK(bench.armed()[0].delay == 600ms);
  // A replica that connects now gets no write that the disk lacks.
  bench.message(c, StartStreaming{{{{}, {}}}});
  CHECK(bench.sent<Ship>().at(0).message.writes.empty());
  bench.timer(Timer::flush);
  REQUIRE(bench.sent<Ship>().size() == 2);
  CHECK(bench.sent<Ship>()[0].message.writes.size() == 1);

  bench.message(client, Put{second, first, 0, 8});
  CHECK(read(bench) == 8);
  bench.restart();
  REQUIRE(bench.marks<Forgot>().size() == 1);
  REQUIRE(bench.operations().size() == 1);
  CHECK(bench.operations()[0].id == second);
  CHECK(bench.operations()[0].outcome == Outcome::discard);
  CHECK(read(bench) == 7);
}

TEST_CASE("what a late flush loses was acknowledged, and its replicas follow all the same") {
  const std::string steps = R"({"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7},
    {"at": "10.3s", "crash": "a", "for": "5s"}, {"at": "40s", "do": "register-client.put", "on": "w", "key": 0, "value": 8})";
  const std::string expect =
      R"({"finally": "writes.acknowledged-lost == 0"}, {"finally": "writes.acknowledged == 2"},
    {"finally": "all of b..c: streaming"}, {"finally": "a.store == b.store and b.store == c.store"})";
  CHECK(verdicts("", steps, expect) == "++++");
  CHECK(verdicts(R"("flush-delay": "600ms")", steps, expect) == "-+++");
}

// PostgreSQL documentation, wal_keep_size: a standby that needs a removed segment is not served any more.
TEST_CASE("a replica that was away for longer than the log is kept stays out, until its disk is empty") {
  const std::string steps = R"({"at": "1s", "do": "register-client.put", "on": "w", "key": 0, "value": 6},
    {"name": "down", "at": "5s", "crash": "c", "for": "25s"},
    {"at": "10s", "do": "register-client.put", "on": "w", "key": 0, "value": 7},
    {"at": "60s", "crash": "c", "disk": "lost", "for": "1s"})";
  const std::string expect =
      R"({"at": "55s", "that": "c.applied == 2"}, {"at": "55s", "that": "count(left-behind) == 1"},
    {"finally": "c.applied == 2"}, {"finally": "c.streaming"})";
  CHECK(verdicts("", steps, expect) == "+-++");
  CHECK(verdicts(R"("log-keep": "30s")", steps, expect) == "+-++");
  CHECK(verdicts(R"("log-keep": "10s")", steps, expect) == "-+++");
}

// MySQL Reference Manual, replica_parallel_workers and replica_preserve_commit_order.
TEST_CASE("two workers apply writes to different keys at once, and to one key one after the other") {
  const auto lag_is = [](int workers, int second_key, const char* lag) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "lag", "length": "5s", "network": {{"delay": "10ms"}},
        "nodes": {{"n": {{"count": 2, "stack": [{{"primary-replica": {{"apply-time": "50ms", "apply-workers": {}}}}}]}},
                  "w": {{"stack": [{{"register-client": {{"rate": "0/s"}}}}]}}}},
        "timeline": [{{"at": "1s", "do": "register-client.put", "on": "w", "key": 0, "value": 7}},
                     {{"at": "1s", "do": "register-client.put", "on": "w", "key": {}, "value": 8}}],
        "expect": [{{"finally": "max(primary-replica.lag) == {}"}}]}})",
        workers, second_key, lag));
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK(lag_is(1, 1, "110ms"));
  CHECK(lag_is(2, 1, "60ms"));
  CHECK(lag_is(2, 0, "110ms"));
}

TEST_CASE("a replica that is too slow alone keeps up with four workers, unless all writes are to one key") {
  // 40 writes a second of 50 ms each: twice what one worker can do, half of what four can.
  const auto keeps_up = [](int workers, int keys) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "lag", "length": "100s", "network": {{"delay": "10ms"}},
        "nodes": {{"n": {{"count": 2, "stack": [{{"primary-replica": {{"apply-time": "50ms", "apply-workers": {}}}}}]}},
                  "w": {{"stack": [{{"register-client": {{"rate": "40/s", "write-share": "100%", "keys": {}}}}}]}}}},
        "expect": [{{"finally": "max(primary-replica.lag) < 1s"}}]}})",
        workers, keys));
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK_FALSE(keeps_up(1, 1000));
  CHECK(keeps_up(4, 1000));
  CHECK_FALSE(keeps_up(4, 1));
}

// MariaDB MaxScale documentation, causal_reads_timeout: then the primary answers.
TEST_CASE("a read that waits too long for its client's own writes is sent to the primary") {
  Bench bench = replica(
      {{"reads", "own-writes"}, {"forwards-writes", true}, {"apply-delay", 1h}, {"own-writes-timeout", 10s}});
  bench.message(a, Passed{client, first, {1}});
  CHECK(read(bench, client) == -1);
  REQUIRE(bench.armed().size() == 1);
  CHECK(bench.armed()[0].delay == 10s);
  bench.timer(Timer::own_writes, bench.armed()[0].about);
  REQUIRE(bench.sent<NotPrimary>().size() == 1);
  CHECK(bench.sent<NotPrimary>()[0].to == client);
  CHECK(bench.sent<NotPrimary>()[0].message.hint == a);
  bench.timer(Timer::own_writes, About{OperationId{99}});
  CHECK(bench.messages_sent() == 0);
}

// MySQL 8.0 Reference Manual, CHANGE REPLICATION SOURCE TO: 60 s between two attempts to connect.
TEST_CASE("a short restart of a semi-synchronous primary leaves it without replicas, as in MySQL") {
  const auto is_safe = [](const std::string& settings) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "restart", "length": "60s", "network": {{"delay": "1ms"}},
        "nodes": {{"db": {{"names": "a, b", "stack": [{{"primary-replica": {{"replication": "semi-sync"{}}}}}]}},
                  "w": {{"stack": [{{"register-client": {{"rate": "5/s", "write-share": "100%", "patience": "30s", "servers": "a"}}}}]}}}},
        "timeline": [{{"at": "10s", "crash": "a", "for": "2s"}}], "expect": [{{"finally": "writes.unconfirmed == 0"}}]}})",
        settings));
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK_FALSE(is_safe(""));
  CHECK(is_safe(R"(, "retry": "5s")"));
}

TEST_CASE("replicas that cannot be there are told with their remedy") {
  CHECK(advice({}, 3).empty());
  CHECK(advice({.replication = Sync{.replicas = 0}}, 3).empty());
  CHECK(advice({.replication = Sync{.replicas = 3}}, 3).find("\"replicas\": 2") != std::string::npos);
  CHECK(advice({.replication = SemiSync{.replicas = 3}}, 3).find("the first write times out") !=
        std::string::npos);
  CHECK(advice({.reads = Reads::own_writes}, 3).find("\"forwards-writes\": true") != std::string::npos);
  CHECK(advice({}, 1).find("add nodes") != std::string::npos);
}

}  // namespace primary_replica_test
