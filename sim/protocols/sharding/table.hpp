#pragma once
// Which region has which shards: all that a coordinator knows, and what its successor must know too. Source:
// apache/pekko, cluster-sharding, ShardCoordinator.scala, State.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/random.hpp"
#include "sim/protocols/membership/member.hpp"
#include "sim/protocols/sharding/shard_of.hpp"

namespace netsplit::sharding {

/// A region is the part of sharding on one member; one life of a node has one.
struct Table {
  static constexpr std::string_view name = "shard-table";
  static constexpr std::string_view spanish = "una tabla de fragmentos|tablas de fragmentos";
  struct Row {
    UniqueAddress region;
    /// In the order in which they were allocated.
    std::vector<Shard> shards;
  };
  /// By region, ascending.
  std::vector<Row> regions;
  /// Of those that have no shards and only pass messages on.
  AddressSet proxies;
  /// Ascending. Shards that had a region and are to get another without anybody asking for them.
  std::vector<Shard> unallocated;

  bool empty() const { return regions.empty() && proxies.empty(); }
  Row* find(const UniqueAddress& region) {
    const auto row = place(region);
    return row != regions.end() && row->region == region ? &*row : nullptr;
  }
  bool has(Shard shard) const {
    return std::any_of(regions.begin(), regions.end(),
                       [&](const Row& row) { return std::ranges::contains(row.shards, shard); });
  }
  /// Requires that it has none.
  void add(const UniqueAddress& region) { regions.insert(place(region), {region, {}}); }
  void erase(const UniqueAddress& region) {
    std::erase_if(regions, [&](const Row& row) { return row.region == region; });
  }

  /// A shard and a region are told by their names, which are texts: an actor's path takes some 60 characters.
  std::size_t wire_bytes() const {
    constexpr std::size_t kPath = 60, kName = 4;
    std::size_t bytes = proxies.size() * kPath + unallocated.size() * kName;
    for (const Row& row : regions) bytes += kPath + row.shards.size() * (kPath + kName);
    return bytes;
  }
  /// The same for equal tables.
  std::uint64_t digest() const {
    std::uint64_t digest = proxies.size();
    const auto take = [&](std::int64_t n) { digest = combine(digest, static_cast<std::uint64_t>(n)); };
    for (const Row& row : regions) {
      take(row.region.uid);
      for (const Shard shard : row.shards) take(shard);
    }
    for (const UniqueAddress& proxy : proxies) take(proxy.uid);
    for (const Shard shard : unallocated) take(shard);
    return digest;
  }

 private:
  std::vector<Row>::iterator place(const UniqueAddress& region) {
    return std::lower_bound(regions.begin(), regions.end(), region,
                            [](const Row& row, const UniqueAddress& r) { return row.region < r; });
  }
};

}  // namespace netsplit::sharding
