#pragma once
// The first steps of every recommendation. A comparison then decides by its columns, and the advice for a
// cluster by the yearly outage.

#include <algorithm>
#include <compare>
#include <cstddef>
#include <utility>
#include <vector>

namespace netsplit::batch {

/// What speaks against a row, whatever it costs. Less is better, and an earlier field decides first.
struct Objections {
  /// The user's system lacks the setting.
  bool is_unavailable = false;
  /// How widespread its harm is, and then how grave.
  std::pair<std::size_t, std::size_t> harm{};
  bool breaks_constraint = false;
  /// A fault that the system must survive ends badly.
  bool has_single_point = false;

  friend auto operator<=>(const Objections&, const Objections&) = default;
};

/// Returns the rows with the smallest key, in their order.
template <class Key>
std::vector<std::size_t> least_by(std::vector<std::size_t> rows, Key key) {
  if (rows.empty()) return rows;
  const auto least = key(std::ranges::min(rows, {}, key));
  std::erase_if(rows, [&](std::size_t r) { return key(r) != least; });
  return rows;
}

}  // namespace netsplit::batch
