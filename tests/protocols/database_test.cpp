// A database under a service's load: connections, locks, the disk, crashes, replicas and fencing.

#include <fmt/format.h>

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace database_test {

using netsplit::test::check_finally;

namespace {

/// Two clones run the same steps on one database, whose two rows begin at 0. Requests arrive for 10 s.
struct Clones {
  std::string steps = R"({"update": {"table": "t"}})";
  /// Further parameters, each with a leading comma.
  std::string database, service;
  std::string rate = "100/s";
  std::string timeline;
  std::string network = R"("delay": {"uniform": ["1ms", "3ms"]})";

  std::string text() const {
    return fmt::format(R"("length": "60s", "network": {{{}}},
      "nodes": {{
        "users": {{"stack": [{{"load": {{"rate": "{}", "targets": "shop", "keys": 2}}}}]}},
        "shop": {{"count": 2, "stack": [{{"service": {{"database": "db", "operations": {{"go": {{"steps": [{}]}}}} {}}}}}]}},
        "db": {{"stack": [{{"database": {{"tables": {{"t": {{"rows": 2}}}} {}}}}}]}},
        "lock": {{"stack": [{{"lease": {{"heartbeat-timeout": "1s"}}}}]}}}},
      "timeline": [{{"at": "10s", "set": "load.rate", "on": "users", "to": "0/s"}} {}])",
                       network, rate, steps, service, database, timeline);
  }
};

constexpr const char* kReadThenWrite = R"({"read": {"table": "t"}}, {"write": {"table": "t"}})";
const std::string kInTransaction = fmt::format(R"("begin", {}, "commit")", kReadThenWrite);

}  // namespace

TEST_CASE("an update in one statement loses nothing") {
  check_finally(Clones{}.text(),
                {"db.sum == request.ok", "request.ok > 900", "lost-updates == 0", "db.transactions == 0"});
}

TEST_CASE("a read and a write lose updates at read-committed, also in a transaction") {
  check_finally(Clones{.steps = kInTransaction}.text(),
                {"db.sum < request.ok", "lost-updates > 50", "request.failed == 0"});
}

TEST_CASE("a read for update, a snapshot and shared locks each prevent lost updates") {
  check_finally(
      Clones{
          .steps =
              R"("begin", {"read": {"table": "t", "for-update": true}}, {"write": {"table": "t"}}, "commit")"}
          .text(),
      {"db.sum == request.ok", "request.failed == 0", "max(database.lock-wait) > 1ms"});
  check_finally(Clones{.steps = kInTransaction, .database = R"(, "isolation": "repeatable-read")"}.text(),
                {"db.sum == request.ok", "serialization-failures == request.failed", "request.failed > 50"});
  check_finally(
      Clones{.steps = kInTransaction, .database = R"(, "isolation": "serializable", "concurrency": "locks")"}
          .text(),
      {"db.sum == request.ok", "deadlocks == request.failed", "deadlocks > 50"});
}

TEST_CASE("a service repeats a transaction after a serialization failure") {
  check_finally(Clones{.steps = kInTransaction,
                       .database = R"(, "isolation": "repeatable-read")",
                       .service = R"(, "transaction-retries": 100)",
                       .rate = "50/s"}
                    .text(),
                {"db.sum == request.ok", "request.failed == 0", "serialization-failures > 10"});
}

TEST_CASE("with versions, a deadlock lasts until deadlock-timeout") {
  check_finally(
      Clones{
          .steps =
              R"("begin", {"update": {"table": "t"}}, {"work": {"takes": "100ms"}}, {"update": {"table": "t", "row": 0}},
                                   {"update": {"table": "t", "row": 1}}, "commit")",
          .rate = "3/s"}
          .text(),
      {"deadlocks > 0", "max(database.lock-wait) > 800ms", "db.transactions == 0"});
}

TEST_CASE("pools that exceed max-connections are refused, and their requests wait") {
  check_finally(Clones{.database = R"(, "max-connections": 3, "query": "8ms")"}.text(),
                {"db.connections == 3", "db.refused > 0", "request.failed == 0", "db.sum == request.ok"});
}

TEST_CASE("group commit shares the disk") {
  Clones inserts{.steps = R"({"write": {"table": "t"}})",
                 .database = R"(, "flush": "100ms")",
                 .service = R"(, "query-timeout": "0s")",
                 .rate = "15/s"};
  check_finally(inserts.text(), {"min(load.response) > 100ms"});
  // Both rows are written at once, or in turn.
  inserts.rate = "1000/s";
  inserts.timeline = R"(, {"at": "10s", "crash": "shop"})";
  check_finally(inserts.text(), {"db.commits > 90"});
  inserts.database += R"(, "group-commit": false)";
  check_finally(inserts.text(), {"db.commits <= 125"});
}

TEST_CASE("confirmed commits survive a crash, and recovery takes time") {
  check_finally(Clones{.database = R"(, "replay": "5ms")",
                       .service = R"(, "query-timeout": "100ms", "pool-timeout": "250ms")",
                       .timeline = R"(, {"at": "4s", "crash": "db", "for": "1s"})"}
                    .text(),
                {"db.sum >= request.ok", "request.failed > 0", "db.commits > 0"});
  check_finally(Clones{.timeline = R"(, {"at": "20s", "crash": "db", "for": "1s", "disk": "lost"})"}.text(),
                {"db.sum == 0", "request.ok > 900"});
}

TEST_CASE("lost, duplicated and reordered statements never commit a transaction twice or in part") {
  const Clones moves{
      .steps =
          R"("begin", {"update": {"table": "t", "row": 0}}, {"update": {"table": "t", "row": 1, "add": -1}}, "commit")",
      .database = R"(, "idle-timeout": "50ms")",
      .service = R"(, "query-timeout": "100ms")",
      .rate = "20/s",
      .network = R"("delay": {"uniform": ["1ms", "9ms"]}, "loss": "5%", "duplicate": "20%")"};
  check_finally(moves.text(), {"db.sum == 0", "db.transactions == 0", "request.ok > 30", "request.failed > 0",
                               "db.commits >= completed"});
}

TEST_CASE("the locks of a crashed client last until idle-timeout") {
  Clones stuck{
      .steps = R"("begin", {"update": {"table": "t", "row": 0}}, {"work": {"takes": "200ms"}}, "commit")",
      .rate = "10/s",
      .timeline = R"(, {"at": "5s", "crash": "shop"})"};
  check_finally(stuck.text(), {"db.transactions > 0"});
  stuck.database = R"(, "idle-timeout": "1s")";
  check_finally(stuck.text(), {"db.transactions == 0"});
}

TEST_CASE("a lease protects a row until its holder pauses, and fencing protects it then too") {
  Clones leased{
      .steps =
          R"("lease", {"read": {"table": "t", "row": 0}}, {"work": {"takes": "100ms"}}, {"write": {"table": "t", "row": 0}})",
      .rate = "8/s"};
  check_finally(leased.text(), {"db.sum == request.ok", "request.ok > 50", "lock.fence >= request.ok"});
  leased.timeline = R"(, {"at": "1s", "pause": "shop1", "for": "1500ms", "every": "1730ms", "times": 8})";
  check_finally(leased.text(), {"lost-updates > 0"});
  leased.steps.replace(0, std::string_view(R"("lease")").size(), R"({"lease": {"fencing": true}})");
  check_finally(leased.text(), {"lost-updates == 0", "db.sum == completed", "shop1.failed > 0"});
}

TEST_CASE("a request that outlasts its lease is safe only if it renews the lease") {
  const std::string work =
      R"(, {"read": {"table": "t", "row": 0}}, {"work": {"takes": "2s"}}, {"write": {"table": "t", "row": 0}})";
  check_finally(Clones{.steps = R"("lease")" + work, .rate = "2/s"}.text(), {"lost-updates > 0"});
  check_finally(Clones{.steps = R"({"lease": {"renew-every": "300ms"}})" + work, .rate = "2/s"}.text(),
                {"lost-updates == 0", "db.sum >= 5"});
}

TEST_CASE("replicas serve reads with their own processors, and may be stale") {
  const auto shop = [](const char* replicas, const char* replication) {
    return fmt::format(R"("length": "20s", "nodes": {{
      "readers": {{"stack": [{{"load": {{"rate": "150/s", "targets": "shop", "operation": "look"}}}}]}},
      "writers": {{"stack": [{{"load": {{"rate": "10/s", "targets": "shop", "operation": "change"}}}}]}},
      "shop": {{"stack": [{{"service": {{"database": "main", "replicas": "{}", "operations": {{
        "look": {{"steps": [{{"read": {{"table": "t", "from-replica": true}}}}]}},
        "change": {{"steps": [{{"update": {{"table": "t"}}}}]}}}}}}}}]}},
      "db": {{"names": "main, copy1, copy2", "stack": [{{"primary-replica": {{{}}}}}, "replicated-rows",
                                                     {{"database": {{"query": "10ms", "tables": {{"t": {{"rows": 1}}}}}}}}]}}}})",
                       replicas, replication);
  };
  check_finally(shop("{}", ""), {"p50(service.response) > 2s"});
  check_finally(shop("copy1, copy2", R"("apply-delay": "200ms")"),
                {"request.failed == 0", "reads.stale > 100", "main.load < 30%"});
  check_finally(shop("copy1, copy2", R"("replication": {"sync": {"replicas": 0, "until": "applied"}})"),
                {"request.failed == 0", "reads.stale == 0", "main.sum > 100"});
}

}  // namespace database_test
