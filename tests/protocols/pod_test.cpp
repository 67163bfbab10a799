// A pod: when its container runs, who hears of it, and how its work is measured.

#include "sim/protocols/pod/pod.hpp"

#include "sim/protocols/load_balancer/load_balancer.hpp"
#include "sim/protocols/server/server.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"

namespace pod_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;
using pods::State;
using Timer = Pod::Timer;

namespace {

constexpr NodeId self{0}, master{1}, balancer{2};
using Bench = HandlerBench<Pod>;

Bench started() {
  Bench bench(self, {{self}, {self}, {master, balancer}, {master}, {}});
  bench.start();
  return bench;
}
/// What both watchers have just heard.
State told(const Bench& bench) {
  const auto sent = bench.sent<pods::PodIs>();
  REQUIRE(sent.size() == 2);
  REQUIRE(sent[0].message.state == sent[1].message.state);
  return sent[0].message.state;
}
Container& meter(const Bench& bench) { return const_cast<Pod&>(bench.node()); }
pods::UseIs use(Bench& bench) {
  bench.message(master, pods::AskUse{});
  const auto sent = bench.sent<pods::UseIs>();
  REQUIRE(sent.size() == 1);
  return sent[0].message;
}

}  // namespace

TEST_CASE("a pod is ready when its start-up is over, and again after a crash") {
  Bench bench = started();
  REQUIRE(told(bench) == State::off);
  bench.message(master, pods::Create{});
  REQUIRE(told(bench) == State::starting);
  bench.timer(Timer::start);
  REQUIRE(bench.armed()[0].delay == 10s);
  bench.pass(10s);
  bench.timer(Timer::ready);
  REQUIRE(told(bench) == State::ready);
  REQUIRE(bench.marks<PodReady>()[0].took == 10s);
  bench.restart();
  REQUIRE(told(bench) == State::starting);
}

TEST_CASE("a pod that has run before the beginning is ready at once") {
  Bench bench = started();
  bench.message(master, pods::Create{true});
  REQUIRE(told(bench) == State::ready);
}

TEST_CASE("the processor time of a container is that of its workers") {
  Bench bench = started();
  bench.message(master, pods::Create{true});
  meter(bench).work_is(bench.now(), {0, 4, 0});
  bench.pass(5s);
  meter(bench).work_is(bench.now(), {1, 4, 1});
  bench.pass(8s);
  meter(bench).work_is(bench.now(), {4, 4, 9});
  bench.pass(1s);
  const pods::UseIs is = use(bench);
  REQUIRE(is.used == 3s);
  REQUIRE(is.available == 14s);
  REQUIRE(is.requests == 9);
}

// Kubernetes documentation, Configure Probes: failureThreshold 3, successThreshold 1.
TEST_CASE("three failed probes in a row restart a container, or keep requests away until one succeeds") {
  for (const bool is_liveness : {true, false}) {
    Bench bench(self, {{self}, {self}, {master, balancer}, {master}, {}},
                {{is_liveness ? "liveness-probe" : "readiness-probe", "http-get"}});
    bench.start();
    bench.message(master, pods::Create{true});
    const About kind{is_liveness ? 0U : 1U};
    const auto probe = [&] {
      bench.timer(Timer::probe, kind);
      const auto probes = bench.indications<Probe>();
      REQUIRE(probes.size() == 1);
      return probes[0].number;
    };
    for (const bool went_well : {false, false, true, false, false}) {
      const std::uint64_t number = probe();
      if (went_well) bench.request(ProbeAnswer{number, true});
      else bench.timer(Timer::probe_timeout, kind);
      REQUIRE(bench.messages_sent() == 0);
    }
    bench.request(ProbeAnswer{probe(), false});
    if (is_liveness) {
      REQUIRE(bench.marks<PodRestarts>().size() == 1);
      REQUIRE(bench.messages_sent() == 0);
      continue;
    }
    REQUIRE(told(bench) == State::unready);
    bench.request(ProbeAnswer{probe(), true});
    REQUIRE(told(bench) == State::ready);
  }
}

TEST_CASE("with a readiness probe a container that has started is not ready before it says so") {
  Bench bench(self, {{self}, {self}, {master, balancer}, {master}, {}}, {{"readiness-probe", "http-get"}});
  bench.start();
  bench.message(master, pods::Create{});
  bench.timer(Timer::ready);
  REQUIRE(bench.messages_sent() == 0);
  bench.timer(Timer::probe, About{1U});
  bench.request(ProbeAnswer{bench.indications<Probe>().at(0).number, true});
  REQUIRE(told(bench) == State::ready);
}

TEST_CASE("a server answers the probe of its pod when its turn comes") {
  Pod pod;
  HandlerBench<Server> bench(self, {{self}, {self}}, {}, {static_cast<Container*>(&pod)});
  bench.start();
  bench.message(master, serving::Request{1});
  bench.indication(Probe{7});
  REQUIRE(bench.observed("queue").number == 1);
  bench.timer(Server::Timer::done, About{0U});
  REQUIRE(bench.requests<ProbeAnswer>().empty());
  bench.timer(Server::Timer::done, About{0U});
  REQUIRE(bench.requests<ProbeAnswer>().size() == 1);
  REQUIRE(bench.requests<ProbeAnswer>()[0].number == 7);
}

TEST_CASE("a balancer sends only to pods that are ready") {
  HandlerBench<LoadBalancer> bench(self, {{self, master}, {self, NodeId{2}, NodeId{3}}}, {});
  bench.start();
  const auto target = [&] {
    bench.message(master, serving::Request{1});
    const auto sent = bench.sent<serving::Request>();
    return sent.empty() ? kNobody : sent[0].to;
  };
  for (const State state : {State::off, State::starting, State::ending}) {
    bench.message(NodeId{2}, pods::PodIs{state});
    for (int i = 0; i < 3; ++i) REQUIRE(target() == NodeId{3});
  }
  bench.message(NodeId{3}, pods::PodIs{State::off});
  REQUIRE(target() == kNobody);
  bench.message(NodeId{2}, pods::PodIs{State::ready});
  REQUIRE(target() == NodeId{2});
}

}  // namespace pod_test
