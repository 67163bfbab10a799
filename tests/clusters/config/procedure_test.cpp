// Each key that netsplit can recommend declares its steps.

#include "sim/clusters/config/procedure.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "tests/support/catch.hpp"

namespace config_procedure_test {
namespace {

using namespace netsplit::config;
using Kind = ProcedureStep::Kind;

using Lines = std::vector<std::string>;

Lines commands_of(const Procedure& procedure, Kind kind) {
  Lines all;
  for (const ProcedureStep& step : procedure.steps)
    if (step.kind == kind) all.insert(all.end(), step.commands.begin(), step.commands.end());
  return all;
}

bool has_part(const Lines& lines, const std::string& part) {
  return std::ranges::any_of(lines,
                             [&](const std::string& line) { return line.find(part) != std::string::npos; });
}

Procedure procedure_to(const Parameters& to, const Settings& files) {
  return procedure_from(changes_to(to, files), files);
}

void check_steps(const Change& change, Family family) {
  INFO(change.key);
  REQUIRE(can_recommend({change}, {family}));
  const Procedure procedure = procedure_for({change}, {family});
  for (const Kind kind : {Kind::change, Kind::check, Kind::undo})
    CHECK(std::ranges::count(procedure.steps, kind, &ProcedureStep::kind) > 0);
  CHECK(std::ranges::is_partitioned(procedure.steps,
                                    [](const ProcedureStep& step) { return step.kind == Kind::condition; }));
  CHECK(procedure.steps.back().kind == Kind::undo);
  for (const ProcedureStep& step : procedure.steps) {
    CHECK((step.shows.empty() || !step.commands.empty()));
    for (const std::string& command : step.commands)
      if (command.starts_with("patronictl")) CHECK(command.starts_with("patronictl -c patroni.yml "));
  }
  if (Product{family}.is_database()) CHECK_FALSE(commands_of(procedure, Kind::undo).empty());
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
  CHECK(commands_of(procedure, Kind::change) == Lines{"redis-cli -p 26379 SENTINEL SET 'a;b{0}' quorum 2"});
}

TEST_CASE("patronictl gets the user's file as one word, and changes all keys at once") {
  const Settings files{.product = {Family::patroni}, .program_file = "my -s db.yml"};
  const Procedure procedure = procedure_from({{"loop_wait", "5"}, {"ttl", "20"}}, files);
  CHECK(commands_of(procedure, Kind::change) ==
        Lines{"patronictl -c 'my -s db.yml' edit-config --force -s ttl=20 -s loop_wait=5"});
}

TEST_CASE("the undo for Redis sets the values that were read, and undoes the last change first") {
  Settings files{.product = {Family::redis}, .root = "shop"};
  files.parameters.values = {{"sentinel.quorum", "3"}, {"primary-replica.min-replicas-max-lag", "7s"}};
  const Parameters to{.values = {{"sentinel.quorum", "2"}, {"primary-replica.min-replicas-max-lag", "4s"}}};
  CHECK(commands_of(procedure_to(to, files), Kind::undo) ==
        Lines{"redis-cli -p 26379 SENTINEL SET shop quorum 3", "redis-cli CONFIG SET min-replicas-max-lag 7",
              "redis-cli CONFIG REWRITE"});

  // Without sentinel.conf, the former quorum is not known.
  files.parameters.values.erase("sentinel.quorum");
  const Procedure saving = procedure_to(to, files);
  CHECK(has_part(commands_of(saving, Kind::backup), "tee before-quorum.txt"));
  CHECK(commands_of(saving, Kind::undo).at(0) ==
        "redis-cli -p 26379 SENTINEL SET shop $(cat before-quorum.txt)");
}

TEST_CASE("the condition of failsafe_mode sends the request that an allowlist refuses") {
  const Lines commands =
      commands_of(procedure_for({{"failsafe_mode", "true"}}, {Family::patroni}), Kind::condition);
  CHECK(has_part(commands, "failsafe"));
  CHECK(has_part(commands, "-X POST"));
}

TEST_CASE("a required watchdog restarts Patroni in a pause") {
  CHECK(commands_of(procedure_for({{"watchdog.mode", "required"}}, {Family::patroni}), Kind::change) ==
        Lines{"patronictl -c patroni.yml pause --wait", "systemctl restart patroni",
              "patronictl -c patroni.yml resume --wait"});
}

TEST_CASE("repmgrd restarts after the nodes have registered again, and the file is copied once") {
  const Procedure procedure =
      procedure_for({{"failover", "automatic"}, {"connect_timeout", "2"}}, {Family::repmgr});
  const Lines changes{"repmgr -f repmgr.conf primary register --force",
                      "repmgr -f repmgr.conf standby register --force", "systemctl restart repmgrd"};
  CHECK(commands_of(procedure, Kind::change) == changes);
  CHECK(commands_of(procedure, Kind::backup).size() == 1);
  CHECK(commands_of(procedure, Kind::undo).back() == changes.back());
}

TEST_CASE("Pekko's check reads the log line that has the changed key, and its undo has the former lines") {
  Settings files{.product = {Family::pekko}, .parameters = {"keep-majority"}, .root = "shop.pekko"};
  files.parameters.values = {{kStableAfter, "7s"}, {"phi-accrual.threshold", "2"}};
  const Procedure timer = procedure_to(with_value(files.parameters, kStableAfter, "20s"), files);
  CHECK(commands_of(timer, Kind::check) == Lines{"grep 'SBR started' member.log | tail -1"});
  CHECK(commands_of(timer, Kind::undo) == Lines{"shop.pekko.cluster.split-brain-resolver.stable-after = 7s"});

  const Lines checks = commands_of(
      procedure_to(with_value(files.parameters, "phi-accrual.threshold", "12"), files), Kind::check);
  CHECK(has_part(checks, "shop.pekko.cluster.failure-detector.threshold"));
  CHECK_FALSE(has_part(checks, "SBR started"));

  // The file had no resolver, so single lines cannot restore it.
  const Parameters resolver = files.parameters;
  files.parameters = {"none"};
  CHECK(commands_of(procedure_to(resolver, files), Kind::undo).empty());
}

TEST_CASE("Erlang, Elixir and RabbitMQ each get their own commands") {
  Settings files{.product = {Family::erlang}, .parameters = {.values = {{kTickTime, "8s"}}}};
  const auto undo = [&] {
    return commands_of(procedure_to({.values = {{kTickTime, "60s"}}}, files), Kind::undo);
  };
  CHECK(undo() == Lines{"rpc:multicall([node() | nodes(connected)], net_kernel, set_net_ticktime, [8])."});
  files.is_elixir = true;
  CHECK(undo() ==
        Lines{":rpc.multicall([node() | Node.list(:connected)], :net_kernel, :set_net_ticktime, [8])"});
  files.product.family = Family::rabbitmq;
  CHECK(undo() == Lines{"rabbitmqctl eval 'rpc:multicall(net_kernel, set_net_ticktime, [8]).'"});
}

}  // namespace
}  // namespace config_procedure_test
