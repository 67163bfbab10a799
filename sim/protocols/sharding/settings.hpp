#pragma once
// The parameters of sharding.

#include <chrono>
#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/base/lane.hpp"
#include "sim/base/node_set.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/sharding/allocation.hpp"

namespace netsplit::sharding {

struct AllAtOnce {
  static constexpr std::string_view name = "all";
  static constexpr Text help{"at once", "de golpe"};
};
struct ConstantRate {
  static constexpr std::string_view name = "constant";
  static constexpr Text help{"a few at a time", "unas pocas cada vez"};
  Duration frequency = std::chrono::milliseconds{100};
  std::uint32_t number_of_entities = 5;
  static void fields(Fields<ConstantRate>& f);
};

/// Where the names of remembered entities are if there is a journal below, and the table with them or not.
enum class RememberStore : std::uint8_t { ddata, eventsourced };
inline constexpr std::string_view kRememberStores[] = {"ddata", "eventsourced"};

inline constexpr Duration kUsualIdleTimeout = std::chrono::seconds{120};

/// Named as under pekko.cluster.sharding, whose reference.conf has the same defaults.
struct Settings {
  std::uint32_t number_of_shards = 1000;
  ShardRule shard_of = ShardRule::hash;
  Rebalancing rebalancing;
  Duration rebalance_interval = std::chrono::seconds{10};
  NodeSet role;
  std::uint32_t min_nr_of_members = 0;
  Duration retry_interval = std::chrono::seconds{2};
  std::uint32_t buffer_size = 100'000;
  Duration handoff_timeout = std::chrono::seconds{60};
  Duration shard_start_timeout = std::chrono::seconds{10};
  bool remember_entities = false;
  RememberStore remember_entities_store = RememberStore::ddata;
  std::variant<AllAtOnce, ConstantRate> entity_recovery_strategy;
  Duration entity_restart_backoff = std::chrono::seconds{10};
  Duration idle_timeout = kUsualIdleTimeout;
  std::uint32_t active_entity_limit = 0;
  Duration removal_margin{0};
  Duration waiting_for_state_timeout = std::chrono::seconds{2};
  Duration updating_state_timeout = std::chrono::seconds{5};
  std::uint32_t read_majority_plus = 5;
  std::uint32_t write_majority_plus = 3;
  std::uint32_t majority_min_cap = 5;
  bool prefer_oldest = true;
  std::uint32_t max_delta_elements = 5;
  bool durable = true;
  static constexpr Lane kDefaultLane{"sharding"};
  Lane lane = kDefaultLane;
  Lane entity_lane;
  /// No setting of Pekko. Hand-offs took 0.1 to 0.4 s on Pekko 1.1.2: docs/trust/validation.md.
  Duration stopping = std::chrono::milliseconds{250};
  static void fields(Fields<Settings>& f);
};

}  // namespace netsplit::sharding
