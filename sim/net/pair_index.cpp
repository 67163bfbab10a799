#include "sim/net/pair_index.hpp"

#include "sim/base/invariant.hpp"

namespace netsplit {

/// Where the pair is, or belongs.
std::size_t PairIndex::bucket(std::uint64_t pair) const {
  if (side_ != 0) {
    const auto from = static_cast<std::uint32_t>(pair >> 32), to = static_cast<std::uint32_t>(pair);
    INVARIANT(from < side_ && to < side_, "a pair names a node that does not exist");
    return from * side_ + to;
  }
  const std::size_t mask = buckets_.size() - 1;
  std::size_t b = mix64(pair) & mask;
  while (buckets_[b] != kEmpty && pairs_[buckets_[b]] != pair) b = (b + 1) & mask;
  return b;
}

std::size_t PairIndex::find_or_add(NodeId from, NodeId to) {
  const std::uint64_t pair = key(from, to);
  if (buckets_.empty()) buckets_.assign(side_ * side_, kEmpty);
  if (side_ == 0 && (pairs_.size() + 1) * 2 > buckets_.size()) {
    INVARIANT(pairs_.size() < kEmpty / 2, "too many links are in use");
    buckets_.assign(buckets_.empty() ? 16 : buckets_.size() * 2, kEmpty);
    for (std::uint32_t i = 0; i < pairs_.size(); ++i) buckets_[bucket(pairs_[i])] = i;
  }
  const std::size_t b = bucket(pair);
  if (buckets_[b] == kEmpty) {
    buckets_[b] = static_cast<std::uint32_t>(pairs_.size());
    pairs_.push_back(pair);
  }
  return buckets_[b];
}

std::size_t PairIndex::find(NodeId from, NodeId to) const {
  if (pairs_.empty()) return 0;
  if (side_ != 0 && (from.value >= side_ || to.value >= side_)) return pairs_.size();
  const std::uint32_t number = buckets_[bucket(key(from, to))];
  return number == kEmpty ? pairs_.size() : number;
}

}  // namespace netsplit
