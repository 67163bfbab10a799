#pragma once
// Follows equal marks as they spread over many nodes, as a rumour does. Two marks are equal if their
// sentences differ only in the node that makes them. A spread counts each node once. If a node repeats the
// mark of a wide spread, that belongs to a further spread.

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/base/value.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

struct MarkSpread {
  /// A layer on at most this many nodes has no spreads. A story keeps at least this many marks of a spread.
  static constexpr std::uint32_t kFewNodes = 100;
  /// Up to this number of nodes, a report lists the marks of a spread with their nodes.
  static constexpr std::uint32_t kMostListed = 20;
  static constexpr std::array<std::uint32_t, 4> kPercents{10, 50, 90, 99};

  /// The nodes that have the mark's layer, and those of them that have made the mark.
  std::uint32_t possible = 0, nodes = 0;
  /// When each of kPercents of the possible nodes had made it. Shares that were not reached have no entry.
  std::vector<SimTime> reached{};
  SimTime last{};
  /// The positions in Story::marks() of the marks that the story has kept. They are the earliest ones.
  std::vector<std::uint32_t> kept{};

  bool is_wide() const { return nodes > kMostListed; }
};

class MarkSpreads {
 public:
  /// The blueprint must outlive the object.
  explicit MarkSpreads(const Blueprint& blueprint);

  /// Counts a mark, and returns its spread. Null if the mark belongs to none. The next call invalidates it.
  MarkSpread* add(const Record& mark);
  std::vector<const MarkSpread*> wide() const;

 private:
  /// One spread of one sentence.
  struct Variant {
    std::vector<Value> values;
    /// By node.
    std::vector<bool> is_counted;
    MarkSpread spread;
  };
  struct Kind {
    /// The positions of the fields that the sentence shows.
    std::vector<std::size_t> shown;
    std::vector<Variant> variants{};
    bool is_full = false;
  };
  /// The layers of all groups that have one name and one protocol.
  struct Namesakes {
    std::uint32_t nodes = 0;
    /// By the mark's position in the protocol.
    std::vector<Kind> kinds;
  };

  const Blueprint& blueprint_;
  std::vector<Namesakes> namesakes_;
  /// By LayerId. Empty in a run with few nodes.
  std::vector<std::size_t> namesakes_of_;
  /// The shown fields of the last mark. A member, so that a mark allocates nothing.
  std::vector<Value> values_;
};

}  // namespace netsplit
