// The readers of settings take their defaults from the registry.

#include "sim/clusters/config/defaults.hpp"

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "tests/support/catch.hpp"

namespace config_defaults_test {
namespace {

using namespace netsplit::config;

std::string text_of(std::string_view parameter) { return std::string(default_of(parameter)); }

// The values are those of Patroni's config.py, repmgr's configdata.c and Pekko's reference.conf.
TEST_CASE("a default has the form that the readers write") {
  CHECK(text_of("patroni.primary-start-timeout") == "300s");
  CHECK(text_of("patroni.maximum-lag-on-failover") == "1048576B");
  CHECK(text_of("patroni.failsafe-mode") == "false");
  CHECK(text_of("repmgr.failover") == "manual");
  CHECK(text_of("phi-accrual.threshold") == "8");
  CHECK(text_of("split-brain.strategy.lease-majority.release-after") == "40s");
  CHECK(text_of("split-brain.strategy.static-quorum.quorum-size").empty());
  CHECK(text_of("patroni.no-such-parameter").empty());
  CHECK(find_akka_key("split-brain-resolver.keep-oldest.down-if-alone")->by_default() == "on");
  CHECK(find_akka_key("down-removal-margin")->by_default() == "off");
  CHECK(find_akka_key(kAutoDownKey)->by_default() == "off");
}

TEST_CASE("each key of a database names a parameter, and declares only a default that differs") {
  for (const DatabaseKey& key : database_keys()) {
    INFO(std::string(key.key));
    CHECK_FALSE(text_of(key.parameter).empty());
    CHECK(std::string(key.real_default) != text_of(key.parameter));
  }
}

TEST_CASE("each key of Pekko has a default, except names and the size of a quorum") {
  for (const AkkaKey& key : akka_keys()) {
    INFO(std::string(key.key));
    const bool is_name = key.kind == ValueKind::word && key.key != kStrategyKey;
    CHECK(key.by_default().empty() ==
          (is_name || key.key == "split-brain-resolver.static-quorum.quorum-size"));
  }
  for (const AkkaKey& key : kBootstrapKeys) CHECK_FALSE(key.by_default().empty());
}

}  // namespace
}  // namespace config_defaults_test
