#pragma once
// The ids of a study's rows, faults and trials, and a vector that only such an id can index.

#include <cstddef>
#include <vector>

#include "sim/base/ids.hpp"

namespace netsplit::advice {

/// A position in Advice::rows: one candidate, with the results of its runs.
using RowIndex = Id<struct RowIndexTag, std::size_t>;
/// A position in Study::faults. FaultId is something else: a step of one scenario.
using FaultIndex = Id<struct FaultIndexTag, std::size_t>;
/// A position in Study::trials. The trial's scenario has the same position in the plan.
using TrialIndex = Id<struct TrialIndexTag, std::size_t>;

/// In a review: the row with the user's settings. Other studies have present_row().
inline constexpr RowIndex kOwnRow{0};

/// Has one item for each id. A plain number or an id of another type cannot index it.
template <class Index, class Item>
class IdVector : public std::vector<Item> {
 public:
  using std::vector<Item>::vector;

  Item& operator[](Index id) { return std::vector<Item>::operator[](id.index()); }
  const Item& operator[](Index id) const { return std::vector<Item>::operator[](id.index()); }

  /// The id that the next added item gets.
  Index next_id() const { return Index{this->size()}; }
  /// The ids of all items, ascending. O(n).
  std::vector<Index> ids() const {
    std::vector<Index> all;
    all.reserve(this->size());
    while (all.size() < this->size()) all.emplace_back(all.size());
    return all;
  }
};

}  // namespace netsplit::advice
