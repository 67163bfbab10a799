// Quorums of a store without a leader: what they guarantee, what a cut does to them, and who makes up for it.

#include "sim/protocols/quorum_store/quorum_store.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"
#include "tests/support/run_text.hpp"

namespace quorum_store_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;
using namespace netsplit::quorum_store;
using Timer = QuorumStore::Timer;

namespace {

constexpr NodeId a{0}, b{1}, c{2}, d{3}, client{9};
constexpr OperationId first{1};
using Bench = HandlerBench<QuorumStore>;

/// Node a of four: key 0 is on a, b and c.
Bench coordinator(std::vector<Parameter> parameters = {}) {
  Bench bench(a, {{a, b, c, d}, {a, b, c, d}, {client}}, std::move(parameters));
  bench.start();
  return bench;
}

template <class M>
std::vector<NodeId> receivers(const Bench& bench) {
  std::vector<NodeId> found;
  for (const auto& sent : bench.sent<M>()) found.push_back(sent.to);
  return found;
}

Entry written(std::int64_t value, std::int64_t time, NodeId by = b) { return {value, {time, by}}; }

/// Whether each expectation held: five nodes, each with clients of its own, and a cut from 20 s to 50 s.
std::string shop(const std::string& store, const std::string& expect) {
  const Simulation s = test::run_text(fmt::format(
      R"({{"name": "q", "length": "80s", "network": {{"delay": {{"uniform": ["1ms", "20ms"]}}}},
      "nodes": {{"n": {{"count": 5, "stack": [{{"quorum-store": {{{}}}}}, "register-client"]}}}},
      "timeline": [{{"name": "cut", "at": "20s", "split": "n1..n2 | n3..n5", "for": "30s"}}], "expect": [{}]}})",
      store, expect));
  std::string held;
  for (const Judgement& one : s.judge().judgements()) held += one.verdict == Verdict::held ? '+' : '-';
  return held;
}

constexpr const char* kFreshAndAnswered =
    R"({"finally": "reads.stale == 0"}, {"finally": "quorums.missed == 0"},
       {"eventually": "all of all: hints == 0", "within": "12s", "after": "cut.end"})";

std::string advice(const QuorumStore::Config& config, std::uint32_t nodes) {
  std::string all;
  for (const UserText& one : QuorumStore::refuse(config, {nodes, nodes})) all += one.en + "\n";
  for (const Mismatch& one : QuorumStore::mismatches(config, {nodes, nodes})) all += one.what.en + "\n";
  return all;
}

}  // namespace

TEST_CASE("a write goes to all replicas of its key, and is done when W of them have it") {
  Bench bench = coordinator();
  bench.message(client, Put{first, first, 0, 7});
  CHECK(receivers<Store>(bench) == std::vector<NodeId>{a, b, c});
  bench.message(a, Stored{1});
  CHECK(bench.sent<PutOk>().empty());
  // An answer counts once.
  bench.message(a, Stored{1});
  CHECK(bench.sent<PutOk>().empty());
  bench.message(c, Stored{1});
  REQUIRE(bench.sent<PutOk>().size() == 1);
  CHECK(bench.sent<PutOk>()[0].to == client);
  bench.message(b, Stored{1});
  CHECK(bench.messages_sent() == 0);
  CHECK(bench.observed("coordinates").number == 0);
}

TEST_CASE("replicas are the key's own node and those after it, round the end of the file") {
  Bench bench = coordinator();
  bench.message(client, Put{first, first, 7, 7});
  CHECK(receivers<Store>(bench) == std::vector<NodeId>{d, a, b});
  Bench everywhere = coordinator({{"replicas", 0}});
  everywhere.message(client, Put{first, first, 2, 7});
  CHECK(receivers<Store>(everywhere) == std::vector<NodeId>{c, d, a, b});
  Bench few = coordinator({{"replicas", 1}, {"write-quorum", 1}});
  few.message(client, Put{first, first, 2, 7});
  CHECK(receivers<Store>(few) == std::vector<NodeId>{c});
}

TEST_CASE("a read gives the newest of R answers, and repairs who had an older one") {
  Bench bench = coordinator();
  bench.message(client, Get{first, 0});
  CHECK(receivers<Fetch>(bench) == std::vector<NodeId>{a, b, c});
  bench.message(b, Fetched{1, written(8, 20)});
  bench.message(a, Fetched{1, written(7, 10)});
  REQUIRE(bench.sent<GetOk>().size() == 1);
  CHECK(bench.sent<GetOk>()[0].message.value == 8);
  bench.message(c, Fetched{1, {}});
  CHECK(receivers<quorum_store::Repair>(bench) == std::vector<NodeId>{a, c});
  CHECK(bench.sent<quorum_store::Repair>()[0].message.entry.value == 8);
  CHECK(bench.added().size() == 2);
}

TEST_CASE("the later wall clock wins, whatever comes last; of two equal ones the later node") {
  Bench bench = coordinator();
  const auto value_after = [&](const Entry& entry) {
    bench.message(b, Store{1, 0, entry});
    bench.message(b, Fetch{2, 0});
    return bench.sent<Fetched>().at(0).message.entry.value;
  };
  CHECK(value_after(written(7, 20)) == 7);
  CHECK(value_after(written(8, 10)) == 7);
  CHECK(value_after(written(9, 20, a)) == 7);
  CHECK(value_after(written(10, 20, c)) == 10);
  bench.restart();
  CHECK(value_after(written(11, 5)) == 10);
}

TEST_CASE("a coordinator whose clock goes back still writes later than before") {
  Bench bench = coordinator();
  bench.pass(10s);
  bench.message(client, Put{first, first, 0, 7});
  const quorum_store::Version before = bench.sent<Store>().at(0).message.entry.version;
  bench.step_wall_clock(-5s);
  bench.message(client, Put{first, first, 0, 8});
  CHECK(before < bench.sent<Store>().at(0).message.entry.version);
}

TEST_CASE("a write whose coordinator's clock is behind is lost, and counted") {
  // Client y writes through b, two seconds after x has written through a.
  const auto lost = [](const std::string& offset) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "q", "length": "30s", "network": {{"delay": "1ms"}}, "nodes": {{
          "right": {{"names": "a, c", "stack": ["quorum-store", {{"register-client": {{"rate": "0/s"}}}}]}},
          "behind": {{"names": "b", "clock": {{"offset": "{}"}}, "stack": ["quorum-store", {{"register-client": {{"rate": "0/s"}}}}]}}}},
        "timeline": [{{"at": "10s", "do": "register-client.put", "on": "a", "key": 0, "value": 1}},
                     {{"at": "12s", "do": "register-client.put", "on": "b", "key": 0, "value": 2}}],
        "expect": [{{"finally": "writes.acknowledged-lost == 1"}}, {{"finally": "writes.acknowledged == 2"}}]}})",
        offset));
    CHECK(s.judge().judgements().at(1).verdict == Verdict::held);
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK(lost("-5s"));
  CHECK_FALSE(lost("-1s"));
}

// Apache Cassandra documentation, Dynamo: writes go to all replicas, reads to as many as must answer.
TEST_CASE("as in Cassandra, a write goes to all replicas and a read to R of them, then to one more") {
  Bench bench = coordinator({{"reads-ask", "quorum"}, {"speculative-retry", 50ms}});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(receivers<Store>(bench).size() == 3);
  bench.message(client, Get{OperationId{2}, 0});
  std::vector<NodeId> asked = receivers<Fetch>(bench);
  REQUIRE(asked.size() == 2);
  bench.message(asked[0], Fetched{2, written(7, 10)});
  bench.pass(50ms);
  bench.timer(Timer::speculate, About{2});
  const std::vector<NodeId> more = receivers<Fetch>(bench);
  REQUIRE(more.size() == 1);
  CHECK(std::find(asked.begin(), asked.end(), more[0]) == asked.end());
  bench.message(more[0], Fetched{2, written(8, 20)});
  REQUIRE(bench.sent<GetOk>().size() == 1);
  CHECK(bench.sent<GetOk>()[0].message.value == 8);

  bench.message(client, Get{OperationId{3}, 0});
  asked = receivers<Fetch>(bench);
  for (const NodeId node : asked) bench.message(node, Fetched{3, written(8, 20)});
  bench.timer(Timer::speculate, About{3});
  CHECK(receivers<Fetch>(bench).empty());
}

// Apache Cassandra documentation, Read repair, and apache/cassandra, BlockingReadRepair.java: a table's
// read_repair is BLOCKING by default.
TEST_CASE("a blocking repair ends before the client hears the newest value") {
  Bench bench = coordinator({{"reads-ask", "quorum"}, {"blocking-repair", true}});
  const auto ask = [&](std::uint64_t request, std::int64_t first_value, std::int64_t second_value) {
    bench.message(client, Get{OperationId{request}, 0});
    const std::vector<NodeId> asked = receivers<Fetch>(bench);
    bench.message(asked.at(0), Fetched{request, written(first_value, first_value)});
    bench.message(asked.at(1), Fetched{request, written(second_value, second_value)});
    return asked;
  };
  const std::vector<NodeId> asked = ask(1, 7, 8);
  CHECK(bench.sent<GetOk>().empty());
  REQUIRE(receivers<Store>(bench) == std::vector<NodeId>{asked[0]});
  bench.message(asked[0], Stored{1});
  REQUIRE(bench.sent<GetOk>().size() == 1);
  CHECK(bench.sent<GetOk>()[0].message.value == 8);
  CHECK(bench.observed("coordinates").number == 0);

  ask(2, 8, 8);
  CHECK(bench.sent<GetOk>().size() == 1);

  // A replica that does not confirm its repair makes the read fail, as in BlockingReadRepair::awaitWrites.
  ask(3, 7, 8);
  bench.timer(Timer::late, About{3});
  CHECK(bench.sent<GetOk>().empty());
  REQUIRE(bench.marks<quorum_store::FallsShort>().size() == 1);
  CHECK(bench.marks<quorum_store::FallsShort>()[0].answers == 1);
}

TEST_CASE("a read returns what its quorum agreed on, though a later answer is newer") {
  Bench bench = coordinator({{"blocking-repair", true}});
  bench.message(client, Get{first, 0});
  bench.message(a, Fetched{1, written(7, 10)});
  bench.message(b, Fetched{1, written(8, 20)});
  bench.message(c, Fetched{1, written(9, 30)});
  bench.message(a, Stored{1});
  REQUIRE(bench.sent<GetOk>().size() == 1);
  CHECK(bench.sent<GetOk>()[0].message.value == 8);
  CHECK(receivers<quorum_store::Repair>(bench) == std::vector<NodeId>{a, b});
}

TEST_CASE("quorums that meet are linearizable with a blocking repair, and not without") {
  const auto is_linearizable = [](const char* repair) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "q", "length": "60s", "network": {{"delay": {{"uniform": ["1ms", "60ms"]}}}},
        "nodes": {{"n": {{"count": 3, "stack": [{{"quorum-store": {{"blocking-repair": {}}}}}, {{"register-client": {{"keys": 2, "rate": "20/s"}}}}]}}}},
        "expect": [{{"finally": "register.linearizable"}}, {{"finally": "quorums.missed == 0"}}]}})",
        repair));
    CHECK(s.judge().judgements().at(1).verdict == Verdict::held);
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK(is_linearizable("true"));
  CHECK_FALSE(is_linearizable("false"));
}

// apache/cassandra, conf/cassandra.yaml, max_hint_window: no new hints for who has been away for longer,
// until it has been back.
TEST_CASE("a coordinator keeps no further writes for a replica that has been away too long") {
  Bench bench = coordinator({{"max-hint-window", 3h}});
  std::uint64_t request = 0;
  const auto miss_c = [&](std::int64_t key) {
    bench.message(client, Put{OperationId{++request}, first, key, 7});
    for (const NodeId replica : {a, b, d}) bench.message(replica, Stored{request});
    bench.timer(Timer::late, About{request});
    return bench.observed("hints").number;
  };
  CHECK(miss_c(0) == 1);
  bench.pass(3h);
  CHECK(miss_c(1) == 2);
  bench.pass(1s);
  CHECK(miss_c(2) == 2);
  bench.timer(Timer::hand_over);
  bench.message(c, HandedOver{bench.sent<HandOver>().at(0).message.writes});
  CHECK(bench.observed("hints").number == 0);
  CHECK(miss_c(2) == 1);
}

// apache/cassandra, conf/cassandra.yaml: commitlog_sync: periodic, commitlog_sync_period: 10000ms.
TEST_CASE("with a periodic sync a crash takes the writes that were not synced yet") {
  Bench bench = coordinator({{"sync", "periodic"}});
  const auto has = [&](std::int64_t key) {
    bench.message(b, Fetch{9, key});
    return bench.sent<Fetched>().at(0).message.entry.value;
  };
  bench.message(b, Store{1, 0, written(7, 10)});
  CHECK(bench.sent<Stored>().size() == 1);
  REQUIRE(bench.armed().size() == 1);
  CHECK(bench.armed()[0].timer == Timer::sync);
  CHECK(bench.armed()[0].delay == 10s);
  bench.timer(Timer::sync);
  for (const std::int64_t value : {8, 9}) bench.message(b, Store{2, 0, written(value, 10 + value)});
  bench.message(b, Store{3, 1, written(5, 10)});
  CHECK(has(0) == 9);
  bench.restart();
  REQUIRE(bench.marks<quorum_store::Forgets>().size() == 1);
  CHECK(bench.marks<quorum_store::Forgets>()[0].count == 2);
  CHECK(has(0) == 7);
  CHECK(has(1) == kUnwritten);
  bench.restart();
  CHECK(bench.marks<quorum_store::Forgets>().empty());
}

TEST_CASE("a power cut of all replicas takes what clients had heard ok for, unless each write is synced") {
  const auto is_kept = [](const char* sync) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "q", "length": "30s", "network": {{"delay": "1ms"}},
        "nodes": {{"n": {{"count": 3, "stack": [{{"quorum-store": {{"sync": "{}"}}}}]}},
                  "w": {{"stack": [{{"register-client": {{"rate": "0/s"}}}}]}}}},
        "timeline": [{{"at": "5s", "do": "register-client.put", "on": "w", "key": 0, "value": 7}},
                     {{"at": "8s", "crash": "n", "for": "5s"}},
                     {{"at": "20s", "do": "register-client.get", "on": "w", "key": 0}}],
        "expect": [{{"finally": "reads.stale == 0"}}, {{"finally": "writes.acknowledged == 1"}}]}})",
        sync));
    CHECK(s.judge().judgements().at(1).verdict == Verdict::held);
    return s.judge().judgements().at(0).verdict == Verdict::held;
  };
  CHECK(is_kept("each-write"));
  CHECK_FALSE(is_kept("periodic"));
}

// DataStax Java driver documentation, Query timestamps; apache/cassandra, Cells.java.
TEST_CASE("stamped by their clients, writes are ordered by the clients' clocks, and ties by value") {
  Bench bench = coordinator({{"stamped-by", "client"}});
  const auto stored = [&](std::int64_t value, Duration written) {
    bench.message(client, Put{first, first, 0, value, WallTime{written}});
    const Entry entry = bench.sent<Store>().at(0).message.entry;
    bench.message(a, Store{1, 0, entry});
    bench.message(b, Fetch{2, 0});
    return bench.sent<Fetched>().at(0).message.entry.value;
  };
  CHECK(stored(7, 10s) == 7);
  CHECK(stored(9, 5s) == 7);
  CHECK(stored(8, 10s) == 8);
  CHECK(stored(6, 10s) == 8);
  CHECK(stored(5, 11s) == 5);
}

TEST_CASE("who did not answer gets the write later, again and again until it says that it has it") {
  Bench bench = coordinator();
  bench.message(client, Put{first, first, 0, 7});
  bench.message(a, Stored{1});
  bench.message(b, Stored{1});
  bench.timer(Timer::late, About{1});
  CHECK(bench.marks<quorum_store::FallsShort>().empty());
  CHECK(bench.observed("hints").number == 1);
  bench.restart();
  REQUIRE(bench.armed().size() == 1);
  CHECK(bench.armed()[0].timer == Timer::hand_over);
  bench.timer(Timer::hand_over);
  REQUIRE(receivers<HandOver>(bench) == std::vector<NodeId>{c});
  bench.message(c, HandedOver{bench.sent<HandOver>()[0].message.writes});
  CHECK(bench.observed("hints").number == 0);
  CHECK(bench.marks<quorum_store::HandsOver>().size() == 1);

  Bench forgetful = coordinator({{"hints", false}});
  forgetful.message(client, Put{first, first, 0, 7});
  forgetful.timer(Timer::late, About{1});
  CHECK(forgetful.observed("hints").number == 0);
  REQUIRE(forgetful.marks<quorum_store::FallsShort>().size() == 1);
  CHECK(forgetful.marks<quorum_store::FallsShort>()[0].answers == 0);
}

TEST_CASE("a key that cannot be reached is told once, until it can") {
  Bench bench = coordinator({{"read-quorum", 1}});
  const auto told = [&](std::uint64_t request) {
    bench.message(client, Get{first, 0});
    bench.timer(Timer::late, About{request});
    return bench.marks<quorum_store::FallsShort>().size();
  };
  CHECK(told(1) == 1);
  CHECK(told(2) == 0);
  CHECK(bench.added().size() == 1);
  bench.message(client, Get{first, 0});
  bench.message(a, Fetched{3, {}});
  CHECK(told(4) == 1);
}

TEST_CASE("in a sloppy quorum the next node stands in for a silent one, from then on at once") {
  Bench bench = coordinator({{"sloppy", true}, {"write-quorum", 3}});
  bench.message(client, Put{first, first, 0, 7});
  bench.message(a, Stored{1});
  bench.message(b, Stored{1});
  bench.timer(Timer::late, About{1});
  REQUIRE(receivers<Store>(bench) == std::vector<NodeId>{d});
  CHECK(bench.sent<Store>()[0].message.instead_of == c);
  bench.message(d, Stored{1});
  CHECK(bench.sent<PutOk>().size() == 1);
  bench.message(client, Put{first, first, 0, 8});
  CHECK(receivers<Store>(bench) == std::vector<NodeId>{a, b, c, d});
  // What c answers counts again, and nobody stands in for it any more.
  bench.message(c, Stored{2});
  bench.message(client, Put{first, first, 0, 9});
  CHECK(receivers<Store>(bench) == std::vector<NodeId>{a, b, c});
}

TEST_CASE("a stand-in answers reads with what it keeps for others, and takes it for none of its own") {
  Bench bench = coordinator();
  bench.message(b, Store{1, 1, written(7, 10), d});
  CHECK(bench.observed("keys").number == 0);
  bench.message(b, Fetch{2, 1});
  CHECK(bench.sent<Fetched>().at(0).message.entry.value == 7);
}

TEST_CASE("an answer to an earlier life of a coordinator is none to the next one") {
  Bench bench = coordinator({{"write-quorum", 1}});
  bench.message(client, Put{first, first, 0, 7});
  bench.restart();
  bench.message(client, Put{OperationId{2}, first, 0, 8});
  bench.message(b, Stored{1});
  CHECK(bench.messages_sent() == 0);
  bench.message(b, Stored{2});
  CHECK(bench.sent<PutOk>().size() == 1);
}

TEST_CASE("asking a quorum only asks as many as must answer") {
  Bench bench = coordinator({{"asks", "quorum"}, {"read-quorum", 1}});
  bench.message(client, Put{first, first, 0, 7});
  CHECK(receivers<Store>(bench).size() == 2);
  bench.message(client, Get{first, 0});
  CHECK(receivers<Fetch>(bench).size() == 1);
}

TEST_CASE("quorums that meet read no old value through a cut, but some operations have to wait") {
  CHECK(shop("", kFreshAndAnswered) == "+-+");
  CHECK(shop(R"("write-quorum": 3, "read-quorum": 1)", kFreshAndAnswered) == "+-+");
}
TEST_CASE("quorums that do not meet read old values, and so do sloppy ones, which always answer") {
  CHECK(shop(R"("write-quorum": 1, "read-quorum": 1)", kFreshAndAnswered) == "--+");
  CHECK(shop(R"("sloppy": true)", kFreshAndAnswered) == "-++");
}

TEST_CASE("a coordinator whose clock is behind loses writes that it has acknowledged") {
  const auto run = [](const char* step) {
    const Simulation s = test::run_text(fmt::format(
        R"({{"name": "q", "length": "60s", "nodes": {{"n": {{"count": 3, "stack": ["quorum-store", "register-client"]}}}},
        "timeline": [{{"at": "10s", "skew": "n2", "step": "{}"}}], "expect": [{{"finally": "reads.stale == 0"}}]}})",
        step));
    return s.judge().judgements()[0].verdict;
  };
  CHECK(run("1ns") == Verdict::held);
  CHECK(run("-5s") == Verdict::failed);
}

TEST_CASE("an operation takes as long as its legs and the network") {
  const Simulation s = test::run_text(R"({"name": "q", "length": "10s", "network": {"delay": "1ms"},
    "nodes": {"n": {"count": 3, "stack": [{"quorum-store": {
      "write-leg": {"drawn": {"from": "5ms"}}, "ack-leg": {"drawn": {"from": "1h", "share": "0%", "else": "7ms"}},
      "response-leg": {"drawn": {"from": "20ms"}}}}, "register-client"]}},
    "expect": [{"finally": "min(quorum-store.write) == 14ms"}, {"finally": "max(quorum-store.write) == 14ms"},
               {"finally": "max(quorum-store.read) == 22ms"}]})");
  for (const Judgement& one : s.judge().judgements()) CHECK(one.verdict == Verdict::held);
}

TEST_CASE("quorums that no key can have are told with their remedy") {
  CHECK(advice({}, 3).empty());
  CHECK(advice({.replicas = 0}, 2).empty());
  CHECK(advice({.write_quorum = 4}, 5).find("write-quorum 4 is more than the 3 replicas") !=
        std::string::npos);
  CHECK(advice({.read_quorum = 4}, 5).find("Write at most 3") != std::string::npos);
  CHECK(advice({.replicas = 5}, 3).find("\"replicas\": 3") != std::string::npos);
  CHECK(advice({.sloppy = true}, 3).find("fewer \"replicas\"") != std::string::npos);
  CHECK(advice({.read_repair = false, .blocking_repair = true}, 3).find("\"read-repair\": true") !=
        std::string::npos);
}

}  // namespace quorum_store_test
