// A run that begins as the copy of another one equals the run from the start.

#include "sim/run/shared_start.hpp"

#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"
#include "tests/run/probe_run.hpp"
#include "tests/support/catch.hpp"

namespace shared_start_test {

using namespace netsplit;
using namespace netsplit::test;

/// The shared steps: traffic, and a pause from 1 s to 3 s.
ScenarioBuilder calm(std::uint64_t seed, Duration length) {
  ScenarioBuilder builder(length, seed);
  builder.group("p", 4, {describe<Ringer>(), describe<Middle>(), describe<Top>()});
  builder.delay(LogNormal::from_p99(milliseconds{50}, milliseconds{900})).loss(0.1);
  for (std::uint32_t n = 0; n < 4; ++n) {
    tell(builder, milliseconds{100}, n, kArmEvery, 370);
    Step& traffic = tell(builder, milliseconds{250}, n, kSendMany, 3, (n + 1) % 4);
    traffic.every = milliseconds{250};
    traffic.times = 20;
  }
  builder.step(seconds{1}, verbs::Pause{nodes({1})}, "gc").lasts = seconds{2};
  return builder;
}
constexpr std::size_t kShared = 9;

/// The times are multiples of 250 ms, so the steps meet the repeats and the end of the shared ones.
std::shared_ptr<const Blueprint> with_drawn_faults(ScenarioBuilder builder, Stream& draws) {
  const auto time = [&](std::uint64_t most) {
    return milliseconds{250} * static_cast<std::int64_t>(1 + draws.below(most));
  };
  builder.scenario().length = seconds{4} + time(16);
  for (std::uint64_t faults = 1 + draws.below(3); faults > 0; --faults) {
    const auto node = static_cast<std::uint32_t>(draws.below(4));
    const Verb verbs[] = {verbs::Split{sides({0, 1}, {2, 3})}, verbs::Crash{nodes({node})},
                          verbs::Pause{nodes({node})}};
    const Verb& verb = verbs[draws.below(3)];
    const Duration at = time(14), lasts = time(8);
    builder.step(at, verb, "fault" + std::to_string(faults)).lasts = lasts;
  }
  return builder.blueprint();
}

TEST_CASE("a copy that continues as another run has that run's fingerprint and receipts") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    INFO("seed " << seed);
    Stream draws(seed);
    const ScenarioBuilder start = calm(seed, seconds{9});
    auto first = with_drawn_faults(start, draws);
    const auto second = with_drawn_faults(start, draws);
    REQUIRE(can_share_start(*first, *second, kShared));
    const SimTime end = std::min(end_of_shared_start(*first, kShared), end_of_shared_start(*second, kShared));
    Simulation copy(std::move(first));
    copy.run(~std::uint64_t{0}, end - Duration{1});
    REQUIRE(copy.counters().events > 0);
    copy.continue_as(second, kShared);
    copy.run();
    Simulation whole(second);
    whole.run();
    CHECK(copy.fingerprint() == whole.fingerprint());
    CHECK(copy.now() == whole.now());
    REQUIRE(copy.receipts().size() == whole.receipts().size());
    for (std::size_t f = 0; f < whole.receipts().size(); ++f) {
      CHECK(copy.receipts()[f].begun == whole.receipts()[f].begun);
      CHECK(copy.receipts()[f].first_begin == whole.receipts()[f].first_begin);
      CHECK(copy.receipts()[f].parked == whole.receipts()[f].parked);
    }
  }
}

TEST_CASE("a shared start ends at the first step of its own") {
  ScenarioBuilder builder = calm(1, seconds{9});
  CHECK(end_of_shared_start(*builder.blueprint(), kShared) == SimTime{seconds{9}});
  builder.step(seconds{5}, verbs::Crash{nodes({0})}, "late");
  builder.step(seconds{4}, verbs::Crash{nodes({2})}, "early");
  const auto blueprint = builder.blueprint();
  CHECK(end_of_shared_start(*blueprint, kShared) == SimTime{seconds{4}});

  Simulation simulation(blueprint);
  simulation.run(~std::uint64_t{0}, SimTime{seconds{4}});
  CHECK_THROWS_AS(simulation.continue_as(blueprint, kShared), CheckFailed);

  Step& follower = builder.step(seconds{8}, verbs::Crash{nodes({3})}, "follower");
  follower.moment = {.kind = Moment::Kind::after_fault, .fault = FaultId{kShared}};
  CHECK(end_of_shared_start(*builder.blueprint(), kShared) == SimTime{seconds{4}});
  follower.moment.fault = FaultId{kShared - 1};
  CHECK(end_of_shared_start(*builder.blueprint(), kShared) == kStart);
}

TEST_CASE("runs whose first steps have other names share no start") {
  ScenarioBuilder renamed = calm(1, seconds{9});
  renamed.scenario().timeline.back().name = "stall";
  CHECK_FALSE(can_share_start(*calm(1, seconds{9}).blueprint(), *renamed.blueprint(), kShared));
  CHECK(can_share_start(*calm(1, seconds{9}).blueprint(), *renamed.blueprint(), kShared - 1));
}

}  // namespace shared_start_test
