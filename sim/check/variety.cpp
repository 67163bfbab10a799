#include "sim/check/variety.hpp"

namespace netsplit {
namespace {

/// FNV-1a, a step for each number.
constexpr std::uint64_t kOffset = 14695981039346656037ULL, kPrime = 1099511628211ULL;

}  // namespace

bool Variety::set(std::size_t position, std::optional<std::uint64_t> shown) {
  if (position >= shown_.size()) shown_.resize(position + 1);
  std::optional<std::uint64_t>& before = shown_[position];
  if (before == shown) return false;
  const std::size_t count = nodes_with_.size();
  if (before) {
    const auto old = nodes_with_.find(*before);
    if (--old->second == 0) nodes_with_.erase(old);
  }
  if (shown) ++nodes_with_[*shown];
  sum_ += shown.value_or(0) - before.value_or(0);
  before = shown;
  return nodes_with_.size() != count;
}

std::optional<std::uint64_t> shown_value(const World& world, NodeId node, FieldRef field, ValueType type) {
  if (!world.is_up(node)) return {};
  if (field.layer == kNoLayer) return 1;
  if (type == ValueType::flag || type == ValueType::number)
    return static_cast<std::uint64_t>(world.number(node, field));
  const Value value = world.read(node, field);
  std::uint64_t hash = kOffset;
  for (const char c : value.word) hash = (hash ^ static_cast<unsigned char>(c)) * kPrime;
  for (const NodeId member : value.nodes) hash = (hash ^ member.value) * kPrime;
  return hash;
}

}  // namespace netsplit
