// Rollouts, shutdowns and restarts in whole runs. The expected values follow from the Kubernetes manual.

#include <fmt/format.h>

#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace deployment_test {

using netsplit::test::check_finally;

namespace {

constexpr const char* kRollout = R"({"at": "20s", "do": "deployment.rollout", "on": "k8s"})";
constexpr const char* kBrokenRollout =
    R"({"at": "20s", "do": "deployment.rollout", "on": "k8s", "never-ready": true})";

/// Servers behind a balancer. A new pod is ready 10 s after its creation.
struct Web {
  std::string deployment = R"("replicas": 3)";
  std::string pod = R"("start-up": "5s", "readiness-probe": "http-get")";
  std::string work = "10ms";
  std::string timeline = kRollout;

  void check_at(int seconds, const std::vector<std::string>& conditions) const {
    INFO(deployment << " at " << seconds << " s");
    check_finally(
        fmt::format(
            R"("length": "{}s", "measure-from": "15s", "network": {{"delay": "1ms"}}, "timeline": [{}], "nodes": {{
      "users": {{"stack": [{{"load": {{"targets": "front", "rate": "10/s", "arrivals": "steady"}}}}]}},
      "front": {{"stack": [{{"load-balancer": {{"targets": "web"}}}}]}},
      "k8s": {{"stack": [{{"deployment": {{{}}}}}]}},
      "web": {{"count": 24, "stack": [{{"pod": {{{}}}}}, {{"server": {{"workers": 100, "service": "{}"}}}}]}}}})",
            seconds, timeline, deployment, pod, work),
        conditions);
  }
};

struct Wave {
  int old = 0, fresh = 0;
  std::string text() const {
    return fmt::format("k8s.old-replicas == {} and k8s.updated-replicas == {}", old, fresh);
  }
};

/// Four members with shards. Only d sends requests.
std::string sharded_cluster(const std::string& steps, int min_members = 1) {
  return fmt::format(R"("length": "2min", "measure-from": "30s", "network": {{"delay": "1ms"}}, "nodes": {{
    "n": {{"names": "a..d", "stack": ["phi-accrual", {{"membership": {{"min-nr-of-members": {}}}}}, "split-brain",
      "replicated-data", "singleton", {{"sharding": {{"number-of-shards": 30}}}}, "visits"]}}}},
    "timeline": [{{"at": "20s", "set": "visits.rate", "on": "d", "to": "50/s"}}, {}])",
                     min_members, steps);
}

/// Three Erlang nodes in pods.
std::string erlang_pods(const char* discovery, const char* steps) {
  return fmt::format(R"("length": "100s", "network": {{"delay": "1ms"}}, "timeline": [{}], "nodes": {{
    "k8s": {{"stack": [{{"deployment": {{"replicas": 3}}}}]}},
    "vm": {{"names": "a..c", "stack": ["pod", {{"beam": {{"discovery": "{}", "net-ticktime": "8s"}}}}]}}}})",
                     steps, discovery);
}

}  // namespace

TEST_CASE("a rolling update rounds its surge up and its unavailability down") {
  for (const std::vector<Wave>& waves : std::vector<std::vector<Wave>>{{{3, 1}, {2, 2}, {1, 3}, {0, 3}},
                                                                       {{3, 2}, {1, 4}, {0, 4}},
                                                                       {{4, 3}, {1, 5}, {0, 5}},
                                                                       {{8, 5}, {3, 10}, {0, 10}}}) {
    const Web web{.deployment = fmt::format(R"("replicas": {})", waves.back().fresh)};
    int seconds = 15;
    for (const Wave& wave : waves) web.check_at(seconds += 10, {wave.text()});
  }
}

TEST_CASE("a broken version stops at the first wave, unless there is no readiness probe") {
  Web web{.timeline = kBrokenRollout};
  web.check_at(630, {Wave{3, 1}.text(), "count(rollout-stalls) == 1", "request.not-ok == 0"});
  web.pod.clear();
  web.check_at(40, {Wave{0, 3}.text(), "request.failed > 150"});
}

// The example of "Proportional scaling" on the page "Deployments".
TEST_CASE("old and new pods scale in proportion") {
  const Web web{
      .deployment =
          R"("replicas": 10, "strategy": {"rolling-update": {"max-surge": 3, "max-unavailable": 2}})",
      .timeline = kBrokenRollout +
                  std::string(R"(, {"at": "40s", "set": "deployment.replicas", "on": "k8s", "to": 15})")};
  web.check_at(60, {Wave{11, 7}.text(), "k8s.ready-replicas == 11"});
}

TEST_CASE("a StatefulSet updates its last pod first, and each on its own node") {
  const Web web{.deployment =
                    R"("replicas": 3, "strategy": {"stateful-set": {"pod-management-policy": "parallel"}})"};
  web.check_at(25, {"web3.pod-version == 2", "web2.pod-version == 1", "k8s.ready-replicas == 2"});
  web.check_at(55, {"all of web1..web3: pod-version == 2", "count(rolled-out) == 1"});
}

TEST_CASE("recreate has a time without a ready pod") {
  Web{.deployment = R"("replicas": 3, "strategy": "recreate")"}.check_at(
      25, {Wave{0, 3}.text(), "k8s.ready-replicas == 0"});
}

TEST_CASE("pre-stop covers the lag of the endpoints, and the grace period covers open requests") {
  // A probe takes as long as a request.
  Web web{.pod = R"("start-up": "1s", "readiness-probe": {"http-get": {"period": "5s", "timeout": "5s"}})",
          .work = "4s"};
  web.check_at(70, {"request.failed > 0", "count(pod-killed) == 0"});
  web.pod += R"(, "pre-stop": "2s")";
  web.check_at(70, {"request.not-ok == 0", "count(rolled-out) == 1"});
  web.pod += R"(, "termination-grace-period": "3s")";
  web.check_at(70, {"request.not-ok > 0", "count(pod-killed) == 3"});
}

TEST_CASE("the back-off between restarts doubles") {
  // The pod's third tick ends each container. They start at 1, 40, 90 and 160 s.
  const Web web{.pod = R"("start-up": "1h", "liveness-probe": "http-get")",
                .timeline = R"({"at": "1s", "crash": "web1", "how": "process"})"};
  web.check_at(189, {"web1.pod-restart-count == 4"});
  web.check_at(191, {"web1.pod-restart-count == 5"});
}

TEST_CASE("the oldest member hands over its shards and its singleton after SIGTERM") {
  check_finally(sharded_cluster(R"({"at": "60s", "leave": "a"})"),
                {"visits.given-up == 0", "entity-messages.dropped == 0", "count(downed) == 0", "b.instance",
                 "not a.up"});
}

TEST_CASE("a member that is killed before it has left must be downed") {
  check_finally(sharded_cluster(R"({"at": "60s", "leave": "a", "grace": "1ms"})"),
                {"count(downed) > 0", "no-instance.seconds > 40s"});
}

// akka/akka#25119
TEST_CASE("a new coordinator waits for the min-nr-of-members of the cluster") {
  // The visits begin after the hand-over, so their shards have no home yet.
  const std::string steps = R"({"at": "20s", "set": "visits.rate", "on": "d", "to": "0/s"},
    {"at": "60s", "leave": "a"}, {"at": "70s", "set": "visits.rate", "on": "d", "to": "50/s"})";
  check_finally(sharded_cluster(steps, 4), {"b.instance", "d.kept > 100"});
  check_finally(sharded_cluster(steps, 3), {"b.instance", "d.kept == 0"});
}

TEST_CASE("polling connects nodes again after a cut, and a fixed list does not") {
  constexpr const char* kCut = R"({"at": "20s", "cut": "a - b, c", "for": "40s"})";
  check_finally(erlang_pods("kubernetes", kCut), {"count(nodedown) > 0", "all of vm: connections == 2"});
  check_finally(erlang_pods("epmd", kCut), {"a.connections == 0"});
}

TEST_CASE("a hung Erlang node ignores SIGTERM") {
  check_finally(
      erlang_pods(
          "kubernetes",
          R"({"at": "20s", "pause": "a"}, {"at": "21s", "do": "deployment.delete", "on": "k8s", "pod": "a"})"),
      {"count(pod-killed) == 1"});
}

TEST_CASE("a silent API server disconnects no peer") {
  constexpr const char* kNoApi = R"({"at": "20s", "crash": "k8s"})";
  check_finally(erlang_pods("kubernetes", kNoApi), {"count(nodedown) == 0", "a.connections == 2"});
  check_finally(erlang_pods("dns", kNoApi), {"count(nodedown) == 0", "a.connections == 2"});
}

}  // namespace deployment_test
