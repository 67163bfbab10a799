// A sharded store: one writer a key, whoever leads the request, and while keys move.

#include "sim/protocols/sharded_store/sharded_store.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/causes/why.hpp"
#include "sim/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cluster_run.hpp"
#include "tests/support/handler_bench.hpp"
#include "tests/support/run_text.hpp"

namespace sharded_store_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;
using sharded_store::Answer;
using sharded_store::Ask;
using sharded_store::Batch;
using sharded_store::Elsewhere;
using sharded_store::MapIs;
using sharded_store::WhichMap;

namespace {

constexpr NodeId a{0}, b{1}, c{2}, client{9};
using Bench = HandlerBench<ShardedStore>;

/// Node `self` of three that run the store, of whom a and b have shards: a has the keys with letters up to m.
Bench node(NodeId self) {
  Bench bench(self, {{a, b, c}, {a, b, c}, {client}},
              {{"method", "range"}, {"shards", NodeSet{a, b}}, {"keys", 20}});
  bench.start();
  return bench;
}

/// The first key with such an initial.
std::int64_t key_with(char letter) {
  std::int64_t key = 0;
  while (partitioner::product_name(key).text().front() != letter) ++key;
  return key;
}

/// Five nodes, four of them with shards, and clients of all; a fifth shard comes at 10 s and the first goes
/// at 20 s.
Simulation growing(const std::string& method, const std::string& network, const std::string& faults,
                   const std::string& expect) {
  return test::run_text(fmt::format(
      R"({{"name": "s", "length": "60s", "network": {{"delay": {{"uniform": ["1ms", "20ms"]}}{}}},
      "nodes": {{"shelf": {{"names": "a..e", "stack": [{{"sharded-store":
                   {{"method": {}, "shards": "a..d", "keys": 200, "batch": 7, "retry": "200ms"}}}}]}},
                "till": {{"count": 6, "stack": [{{"register-client": {{"rate": "20/s", "keys": 40, "patience": "500ms"}}}}]}}}},
      "timeline": [{{"at": "10s", "do": "sharded-store.take-shard", "on": "e"}},
                   {{"at": "20s", "do": "sharded-store.give-up-shard", "on": "a"}}{}],
      "expect": [{}]}})",
      network, method, faults, expect));
}

std::string verdicts(const Simulation& simulation) {
  std::string held;
  for (const Judgement& one : simulation.judge().judgements())
    held += one.verdict == Verdict::held ? '+' : '-';
  return held;
}

constexpr const char* kRight =
    R"({"finally": "register.linearizable"}, {"finally": "none of shelf: moving"}, {"finally": "all of b..e: map == 3"},
       {"finally": "a.keys == 0 and all of b..e: keys > 0"})";

}  // namespace

TEST_CASE("a request goes to the shard of its key, and the answer back by the same node", "[sharded_store]") {
  Bench router = node(c);
  const std::int64_t apple = key_with('c'), tea = key_with('t');
  router.message(client, Put{OperationId{1}, OperationId{1}, apple, 7});
  REQUIRE(router.sent<Ask>().size() == 1);
  CHECK(router.sent<Ask>()[0].to == a);
  const Ask ask = router.sent<Ask>()[0].message;
  router.message(client, Get{OperationId{2}, tea});
  CHECK(router.sent<Ask>()[0].to == b);

  Bench shard = node(a);
  shard.message(c, ask);
  CHECK(shard.messages_sent() == 0);
  shard.timer(ShardedStore::Timer::served);
  REQUIRE(shard.sent<Answer>().size() == 1);
  CHECK(shard.node().durable.entries.at(apple).value == 7);
  router.message(a, shard.sent<Answer>()[0].message);
  REQUIRE(router.sent<PutOk>().size() == 1);
  CHECK(router.sent<PutOk>()[0].to == client);
}

TEST_CASE("a write that comes again is done once, though another one came between", "[sharded_store]") {
  Bench shard = node(a);
  const std::int64_t key = key_with('a');
  const auto write = [&](NodeId by, std::uint64_t operation, std::int64_t value) {
    shard.message(by, Put{OperationId{operation}, OperationId{operation}, key, value});
    shard.timer(ShardedStore::Timer::served);
    REQUIRE(shard.sent<PutOk>().size() == 1);
  };
  write(client, 1, 7);
  write(NodeId{8}, 2, 8);
  write(client, 1, 7);
  CHECK(shard.node().durable.entries.at(key).value == 8);
  write(client, 3, 9);
  CHECK(shard.node().durable.entries.at(key).value == 9);
}

TEST_CASE("who asks by an old map is told so, who has a newer one is asked for it", "[sharded_store]") {
  Bench old = node(c), shard = node(b);
  Shared<sharded_store::ShardMap> map = old.node().durable.map;
  sharded_store::ShardMap& next = map.edit();
  next.before = next.now;
  next.now.remove(b);
  next.epoch = 2;
  const std::int64_t tea = key_with('t');

  old.message(client, Get{OperationId{1}, tea});
  const Ask ask = old.sent<Ask>()[0].message;
  // The shard has not heard yet, but who asks has.
  Ask newer = ask;
  newer.epoch = 2;
  shard.message(c, newer);
  CHECK(shard.sent<WhichMap>().size() == 1);
  // Now it has: the keys go to a, and the request back with the map.
  shard.message(a, MapIs{map});
  REQUIRE(shard.sent<Batch>().size() == 1);
  CHECK(shard.sent<Batch>()[0].to == a);
  shard.message(c, ask);
  REQUIRE(shard.sent<Elsewhere>().size() == 1);
  old.message(b, shard.sent<Elsewhere>()[0].message);
  REQUIRE(old.sent<Ask>().size() == 1);
  CHECK(old.sent<Ask>()[0].to == a);
  CHECK(old.sent<Ask>()[0].message.epoch == 2);
}

TEST_CASE("a new shard answers for a key when the old one has sent it", "[sharded_store]") {
  Bench shard = node(a);
  Shared<sharded_store::ShardMap> map = shard.node().durable.map;
  sharded_store::ShardMap& next = map.edit();
  next.before = next.now;
  next.now.remove(b);
  next.epoch = 2;
  const std::int64_t tea = key_with('t'), unknown = 1'000'000 + key_with('t');
  shard.message(a, MapIs{map});
  shard.message(client, Get{OperationId{1}, tea});
  CHECK(shard.armed().empty());
  Batch batch{.map = map, .number = 1, .entries = {{tea, {.value = 31}}}};
  shard.message(b, batch);
  REQUIRE(shard.armed().size() == 1);
  shard.timer(ShardedStore::Timer::served);
  REQUIRE(shard.sent<GetOk>().size() == 1);
  CHECK(shard.sent<GetOk>()[0].message.value == 31);
  // A key that nobody has written is known to be so when the last batch has come.
  if (partitioner::letter_of(partitioner::product_name(unknown).text()) > 12) {
    shard.message(client, Get{OperationId{2}, unknown});
    CHECK(shard.armed().empty());
  }
  batch = {.map = map, .number = 2, .is_last = true, .entries = {}};
  shard.message(b, batch);
  CHECK(shard.observed("moving").is_true() == false);
}

TEST_CASE("registers are linearizable while shards come and go, by every method", "[sharded_store]") {
  for (const char* method :
       {R"("ring")", R"("range")", R"("modulo")", R"("rendezvous")", R"("jump")", R"("table")"}) {
    INFO(method);
    const Simulation simulation = growing(method, "", "", kRight);
    CHECK(verdicts(simulation) == "++++");
    CHECK(test::metric(simulation, "register.unknown") == 0);
  }
}

TEST_CASE("lost and doubled messages, and a shard that crashes while keys move, cost time alone",
          "[sharded_store]") {
  for (const char* faults : {"", R"(, {"at": "10050ms", "crash": "b", "for": "2s"})",
                             R"(, {"at": "20030ms", "crash": "a", "for": "3s"})",
                             R"(, {"at": "10020ms", "crash": "e", "for": "3s"})"}) {
    INFO(faults);
    const Simulation simulation =
        growing(R"("modulo")", R"(, "loss": "3%", "duplicate": "3%")", faults, kRight);
    CHECK(verdicts(simulation) == "++++");
    CHECK(test::metric(simulation, "keys.moved") > 200);
  }
}

TEST_CASE("a key that went and comes back is not served from a long line before it is there",
          "[sharded_store]") {
  // Found by hunt, run 194: c wakes up to hundreds of requests, and to three changes one after the other.
  const Simulation simulation =
      test::run_text(R"({"name": "s", "length": "40s", "network": {"delay": {"uniform": ["1ms", "20ms"]}},
    "nodes": {"shelf": {"names": "a..e", "stack": [{"sharded-store":
                {"method": "modulo", "shards": "a..d", "keys": 60, "batch": 7, "retry": "300ms"}}]},
              "till": {"count": 2, "stack": [{"register-client": {"rate": "15/s", "keys": 20, "patience": "400ms"}}]}},
    "timeline": [{"at": "10s", "do": "sharded-store.take-shard", "on": "e"}, {"at": "15s", "do": "sharded-store.give-up-shard", "on": "b"},
                 {"at": "15.1s", "do": "sharded-store.give-up-shard", "on": "a"}, {"at": "8.9s", "pause": "c", "for": "15s"}],
    "expect": [{"finally": "register.linearizable"}, {"finally": "none of shelf: moving"}]})");
  CHECK(verdicts(simulation) == "++");
}

TEST_CASE("a shard that has lost its disk goes on, and its keys are as if nobody had written them",
          "[sharded_store]") {
  const Simulation simulation = growing(
      R"("jump")", "", R"(, {"at": "30s", "crash": "c", "for": "1s", "disk": "lost"})",
      R"({"finally": "none of shelf: moving"}, {"finally": "all of b..e: map == 3"}, {"finally": "reads.stale > 0"},
                 {"finally": "c.served > 100"})");
  CHECK(verdicts(simulation) == "++++");
}

TEST_CASE("nodes whose settings disagree refuse what they would look for in two places, and say so",
          "[sharded_store]") {
  const Simulation simulation = test::run_text(R"({"name": "s", "length": "20s",
    "nodes": {"shelf": {"names": "a..b", "stack": [{"sharded-store": {"method": "modulo", "shards": "a..b"}}]},
              "proxy": {"stack": [{"sharded-store": {"method": "range", "shards": "a..b"}}]},
              "till": {"stack": [{"register-client": {"first": "proxy", "retries": 0}}]}},
    "expect": [{"finally": "count(disagree) == 1"}, {"finally": "register.failed > 0 and register.unknown == 0"},
               {"finally": "register.linearizable"}]})");
  CHECK(verdicts(simulation) == "+++");
}

TEST_CASE("the last shard stays, and a wish for what is so already changes nothing", "[sharded_store]") {
  const Simulation simulation = test::run_text(R"({"name": "s", "length": "20s",
    "nodes": {"shelf": {"names": "a..b", "stack": [{"sharded-store": {"shards": "a"}}]}},
    "timeline": [{"at": "1s", "do": "sharded-store.give-up-shard", "on": "a"}, {"at": "2s", "do": "sharded-store.take-shard", "on": "a"}],
    "expect": [{"finally": "a.keys == 1000 and a.map == 1"}, {"finally": "count(grow) == 0 and count(shrink) == 0"},
               {"finally": "count(unchanged) == 2"}]})");
  CHECK(verdicts(simulation) == "+++");
}

TEST_CASE(
    "a node that \"shards\" names and that has no store is named, and where nobody has a shard nobody gets one",
    "[sharded_store]") {
  const auto run = [](const char* shards, const char* expect) {
    return verdicts(test::run_text(fmt::format(R"({{"name": "s", "length": "10s",
      "nodes": {{"shelf": {{"names": "a..c", "stack": [{{"sharded-store": {{"shards": "{}"}}}}]}},
                "till": {{"count": 2, "stack": ["register-client"]}}}},
      "timeline": [{{"at": "1s", "do": "sharded-store.take-shard", "on": "b"}}],
      "expect": [{{"finally": "{}"}}]}})",
                                               shards, expect)));
  };
  CHECK(run("a", "count(no-store) == 0 and b.shard") == "+");
  CHECK(run("a,till1", "count(no-store) == 1 and b.shard") == "+");
  CHECK(run("till1,till2", "count(no-store) == 2 and count(unchanged) == 1") == "+");
}

TEST_CASE("batches that take longer than retry on their line arrive all the same", "[sharded_store]") {
  // 50 values of 1 MiB take 4.2 s on a line of 100 Mbit/s.
  const Simulation simulation = test::run_text(R"({"name": "s", "length": "3min",
    "nodes": {"shelf": {"names": "a..b", "stack": [{"sharded-store": {"method": "jump", "shards": "a", "value-size": "1MiB", "retry": "2s"}}]}},
    "network": {"delay": "5ms", "bandwidth": "100Mbit/s"},
    "timeline": [{"at": "1s", "do": "sharded-store.take-shard", "on": "b"}],
    "expect": [{"finally": "b.keys > 450 and none of shelf: moving"}]})");
  CHECK(verdicts(simulation) == "+");
}

TEST_CASE("why all keys moved leads from the last one to the command", "[sharded_store]") {
  const Simulation ran = test::run_text(R"({"name": "s", "length": "10s",
    "nodes": {"shelf": {"names": "a..d", "stack": [{"sharded-store": {"shards": "a..c"}}]}},
    "timeline": [{"name": "growth", "at": "1s", "do": "sharded-store.take-shard", "on": "d"}]})");
  Simulation simulation(ran.shared_blueprint());
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const auto last = static_cast<std::uint32_t>(story.marks().size()) - 1;
  std::string chain;
  for (const WhyStep& step : why_mark(simulation, story, last).steps) chain += step.sentence.en + "\n";
  INFO(chain);
  const std::size_t moved = chain.find("have moved"), spreads = chain.find("spreads the keys over 4"),
                    asks = chain.find("d asks for a shard"), command = chain.find("«growth»");
  CHECK(moved < spreads);
  CHECK(spreads < asks);
  CHECK(asks < command);
  CHECK(command != std::string::npos);
  CHECK(contains(story.reached_by(FaultId{0}), NodeId{3}));
}

TEST_CASE("more shards than there is to share out are advised against", "[sharded_store]") {
  ShardedStore::Config config;
  CHECK(ShardedStore::advise(config, {40, 40}).empty());
  config.method = partitioner::Range{};
  REQUIRE(ShardedStore::advise(config, {40, 40}).size() == 1);
  CHECK(ShardedStore::advise(config, {40, 40})[0].en.find("14 get no keys") != std::string::npos);
  CHECK(ShardedStore::advise(config, {26, 26}).empty());
  CHECK(ShardedStore::advise(config, {5, 4})[0].en.find("1 of the 5 nodes") != std::string::npos);
  config.method = partitioner::Table{.slots = 8};
  CHECK(ShardedStore::advise(config, {9, 9}).size() == 1);
}

}  // namespace sharded_store_test
