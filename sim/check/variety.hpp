#pragma once
// How many different values a field has among some nodes: replicas have converged when their digests are one.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "sim/base/value.hpp"
#include "sim/check/world.hpp"

namespace netsplit {

/// Kept up to date node by node. A value: a copy goes on by itself.
class Variety {
 public:
  /// Notes what the node at that position shows; nothing while it is down. Whether the count changed. O(log
  /// count()).
  bool set(std::size_t position, std::optional<std::uint64_t> shown);
  /// Different values that are shown.
  std::size_t count() const { return nodes_with_.size(); }
  /// The sum of the numbers that are shown.
  std::int64_t sum() const { return static_cast<std::int64_t>(sum_); }

 private:
  std::vector<std::optional<std::uint64_t>> shown_;
  std::map<std::uint64_t, std::uint32_t> nodes_with_;
  std::uint64_t sum_ = 0;
};

/// What a node shows, for a Variety: a number or flag itself, a word or a set of nodes as a hash of 64 bits.
std::optional<std::uint64_t> shown_value(const World& world, NodeId node, FieldRef field, ValueType type);

}  // namespace netsplit
