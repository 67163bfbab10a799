#include "sim/protocols/partitioner/placement.hpp"

#include <algorithm>
#include <numeric>
#include <variant>

#include "sim/base/random.hpp"
#include "sim/protocols/partitioner/jump_hash.hpp"

namespace netsplit::partitioner {

std::uint64_t hash_of(const Label& key) { return combine(key.first_word(), key.second_word()); }

Placement::Placement(const Method& method, const std::vector<NodeId>& nodes) : method_(method) {
  if (const auto* const table = std::get_if<Table>(&method)) {
    // Its slots depend on how it grew.
    slots_ = Slots(table->slots);
    for (const NodeId node : nodes) add(node);
    return;
  }
  nodes_ = nodes;
  if (const auto* const ring = std::get_if<HashRing>(&method)) {
    ring_ = Ring(ring->points, ring->draw);
    ring_.add(nodes);
  }
  cut_alphabet();
}

bool Placement::has(NodeId node) const { return std::ranges::contains(nodes_, node); }

std::string Placement::letters_of(std::size_t place) const {
  if (!std::holds_alternative<Range>(method_)) return {};
  const auto [first, end] = std::equal_range(letters_.begin(), letters_.end(), place);
  if (first == end) return {};
  const auto letter = [&](auto at) { return static_cast<char>('a' + (at - letters_.begin())); };
  std::string letters(1, letter(first));
  if (end - first > 1) letters += {'-', letter(end - 1)};
  return letters;
}

void Placement::add(NodeId node) {
  if (std::holds_alternative<HashRing>(method_)) ring_.add({node});
  if (std::holds_alternative<Table>(method_)) slots_.add(node, nodes_);
  nodes_.push_back(node);
  cut_alphabet();
}

void Placement::remove(NodeId node) {
  if (!has(node)) return;
  std::erase(nodes_, node);
  if (std::holds_alternative<HashRing>(method_)) ring_.remove(node);
  if (std::holds_alternative<Table>(method_)) slots_.remove(node, nodes_);
  cut_alphabet();
}

/// Each letter goes to the node in whose part its middle lies.
void Placement::cut_alphabet() {
  const auto* const range = std::get_if<Range>(&method_);
  if (range == nullptr || nodes_.empty()) return;
  const bool by_letters = range->cuts == Range::Cuts::letters;
  const auto weight = [&](std::size_t letter) {
    return by_letters ? std::uint64_t{1} : std::uint64_t{kWordsByLetter[letter]};
  };
  std::uint64_t all = 0, before = 0;
  for (std::size_t letter = 0; letter < kLetters; ++letter) all += weight(letter);
  for (std::size_t letter = 0; letter < kLetters; ++letter) {
    letters_[letter] = static_cast<std::uint32_t>((2 * before + weight(letter)) * nodes_.size() / (2 * all));
    before += weight(letter);
  }
}

NodeId Placement::node_of(const Label& key) const {
  if (nodes_.empty()) return kNobody;
  return std::visit([&](const auto& method) { return find(method, key); }, method_);
}

NodeId Placement::find(const Range&, const Label& key) const {
  return nodes_[letters_[letter_of(key.text())]];
}

NodeId Placement::find(const Modulo&, const Label& key) const { return nodes_[hash_of(key) % nodes_.size()]; }

NodeId Placement::find(const HashRing&, const Label& key) const { return ring_.node_at(hash_of(key)); }

NodeId Placement::find(const Rendezvous&, const Label& key) const {
  const std::uint64_t hash = hash_of(key);
  return *std::max_element(nodes_.begin(), nodes_.end(), [hash](NodeId a, NodeId b) {
    return combine(hash, a.value) < combine(hash, b.value);  // Two nodes never draw the same.
  });
}

NodeId Placement::find(const Jump&, const Label& key) const {
  return nodes_[jump_hash(hash_of(key), static_cast<std::uint32_t>(nodes_.size()))];
}

NodeId Placement::find(const Table&, const Label& key) const {
  return slots_.owner(hash_of(key) % slots_.count());
}

std::size_t Placement::wire_bytes() const {
  // A ring and an alphabet are drawn anew by whoever knows the nodes; a table is not.
  return sizeof(std::uint64_t) + (nodes_.size() + slots_.count()) * sizeof(NodeId);
}

}  // namespace netsplit::partitioner
