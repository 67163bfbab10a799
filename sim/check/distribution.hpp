#pragma once
// Many whole numbers and their exact statistics: percentiles by nearest rank, over all of them.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/check/claim.hpp"

namespace netsplit {

/// Copies share what was added long ago. Values are put in order when they are asked about, not when they
/// come: adding costs O(1) amortised, a statistic O(log n) beside ordering what came since the last one.
class Distribution {
 public:
  /// kNoAnswer counts as a failure, which only statistic_of_all() sees.
  void add(std::int64_t value) {
    if (value == kNoAnswer.count()) [[unlikely]]
      return add_failures(1);
    ++count_;
    if (value == 0) {
      ++zeros_;
      return;
    }
    if (value < 0) ++negatives_;
    fresh_.push_back(value);
    billions_ += value / kBillion;
    rest_ += value % kBillion;
    if (fresh_.size() >= kMostFresh && fresh_.size() >= (count_ - zeros_) / 8) settle();
  }
  /// A negative count takes failures back.
  void add_failures(std::int64_t count) { failures_ += count; }
  std::size_t count() const { return count_; }
  /// The value of rank `rank`, the smallest being 1. Requires 1 <= rank <= count().
  std::int64_t at_rank(std::size_t rank) const;
  /// Nearest rank: the smallest value that at least `percent` of all do not exceed. The mean is rounded
  /// to the nearest. Nothing when there are no values.
  std::optional<std::int64_t> statistic(Statistic statistic) const;
  /// The same, but each failure ranks above all values, as kNoAnswer. The mean leaves failures out.
  std::optional<std::int64_t> statistic_of_all(Statistic statistic) const;
  /// The mean with its fraction. Requires count() > 0.
  double exact_mean() const;

 private:
  static constexpr std::int64_t kBillion = 1'000'000'000;
  static constexpr std::size_t kMostFresh = 65'536;

  void settle() const;
  std::optional<std::int64_t> statistic_among(std::size_t all, Statistic statistic) const;
  std::int64_t mean() const;

  // One simulation is one thread: looking may put things in order.
  /// Both ascending. The recent ones are merged once there are many.
  mutable std::shared_ptr<const std::vector<std::int64_t>> settled_;
  mutable std::vector<std::int64_t> recent_;
  /// As they came.
  mutable std::vector<std::int64_t> fresh_;
  std::size_t count_ = 0;
  std::int64_t failures_ = 0;
  /// Most waits are 0, so zeros are counted and not stored.
  std::size_t zeros_ = 0, negatives_ = 0;
  // The sum, in two parts so that it does not overflow: whole billions and what is left over.
  std::int64_t billions_ = 0, rest_ = 0;
};

}  // namespace netsplit
