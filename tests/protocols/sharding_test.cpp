// Cluster sharding: rules of apache/pekko, cluster-sharding, each with the file that has it.

#include <fmt/format.h>

#include <string>

#include "sim/protocols/sharding/sharding.hpp"
#include "sim/protocols/visits/visits.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cluster_run.hpp"
#include "tests/support/handler_bench.hpp"
#include "tests/support/run_text.hpp"

using namespace netsplit;
using namespace std::chrono_literals;

namespace sharding_test {

/// Five members a..e with 20 shards; each of them visits 50 entities, unless `visits` says something else.
struct Shards {
  explicit Shards(const std::string& timeline, const std::string& sharding = "",
                  const std::string& strategy = "\"keep-majority\"",
                  const std::string& visits = R"("rate": "5/s", "entities": 50)")
      : simulation(test::simulation_of(
            {.strategy = strategy,
             .timeline = timeline,
             .length = "5min",
             .above = R"(, "replicated-data", "singleton", {"sharding": {"number-of-shards": 20)" +
                      (sharding.empty() ? "" : ", " + sharding) + R"(}}, {"visits": {)" + visits + "}}"})) {}

  void run_to(Duration time) { simulation.run(100'000'000, SimTime{time}); }
  std::int64_t metric(const std::string& name) const { return test::metric(simulation, name); }
  const Sharding& at(char node) const {
    return *static_cast<const Sharding*>(
        simulation.object(NodeId{static_cast<std::uint32_t>(node - 'a')}, layer()));
  }
  /// Entities on each node, a to e.
  std::string entities() const {
    std::string all;
    for (const char node : {'a', 'b', 'c', 'd', 'e'})
      all += fmt::format("{}{}", all.empty() ? "" : " ", at(node).entities_here());
    return all;
  }

  Simulation simulation;

 private:
  LayerId layer() const {
    const Wiring& wiring = simulation.stacks().wiring();
    for (std::size_t l = 0; l < wiring.layers.size(); ++l)
      if (wiring.layers[l].name == "sharding") return LayerId{static_cast<std::uint16_t>(l)};
    return kNoLayer;
  }
};

constexpr const char* kNoVisits = R"("entities": 50)";
const std::string kCut = R"({"name": "cut", "at": "60s", "split": "a..b | c..e", "for": "60s"})";

std::string visit(const char* at, const char* node, const char* entity) {
  return fmt::format(R"({{"at": "{}", "do": "visits.visit", "on": "{}", "entity": "{}"}})", at, node, entity);
}

constexpr NodeId a{0}, b{1};

/// a and b are members, and b is the older one.
struct TwoMembers final : Membership {
  const NodeSet& members() const override { return both; }
  const NodeSet& up_members() const override { return both; }
  const NodeSet& unreachable() const override { return nobody; }
  NodeId leader() const override { return a; }
  NodeId oldest() const override { return b; }
  bool serves() const override { return true; }
  void hold_exit() override {}
  std::uint64_t stamp() const override { return 1; }
  NodeSet both{a, b}, nobody;
};
struct NoInstance final : Single {
  bool runs_here() const override { return false; }
};

/// The region of a, by hand; b has the coordinator.
struct OneRegion {
  explicit OneRegion(const std::vector<tests::Parameter>& parameters = {})
      : bench(a, {members.both}, parameters,
              {static_cast<Membership*>(&members), static_cast<Single*>(&single), &data}) {
    bench.start();
    bench.indication(
        MemberEvent{.member = b, .change = MemberChange::up, .status = 2, .uid = 7, .up_number = 1});
    region = bench.sent<sharding::Register>().at(0).message.region;
    bench.message(b, sharding::RegisterAck{});
  }
  void tell(const char* entity) {
    bench.request(TellEntity{Label(entity), Parcel::of(entity_visits::Visit{})});
  }
  /// ann's.
  sharding::Shard shard() const { return sharding::shard_of(sharding::ShardRule::hash, Label("ann"), 1000); }
  void host() { bench.message(b, sharding::HostShard{shard(), region.uid}); }

  TwoMembers members;
  NoInstance single;
  DistributedData data;
  tests::HandlerBench<Sharding> bench;
  UniqueAddress region;
};

TEST_CASE(
    "a region asks once where a shard is, keeps what comes meanwhile, and delivers it in order (ShardRegion.scala)") {
  OneRegion one;
  one.tell("ann");
  CHECK(one.bench.sent<sharding::GetShardHome>().size() == 1);
  one.tell("ann");
  CHECK(one.bench.sent<sharding::GetShardHome>().empty());
  one.host();
  CHECK(one.bench.sent<sharding::ShardStarted>().size() == 1);
  CHECK(one.bench.indications<EntityStarts>().size() == 1);
  CHECK(one.bench.indications<ForEntity>().size() == 2);
}

TEST_CASE("what comes while an entity is put to rest wakes it again (Shard.scala, entityTerminated)") {
  OneRegion one;
  one.host();
  one.tell("ann");
  one.bench.request(PassivateEntity{Label("ann")});
  CHECK(one.bench.indications<EntityStops>().size() == 1);
  one.tell("ann");
  CHECK(one.bench.indications<ForEntity>().empty());
  one.bench.request(EntityStopped{Label("ann")});
  CHECK(one.bench.indications<EntityStarts>().size() == 1);
  CHECK(one.bench.indications<ForEntity>().size() == 1);
}

TEST_CASE(
    "a shard that goes drops what reached it late, and has gone when its entities have stopped (ShardRegion.scala, HandOff)") {
  OneRegion one;
  one.host();
  one.tell("ann");
  one.bench.message(b, sharding::BeginHandOff{one.shard(), one.region.uid});
  CHECK(one.bench.sent<sharding::BeginHandOffAck>().size() == 1);
  one.tell("ann");
  one.bench.message(b, sharding::HandOff{one.shard(), one.region.uid});
  CHECK(one.bench.added() == std::vector<std::pair<std::size_t, std::int64_t>>{{Sharding::kDropped, 1}});
  CHECK(one.bench.indications<EntityStops>().size() == 1);
  CHECK(one.bench.sent<sharding::ShardStopped>().empty());
  // Who does not stop by itself has until 5 s before the end of the hand-off (HandOffStopper).
  REQUIRE(one.bench.armed().size() == 1);
  CHECK(one.bench.armed()[0].delay == 55s);
  one.bench.timer(Sharding::Timer::entities_stop, one.bench.armed()[0].about);
  CHECK(one.bench.indications<EntityStops>().at(0).is_over);
  CHECK(one.bench.sent<sharding::ShardStopped>().size() == 1);
  CHECK(one.bench.node().entities_here() == 0);
}

TEST_CASE("a message for an earlier life of a node is lost, as its region is gone") {
  OneRegion one;
  one.host();
  one.bench.message(
      b, sharding::ToEntity{Label("ann"), b, one.region.uid + 1, Parcel::of(entity_visits::Visit{})});
  CHECK(one.bench.indications<ForEntity>().empty());
  one.bench.message(b,
                    sharding::ToEntity{Label("ann"), b, one.region.uid, Parcel::of(entity_visits::Visit{})});
  CHECK(one.bench.indications<ForEntity>().size() == 1);
}

TEST_CASE("a region registers again after 250 ms, 500 ms and 1 s, then with each retry (startRegistration)") {
  OneRegion one;
  one.bench.message(b, sharding::CoordinatorStopped{});
  for (const Duration delay : {Duration{250ms}, Duration{500ms}, Duration{1s}}) {
    CHECK(one.bench.sent<sharding::Register>().size() == 1);
    REQUIRE(one.bench.armed().size() == 1);
    CHECK(one.bench.armed()[0].delay == delay);
    one.bench.timer(Sharding::Timer::registration);
  }
  CHECK(one.bench.armed().empty());
}

TEST_CASE(
    "any member finds an entity, and the first message creates it (ShardRegion.scala, deliverMessage)") {
  Shards shards(visit("20s", "a", "ann") + "," + visit("21s", "c", "ann") + "," + visit("22s", "e", "ann"),
                "", "\"keep-majority\"", kNoVisits);
  shards.run_to(19s);
  CHECK(shards.metric("entity.held") == 0);
  shards.run_to(23s);
  CHECK(shards.metric("entity.held") == 1);
  CHECK(shards.metric("visits.unanswered") == 0);
  CHECK(shards.metric("entity-messages.undelivered") == 0);
}

TEST_CASE(
    "shards are evened out, one a round, until the fullest region has one more (ShardCoordinator.scala)") {
  Shards shards("");
  shards.run_to(8s);
  CHECK(shards.at('a').imbalance() > 5);
  shards.run_to(4min);
  CHECK(shards.at('a').imbalance() <= 1);
  CHECK(shards.metric("entity.held") == 50);
}

TEST_CASE(
    "a region keeps messages while nobody knows their shard, up to its bound (ShardRegion.scala, bufferMessage)") {
  std::string visits;
  for (const char* at : {"20s", "21s", "22s", "23s", "24s"})
    visits += (visits.empty() ? "" : ",") + visit(at, "b", "ann");
  Shards shards(visits, R"("min-nr-of-members": 6, "buffer-size": 3)", "\"keep-majority\"", kNoVisits);
  shards.run_to(30s);
  CHECK(shards.metric("entity-messages.buffered") == 3);
  CHECK(shards.metric("entity-messages.dropped") == 2);
  CHECK(shards.metric("entity-messages.undelivered") == 5);
  CHECK(shards.metric("entity.held") == 0);
}

TEST_CASE(
    "who leaves hands its shards over first, and nobody misses them (ShardRegion.scala, GracefulShutdown)") {
  Shards shards(R"({"at": "60s", "do": "membership.leave", "on": "c"})");
  shards.run_to(59s);
  CHECK(shards.at('c').entities_here() > 0);
  shards.run_to(80s);
  CHECK(shards.metric("entity.held") == 50);
  CHECK(shards.metric("entity.most") == 1);
  // What reached c between its forgetting a shard and the shard's end is dropped, as its order is not known.
  CHECK(shards.metric("entity-messages.dropped") < 5);
}

TEST_CASE("entities of a crashed node live again after detection, decision and margin (receiveTerminated)") {
  Shards shards(R"({"at": "60s", "crash": "c"})");
  shards.run_to(100s);
  CHECK(shards.metric("entity.unheld") > 0);
  shards.run_to(115s);
  CHECK(shards.metric("entity.unheld") == 0);
  CHECK(shards.metric("entity.most") == 1);
}

TEST_CASE(
    "a new coordinator reads the table, and known shards have gone on meanwhile (DDataShardCoordinator)") {
  Shards shards(R"({"at": "60s", "crash": "a"})");
  shards.run_to(59s);
  const std::int64_t of_a = shards.at('a').entities_here();
  CHECK(of_a > 0);
  shards.run_to(100s);
  // All others live, and nobody can say where a's are to live now.
  CHECK(shards.metric("entity.held") == 50 - of_a);
  shards.run_to(2min);
  CHECK(shards.metric("entity.held") == 50);
  CHECK(shards.metric("entity.most") == 1);
}

TEST_CASE("a coordinator that leaves hands over, and no entity lives twice") {
  Shards shards(R"({"at": "60s", "do": "membership.leave", "on": "a"})");
  shards.run_to(90s);
  CHECK(shards.metric("entity.held") == 50);
  CHECK(shards.metric("entity.most") == 1);
}

TEST_CASE("a region forgets a home that it hears of when its node is gone already (watch, Terminated)") {
  // b gets the shard of ann when it has just crashed, and the table is stored after its removal.
  const Simulation run = test::run_text(R"({"name": "late home", "length": "4min",
    "nodes": {"n": {"names": "a..c", "stack": ["phi-accrual", "membership", "split-brain", "replicated-data", "singleton",
                                               {"sharding": {"number-of-shards": 50}}, "visits"]}},
    "network": {"delay": "20ms"},
    "timeline": [{"at": "20s", "do": "visits.visit", "on": "a", "entity": "p0"}, {"at": "40s", "crash": "b"},
                 {"at": "41s", "do": "visits.visit", "on": "a", "entity": "ann"},
                 {"at": "130s", "do": "visits.visit", "on": "c", "entity": "ann"},
                 {"at": "200s", "do": "visits.visit", "on": "a", "entity": "ann"}],
    "expect": [{"finally": "count(answered by c) == 1"}, {"finally": "count(answered by a) >= 2"}]})");
  for (const Judgement& one : run.judge().judgements()) CHECK(one.verdict == Verdict::held);
}

TEST_CASE("remembered entities live again without a message (DDataRememberEntitiesShardStore.scala)") {
  const std::string five = visit("20s", "a", "ann") + "," + visit("20s", "a", "bob") + "," +
                           visit("20s", "a", "cleo") + "," + visit("20s", "a", "dan") + "," +
                           visit("20s", "a", "eve") + R"(, {"at": "60s", "crash": "b..c"})";
  for (const bool remembers : {false, true}) {
    Shards shards(five, fmt::format(R"("remember-entities": {}, "idle-timeout": "10min")", remembers),
                  "\"keep-majority\"", kNoVisits);
    shards.run_to(59s);
    CHECK(shards.metric("entity.held") == 5);
    shards.run_to(65s);
    const std::int64_t left = shards.metric("entity.held");
    CHECK(left < 5);
    shards.run_to(3min);
    CHECK(shards.metric("entity.held") == (remembers ? 5 : left));
    CHECK(shards.metric("entity.most") == 1);
  }
}

TEST_CASE("remembered entities live again when all nodes restart, unless `durable` is off (durable.keys)") {
  const std::string all_restart = visit("20s", "a", "ann") + "," + visit("20s", "a", "bob") +
                                  R"(, {"at": "60s", "crash": "a..e", "for": "5s"})";
  for (const bool durable : {true, false}) {
    Shards shards(all_restart, fmt::format(R"("remember-entities": true, "durable": {})", durable),
                  "\"keep-majority\"", kNoVisits);
    shards.run_to(59s);
    CHECK(shards.metric("entity.held") == 2);
    shards.run_to(2min);
    CHECK(shards.metric("entity.held") == (durable ? 2 : 0));
    CHECK(shards.metric("entity.most") == 1);
  }
}

/// Members a..e may have entities; p..r, which come first, only pass messages on.
Simulation with_front(const std::string& singleton, const std::string& steps) {
  const std::string above = R"(, "replicated-data", )" + singleton +
                            R"(, {"sharding": {"number-of-shards": 50, "role": "a..e"}}, "visits")";
  const std::string shards = R"(, "shards": {"names": "a..e", "stack": ["phi-accrual", "membership",
    {"split-brain": {"strategy": "keep-majority", "stable-after": "60s"}})" +
                             above + "]}";
  return test::simulation_of({.names = "p..r",
                              .timeline = steps,
                              .length = "1min",
                              .stable_after = "60s",
                              .above = above,
                              .groups = shards});
}

TEST_CASE("a dead node that only passes messages on keeps no shard waiting (replicatorSettings)") {
  const std::string steps = R"({"at": "30s", "crash": "q"}, )" + visit("35s", "a", "ann");
  // By default the coordinator has the role of sharding (coordinator-singleton-role-override).
  for (const char* const singleton : {R"("singleton")", R"({"singleton": {"role": "a..e"}})"}) {
    Simulation simulation = with_front(singleton, steps);
    simulation.run(100'000'000, SimTime{37s});
    CHECK(test::metric(simulation, "entity.held") == 1);
    CHECK(test::metric(simulation, "quorums.missed") == 0);
  }
  // Where the coordinator may be on any node, all have its table.
  Simulation anywhere = with_front(R"({"singleton": {"role": "a..e, p..r"}})", steps);
  anywhere.run(100'000'000, SimTime{37s});
  CHECK(test::metric(anywhere, "entity.held") == 0);
}

TEST_CASE("regions find a coordinator whose role is neither theirs nor that of the oldest member") {
  Simulation simulation = test::simulation_of(
      {.timeline = visit("30s", "b", "ann"),
       .length = "1min",
       .above =
           R"(, "replicated-data", {"singleton": {"role": "d..e"}}, {"sharding": {"number-of-shards": 20, "role": "b..c"}}, "visits")"});
  simulation.run(100'000'000, SimTime{35s});
  CHECK(test::metric(simulation, "entity.held") == 1);
}

TEST_CASE("without a resolver the entities of an unreachable side are neither found nor made again") {
  Shards shards(kCut, "", "");
  shards.run_to(119s);
  const std::int64_t before = shards.metric("entity-messages.undelivered");
  CHECK(before > 100);
  CHECK(shards.metric("entity.held") == 50);
  CHECK(shards.metric("entity.most") == 1);
}

TEST_CASE("with auto-down both sides have all entities") {
  Shards shards(kCut, "", "\"auto-down\"");
  shards.run_to(119s);
  CHECK(shards.metric("entity.doubles") == 50);
}

TEST_CASE("entities live on nodes of the role; the others pass messages on (registrationMessage)") {
  Simulation simulation = test::simulation_of(
      {.length = "1min",
       .above =
           R"(, "replicated-data", {"singleton": {"role": "a..c"}}, {"sharding": {"number-of-shards": 20, "role": "a..c"}}, {"visits": {"rate": "5/s"}})"});
  simulation.run(100'000'000, SimTime{50s});
  CHECK(test::metric(simulation, "entity.held") > 90);
  CHECK(test::metric(simulation, "entity-messages.undelivered") < 5);
}

TEST_CASE("nodes that count with another number of shards look for an entity elsewhere: it lives twice") {
  const std::string other =
      R"(, "other": {"names": "x", "stack": ["phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}},
           "replicated-data", "singleton", {"sharding": {"number-of-shards": 13}}, {"visits": {"rate": "5/s"}}]})";
  Simulation simulation = test::simulation_of(
      {.length = "1min",
       .above =
           R"(, "replicated-data", "singleton", {"sharding": {"number-of-shards": 20}}, {"visits": {"rate": "5/s"}})",
       .groups = other,
       .seed = 6});
  simulation.run(100'000'000, SimTime{30s});
  CHECK(test::metric(simulation, "entity.most") == 2);
}

TEST_CASE("a region tells once that it hears of shards beyond its own number of them") {
  OneRegion one;
  const UniqueAddress elsewhere{b, {}, 7};
  one.bench.message(b, sharding::ShardHome{999, elsewhere});
  CHECK(one.bench.marks<sharding::CountsOtherwise>().empty());
  one.bench.message(b, sharding::ShardHome{1000, elsewhere});
  CHECK(one.bench.marks<sharding::CountsOtherwise>().size() == 1);
  one.bench.message(b, sharding::ShardHome{1001, elsewhere});
  CHECK(one.bench.marks<sharding::CountsOtherwise>().empty());
}

TEST_CASE("whoever waits for more regions than there can be is advised against it") {
  Sharding::Config config;
  config.min_nr_of_members = 5;
  CHECK(Sharding::advise(config, {5, 5}).empty());
  CHECK(Sharding::advise(config, {4, 4}).size() == 1);
  config.role = {a, b};
  CHECK(Sharding::advise(config, {5, 5}).size() == 1);
}

TEST_CASE(
    "an entity without messages is put to rest, and the next one begins anew (Shard.scala, passivate)") {
  const std::string twice =
      visit("20s", "a", "ann") + "," + visit("130s", "a", "ann") + "," + visit("150s", "b", "bob");
  Shards shards(twice, R"("idle-timeout": "60s")", "\"keep-majority\"", kNoVisits);
  shards.run_to(70s);
  CHECK(shards.metric("entity.held") == 1);
  shards.run_to(121s);
  CHECK(shards.metric("entity.held") == 0);
  shards.run_to(131s);
  CHECK(shards.metric("entity.held") == 1);
}

TEST_CASE("with a limit none rests for its age, unless a time is set (strategy-defaults, idle-entity)") {
  for (const bool is_set : {false, true}) {
    Shards shards(
        visit("20s", "a", "ann"),
        std::string(R"("active-entity-limit": 1000)") + (is_set ? R"(, "idle-timeout": "60s")" : ""),
        "\"keep-majority\"", kNoVisits);
    shards.run_to(5min);
    CHECK(shards.metric("entity.held") == (is_set ? 0 : 1));
  }
}

TEST_CASE("above a limit those that were not used for longest rest (EntityPassivationStrategy.scala)") {
  Shards shards("", R"("active-entity-limit": 8)");
  shards.run_to(1min);
  for (const char node : {'a', 'b', 'c', 'd', 'e'}) CHECK(shards.at(node).entities_here() <= 20);
  CHECK(shards.metric("entity.held") < 50);
  CHECK(shards.metric("entity-messages.undelivered") < 5);
}

}  // namespace sharding_test
