// Raft by the sections of its paper. A rule that a `bug` disables has a schedule on which only that bug does
// harm.

#include <fmt/ranges.h>

#include <algorithm>

#include "tests/protocols/raft_runs.hpp"

namespace raft_test {

using namespace netsplit;
using namespace netsplit::test;

namespace {

// All times of schedules are milliseconds. A message takes 100.
std::string stand(int at, const char* node) {
  return fmt::format(R"({{"at": "{}ms", "do": "raft.time-out", "on": "{}"}})", at, node);
}
std::string put(int at) {
  return fmt::format(R"({{"at": "{0}ms", "do": "register-client.put", "on": "ca", "key": 0, "value": {0}}})",
                     at);
}
std::string fault(int at, const char* verb, const char* target, int until = 15'000) {
  return fmt::format(R"({{"at": "{}ms", "{}": "{}", "for": "{}ms"}})", at, verb, target, until - at);
}

struct Mistake {
  std::string bug, breaks;
  std::string settings = R"("batch": 1)", servers = "a..c";
};

/// Server a stands at 1 s, and leads from 1.2 s. No election timeout passes by itself.
void check_schedule(const Mistake& mistake, const std::vector<std::string>& steps) {
  const auto failures = [&](const std::string& bug) {
    const RaftRun run{.servers = mistake.servers,
                      .raft = fmt::format(
                          R"("bug": "{}", "pre-vote": false, "check-quorum": false, "transport": "datagrams",
        "heartbeat-interval": "10s", "election-timeout": "1min", {})",
                          bug, mistake.settings),
                      .client = R"("rate": "0/s")",
                      .delay = "100ms",
                      .length = "15s",
                      .timeline = fmt::format("{}, {}", stand(1000, "a"), fmt::join(steps, ", ")),
                      .expect = R"({"finally": "register.linearizable", "despite": "do-1"})"};
    // Most schedules have no successful operation, so their history is untested.
    return run.violations();
  };
  CHECK(failures("none").empty());
  CHECK(std::ranges::count(failures(mistake.bug), mistake.breaks) == 1);
}

}  // namespace

TEST_CASE("Raft 5.1: a vote of an earlier term does not count") {
  check_schedule(
      {"counts-late-votes", "two-leaders-in-a-term"},
      {fault(0, "hold", "b -> a", 5000), fault(0, "cut", "c -> a"), stand(2000, "c"), stand(4000, "a")});
}

TEST_CASE("Raft 5.2: a vote survives a restart") {
  check_schedule({"forgets-vote", "two-leaders-in-a-term"},
                 {fault(0, "cut", "a - c"), fault(1250, "crash", "b", 1500), stand(2000, "c")});
}

TEST_CASE("Raft figure 2: an entry is on disk before its acknowledgement") {
  check_schedule(
      {"answers-before-sync", "leader-lacks-entry", R"("sync": "500ms")"},
      {fault(4000, "cut", "a - c"), put(4000), fault(4650, "crash", "a, b", 4800), stand(6000, "c")});
}

TEST_CASE("Raft 5.3: the previous entry must have the same term") {
  // A leader sends no further entry before the first answer, so entry 3 comes from the next leader.
  check_schedule({"skips-log-check", "logs-mismatch"},
                 {fault(2000, "cut", "a - b, c", 5000), put(2000), stand(3000, "b"), stand(6000, "c")});
}

TEST_CASE("Raft 5.3: a late append removes no entry") {
  check_schedule({"always-truncates", "leader-lacks-entry"},
                 {put(2000), R"({"at": "2050ms", "degrade": "a -> b", "extra-delay": "2s", "for": "100ms"})",
                  fault(2500, "cut", "a - c"), put(2600), fault(4250, "crash", "a"), stand(5000, "c")});
}

TEST_CASE("Raft 5.3: a follower commits only entries that it has compared") {
  check_schedule({"trusts-commit-index", "commits-differ"},
                 {fault(2000, "cut", "a - b, c", 5000), put(2000), stand(3000, "b")});
}

TEST_CASE("Raft 5.4.1: a later last term beats a longer log") {
  check_schedule({"longer-log-wins", "leader-lacks-entry"},
                 {fault(2000, "cut", "a - b, c", 5000), put(2000), put(2100), stand(3000, "b"),
                  fault(4000, "crash", "a", 5000), stand(6000, "a"), stand(7000, "a")});
}

TEST_CASE("Raft 5.4.2: a majority does not commit an entry of an earlier term") {
  check_schedule({"commits-by-count", "commits-differ"},
                 {fault(2000, "cut", "a -> b, c", 3000), put(2000), fault(2500, "crash", "a", 4500),
                  stand(3000, "c"), fault(3250, "cut", "c -> a, b", 4000), fault(3300, "crash", "c", 8000),
                  stand(5000, "a"), stand(6000, "a"), fault(6650, "cut", "a -> b"), fault(6700, "crash", "a"),
                  stand(9000, "c"), stand(10'000, "c")});
}

TEST_CASE("Raft thesis 6.4: a new leader answers no read before its first commit") {
  check_schedule(
      {"reads-at-once", "register.linearizable"},
      {fault(2000, "cut", "a -> c"), put(2000), fault(2350, "cut", "a -> b"), fault(2500, "crash", "a"),
       stand(3000, "b"), R"({"at": "3150ms", "do": "register-client.get", "on": "cb", "key": 0})"});
}

TEST_CASE("Raft thesis 4.1: a new leader changes no member before its first commit") {
  check_schedule(
      {"changes-at-once", "leader-lacks-entry", R"("voters": "a..d")", "a..e"},
      {fault(2000, "cut", "a, e - b, c"), fault(2000, "cut", "a - d", 6000),
       R"({"at": "2100ms", "do": "raft.add", "on": "a", "nodes": "e"})", stand(3000, "b"),
       fault(3250, "cut", "b -> d"), R"({"at": "3260ms", "do": "raft.remove", "on": "b", "nodes": "a"})",
       fault(5000, "crash", "a", 5500), stand(6100, "a"), stand(7000, "a")});
}

TEST_CASE("Raft 5.2: half of the voters are no majority, and a single voter is one") {
  check_raft({.servers = "a..d",
              .timeline = R"({"at": "10s", "split": "a, b | c, d"})",
              .expect = R"({"always": "no-leader", "from": "12.1s"})"});
  check_raft({.raft = R"("voters": "a")",
              .expect = R"({"finally": "ca.done > 100 and ca.unknown == 0 and cb.done == 0"})"});
}

TEST_CASE("Raft 6: joint consensus replaces the leader and another voter at once") {
  check_raft(
      {.servers = "a..e",
       .raft = R"("first-candidate": "a", "voters": "a..c")",
       .timeline =
           R"({"at": "10s", "do": "raft.replace", "on": "c", "nodes": "a, b", "with": "d, e"}, {"at": "15s", "crash": "a, b"})",
       .expect =
           R"({"at": "11s", "that": "not a.leader"}, {"finally": "cc.done > 100 and (some of c..e: leader) and all of c..e: voters == c..e"})"});
}

TEST_CASE("Raft 6: a joint configuration needs a majority of the new voters too") {
  check_raft(
      {.servers = "a..e",
       .raft = R"("first-candidate": "a", "voters": "a..c")",
       .timeline =
           R"({"at": "5s", "crash": "d, e"}, {"at": "10s", "do": "raft.replace", "on": "a", "nodes": "b, c", "with": "d, e"})",
       .expect = R"({"finally": "no-leader and count(members-changed) == 0"})"});
}

TEST_CASE("Raft thesis 4.2.1: a learner counts only after its promotion") {
  RaftRun run{.raft = R"("first-candidate": "a", "learners": "c")",
              .timeline = R"({"at": "10s", "crash": "b"})",
              .expect = R"({"finally": "no-leader and c.entries > 20"})"};
  check_raft(run);
  run.timeline += R"(, {"at": "5s", "do": "raft.add", "on": "a", "nodes": "c"})";
  run.expect = R"({"finally": "a.leader and ca.unknown == 0"})";
  check_raft(run);
}

TEST_CASE("Raft 7: a follower that is far behind gets a snapshot") {
  check_raft(
      {.raft = R"("first-candidate": "a", "snapshot-count": 20, "snapshot-catchup-entries": 5)",
       .client = R"("rate": "4/s")",
       .timeline =
           R"({"at": "5s", "crash": "c", "for": "20s"}, {"at": "30s", "crash": "server", "for": "1s"})",
       .expect =
           R"({"finally": "count(snapshot-installed by c) >= 1"}, {"finally": "register.linearizable"}, {"eventually": "c.store == a.store", "from": "25s", "by": "27s"})"});
}

TEST_CASE("Raft thesis 3.10: a transfer to a dead server ends after an election timeout") {
  check_raft(
      {.timeline = R"({"at": "5s", "do": "raft.transfer", "on": "c", "to": "b"}, {"at": "9s", "crash": "c"},
      {"at": "10s", "do": "raft.transfer", "on": "b", "to": "c"})",
       .expect =
           R"({"always": "b.leader", "from": "5.1s"}, {"finally": "cb.unknown < 12 and cb.done > 100"})"});
}

TEST_CASE("Raft thesis 6.4.1: a lease saves a round trip, and a paused leader misuses it") {
  RaftRun run{.client = R"("rate": "0/s")",
              .delay = "10ms",
              .timeline = R"({"at": "5s", "do": "register-client.get", "on": "ca", "key": 0},
      {"at": "10s", "pause": "a", "for": "5s"}, {"at": "10s", "cut": "a - b, c"},
      {"at": "14s", "do": "register-client.put", "on": "cb", "key": 0, "value": 1}, {"at": "15s", "do": "register-client.get", "on": "ca", "key": 0})",
              .expect = R"({"finally": "reads.stale == 0 and min(register.get.latency) == 40ms"})"};
  check_raft(run);
  run.raft += R"(, "reads": "lease")";
  run.expect = R"({"finally": "reads.stale == 1 and min(register.get.latency) == 20ms"})";
  check_raft(run);
}

TEST_CASE("Raft: a crash of the host loses an unsynced entry, and a crash of the process keeps it") {
  for (const auto& [how, entries] : {std::pair("host", 1), std::pair("process", 2)})
    check_raft(
        {.raft = R"("first-candidate": "a", "sync": "50ms")",
         .client = R"("rate": "0/s")",
         .timeline = put(5000) +
                     fmt::format(R"(, {{"at": "5020ms", "crash": "server", "how": "{}", "for": "1s"}})", how),
         .expect = fmt::format(R"({{"at": "6.1s", "that": "all of server: entries == {}"}})", entries)},
        1);
}

TEST_CASE("Raft: commits differ as soon as a committed entry is replaced") {
  // b loses its disk and elects c, whose log is short. a then drops entries that it had committed.
  const RaftRun run{
      .length = "30s",
      .timeline =
          R"({"at": "1s", "crash": "c", "for": "20s"}, {"at": "20s", "crash": "b", "disk": "lost", "for": "1s"},
                     {"at": "20s", "crash": "a", "for": "5s"})",
      .expect = R"({"always": "commits-differ", "from": "25s"})"};
  CHECK(run_text(run.text()).judge().judgements().front().verdict == Verdict::held);
}

TEST_CASE("Raft: the last voter stays, and a server without its disk exits") {
  check_raft(
      {.timeline =
           R"({"at": "5s", "do": "raft.remove", "on": "a", "nodes": "a..c"}, {"at": "9s", "crash": "c", "disk": "lost", "for": "1s"},
      {"at": "6s", "leave": "b", "disk": "kept", "for": "1s"})",
       .expect = R"({"finally": "count(last-voter) == 1 and a.voters == a..c and b.up and not c.up"})"},
      1);
}

TEST_CASE("Raft: an election timeout below the heartbeat interval is refused with the fix") {
  const std::string errors = errors_in(
      R"("length": "1s", "nodes": {"s": {"count": 3, "stack": [{"raft": {"election-timeout": "50ms"}}]}})");
  INFO(errors);
  CHECK(errors.find("or shorten the interval") != std::string::npos);
}

}  // namespace raft_test
