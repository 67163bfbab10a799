// Each key that netsplit can recommend declares its steps.

#include "sim/clusters/config/procedure.hpp"

#include <algorithm>

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "tests/support/catch.hpp"

namespace config_procedure_test {
namespace {

using namespace netsplit::config;
using Kind = ProcedureStep::Kind;

void check_steps(const Change& change, Family family) {
  INFO(change.key);
  REQUIRE(can_recommend({change}, {family}));
  const Procedure procedure = procedure_for({change}, {family});
  for (const Kind kind : {Kind::change, Kind::check, Kind::undo})
    CHECK(std::ranges::count(procedure.steps, kind, &ProcedureStep::kind) > 0);
  CHECK(std::ranges::is_partitioned(procedure.steps,
                                    [](const ProcedureStep& step) { return step.kind == Kind::condition; }));
  CHECK(procedure.steps.back().kind == Kind::undo);
}

TEST_CASE("each modelled key of a database has a change, a check and an undo, in both directions") {
  for (const DatabaseKey& key : database_keys()) {
    const bool is_switch = key.usual() == "true" || key.usual() == "false";
    const std::string other = key.kind == DatabaseKey::Kind::mode ? "automatic"
                              : !is_switch                        ? (key.usual().ends_with('s') ? "7s" : "7")
                              : key.usual() == "true"             ? "false"
                                                                  : "true";
    const Values changed{{std::string(key.parameter), other}};
    check_steps(database_changes_to(changed, {}).at(0), key.family);
    check_steps(database_changes_to({}, changed).at(0), key.family);
  }
}

TEST_CASE("each key of Pekko has its steps, and a historical key cannot be recommended") {
  for (const AkkaKey& key : akka_keys()) {
    const Change change{std::string(key.key), "1"};
    if (key.key == kAutoDownKey || key.key.starts_with("split-brain-resolver.keep-referee."))
      CHECK_FALSE(can_recommend({change}, {Family::pekko}));
    else check_steps(change, Family::akka);
  }
  for (const AkkaKey& key : kBootstrapKeys) check_steps({std::string(key.key), "off"}, Family::pekko);
  check_steps({"net_ticktime", "60"}, Family::rabbitmq);
  check_steps({"dist_auto_connect", "always"}, Family::erlang);
  CHECK_FALSE(can_recommend({{"prevent_overlapping_partitions", "false"}}, {Family::erlang}));
}

TEST_CASE("another strategy needs a full restart, which applies the timers too") {
  const Change timer{"split-brain-resolver.stable-after", "20s"},
      strategy{std::string(kStrategyKey), "keep-majority"};
  CHECK(procedure_for({timer}, {Family::pekko}).rollout == Rollout::rolling_restart);
  const Procedure both = procedure_for({timer, strategy}, {Family::pekko});
  CHECK(both.rollout == Rollout::full_restart);
  CHECK(std::ranges::count(both.steps, Kind::change, &ProcedureStep::kind) == 1);
}

TEST_CASE("a line needs its version") {
  CHECK(can_recommend({{"synchronous_mode", "quorum"}}, read_product("patroni-4.0.7")));
  CHECK_FALSE(can_recommend({{"synchronous_mode", "quorum"}}, read_product("patroni-3.3")));
  CHECK_FALSE(can_recommend({{"failsafe_mode", "true"}}, read_product("patroni-2.1")));
}

TEST_CASE("the name of a primary stays one word of a command") {
  const Procedure procedure = procedure_for({{"quorum", "2"}}, {Family::redis}, "a;b{0}");
  CHECK(procedure.steps.at(1).commands.at(0) == "redis-cli -p 26379 SENTINEL SET 'a;b{0}' quorum 2");
}

}  // namespace
}  // namespace config_procedure_test
