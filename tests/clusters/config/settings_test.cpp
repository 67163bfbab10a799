// Settings files as parameters.

#include "sim/clusters/config/settings.hpp"

#include <fmt/ranges.h>

#include "sim/clusters/config/changes.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::config {
namespace {

constexpr const char* kResolverOn = "downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider\n";

Settings cluster_with(const std::string& keys, std::string_view product = "") {
  return akka_settings({{"a.conf", "akka.cluster {\n" + keys + "\n}"}},
                       {{}, product.empty() ? std::nullopt : std::optional(read_product(product))}, {});
}
Settings resolver_with(const std::string& keys) { return cluster_with(kResolverOn + keys); }

std::string sets_of(const Settings& settings) {
  return fmt::format("{}", fmt::join(settings.parameters.sets("a"), " "));
}

TEST_CASE("the version decides between auto-down, the resolver and no downing") {
  const std::string auto_down = "auto-down-unreachable-after = 10s";
  CHECK(cluster_with(auto_down).parameters.strategy == "auto-down");
  CHECK(cluster_with(auto_down).parameters.values.at("membership.monitored-by-nr-of-members") == "5");
  CHECK(cluster_with(auto_down, "akka-2.6").parameters.strategy == "none");
  CHECK(cluster_with(auto_down, "akka-2.6").no_effect.size() == 1);
  CHECK(cluster_with(auto_down, "akka.net-1.5.1").parameters.strategy == "auto-down");
  CHECK(cluster_with(auto_down, "akka.net-1.5.2").parameters.strategy == "keep-majority");
  CHECK(cluster_with("split-brain-resolver.active-strategy = keep-oldest").parameters.strategy == "none");
  CHECK_THROWS_AS(cluster_with(kResolverOn, "akka-2.5"), BadInput);
  CHECK(cluster_with("downing-provider-class = my.Own").unsupported);
}

TEST_CASE("only values that differ from the defaults become parameters") {
  CHECK(
      sets_of(resolver_with(
          "failure-detector { threshold = 12.0, heartbeat-interval = 1000 }\n"
          "split-brain-resolver { active-strategy = keep-oldest, keep-oldest.down-if-alone = no, stable-after = 1m }")) ==
      "split-brain.strategy=keep-oldest(down-if-alone=off) phi-accrual.threshold=12 split-brain.stable-after=60s");
}

TEST_CASE("a misplaced or misspelt key has no effect, and gets its right place") {
  for (const char* key :
       {"stable-after", "akka.cluster.split-brain-resolver.stable-after", "split-brain-resolver.stable_after",
        "split-brain-resolver.keep-majority.stable-after", "\"split-brain-resolver.stable-after\""}) {
    INFO(key);
    const Settings settings = resolver_with(fmt::format("{} = 5s", key));
    CHECK(settings.parameters.values.empty());
    REQUIRE(settings.no_effect.size() == 1);
    CHECK(settings.no_effect[0].origin.line == 3);
    CHECK(settings.no_effect[0].remark.en ==
          "the right key is akka.cluster.split-brain-resolver.stable-after");
  }
  CHECK(
      resolver_with(
          "distributed-data.gossip-interval = 1s, role.core.min-nr-of-members = 2, multi-data-center.failure-detector.heartbeat-interval = 1s")
          .no_effect.empty());
}

TEST_CASE("a change that turns the resolver on also overrides the keys that it would wake up") {
  CHECK(changes_text({"keep-majority"}, cluster_with("split-brain-resolver.stable-after = 2s")) ==
        "keep-majority, stable-after = 20s");
}

TEST_CASE("Erlang's keys count only for the kernel, and vm.args wins") {
  const Settings settings = erlang_settings(
      {{"vm.args", "# -kernel net_setuptime 1\n{{name}}\n-kernel net_ticktime ${T}\n+zdbbl 8192"},
       {"sys.config",
        "[{kernel, [{net_ticktime, 5}, % {net_setuptime, 1}\n{net_tickintensity, @N@}]},\n{app, [{dist_auto_connect, never}]}]."}},
      {{}, {}, {{"T", "20"}}});
  CHECK(sets_of(settings) == "beam.net-ticktime=20s beam.zdbbl=8192KiB");
  CHECK(settings.no_effect.size() == 2);
  CHECK(settings.warnings.count() == 1);
}

}  // namespace
}  // namespace netsplit::config
