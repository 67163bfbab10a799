// Links with values of their own: what faults make of them, and which runs share them.

#include "tests/run/probe_run.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test {
namespace {

/// Three probes; the link between the first two takes 40 ms, others 5 ms.
ScenarioBuilder one_slow_link(NodeSelection end) {
  ScenarioBuilder builder = probes(3, seconds{20});
  builder.delay(Constant{milliseconds{5}});
  LinkRule slow;
  slow.pairs = {Pairs::Kind::between, {nodes({0}), std::move(end)}, "0 - 1"};
  slow.change.delay = Constant{milliseconds{40}};
  builder.scenario().network.links.push_back(slow);
  return builder;
}

std::shared_ptr<const Blueprint> made(const Scenario& scenario, std::uint64_t seed, const Blueprint* before) {
  Problems problems;
  return make_blueprint(scenario, seed, {}, problems, before);
}

}  // namespace

TEST_CASE("a degrade step replaces what it names of a link's own values, adds to them, and gives them back") {
  ScenarioBuilder builder = one_slow_link(nodes({1}));
  verbs::Degrade later{sides({0}, {1, 2}, Pairs::Kind::between), {}}, quicker = later;
  later.change.extra_delay = Constant{milliseconds{7}};
  quicker.change.delay = Constant{milliseconds{2}};
  builder.step(seconds{2}, later).lasts = seconds{4};
  builder.step(seconds{4}, quicker).lasts = seconds{4};
  for (int second = 1; second <= 9; second += 2) tell(builder, seconds{second}, 0, kSend, second, 1);
  auto s = builder.simulation();
  s.run();
  CHECK(calls(ringer(s, 1).seen, 'm') == Calls{{1040, 1}, {3047, 3}, {5009, 5}, {7002, 7}, {9040, 9}});
}

TEST_CASE("seeds share links and routes that none of them draws, and run as if they did not") {
  ScenarioBuilder builder = one_slow_link(nodes({1}));
  builder.scenario().network.topology = topologies::Ring{};
  tell(builder, seconds{1}, 0, kSend, 7, 1);
  const auto first = made(builder.scenario(), 1, nullptr);
  const auto second = made(builder.scenario(), 2, first.get());
  CHECK(second->links == first->links);
  CHECK(second->routes.topology() == first->routes.topology());
  Simulation shared(second), alone(made(builder.scenario(), 2, nullptr));
  shared.run();
  alone.run();
  CHECK(shared.fingerprint() == alone.fingerprint());
  // Over the third node it takes 10 ms.
  CHECK(calls(ringer(shared, 1).seen, 'm') == Calls{{1010, 7}});
}

TEST_CASE("links that the seed draws are each seed's own") {
  NodeSelection one_of_two;
  one_of_two.terms.push_back({NodeSelection::Term::Kind::any, {{NodeId{1}, 2}}, 1, 0});
  one_of_two.text = "1 of 1..2";
  const Scenario scenario = one_slow_link(one_of_two).scenario();
  auto before = made(scenario, 1, nullptr);
  int slow = 0;
  for (std::uint64_t seed = 2; seed < 42; ++seed) {
    const auto next = made(scenario, seed, before.get());
    CHECK(next->links != before->links);
    slow += next->links->link(NodeId{0}, NodeId{1}).delay == Law{Constant{milliseconds{40}}} ? 1 : 0;
    before = next;
  }
  CHECK(slow > 5);
  CHECK(slow < 35);
}

}  // namespace netsplit::test
