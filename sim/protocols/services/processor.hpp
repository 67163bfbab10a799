#pragma once
// The processor of a node, which an application and its database share if they run on the same node.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/time.hpp"

namespace netsplit {

/// Does one piece of work at a time, in order of arrival. `now` is Context::running_time(). A value.
class WorkQueue {
 public:
  /// Queues work, and returns the time until it is done.
  Duration add(LocalTime now, Duration work) {
    free_at_ = std::max(free_at_.value_or(now), now) + work;
    added_ += work;
    return *free_at_ - now;
  }
  /// The time that it has worked until now.
  Duration worked(LocalTime now) const {
    return added_ - std::max(free_at_.value_or(now) - now, Duration{0});
  }

 private:
  std::optional<LocalTime> free_at_;
  Duration added_{0};
};

/// Measures how busy a WorkQueue was in the last period.
class LoadMeter {
 public:
  static constexpr Duration kPeriod = std::chrono::seconds{1};

  /// Call it once in each period.
  void sample(const WorkQueue& queue, LocalTime now) {
    const Duration worked = queue.worked(now);
    percent_ = std::clamp<std::int64_t>(((worked - worked_) * 100 + kPeriod / 2) / kPeriod, 0, 100);
    worked_ = worked;
  }
  std::uint64_t percent() const { return static_cast<std::uint64_t>(percent_); }
  /// In parts per 10^12, rounded to whole percents.
  std::int64_t share() const { return percent_ * 10'000'000'000; }

 private:
  Duration worked_{0};
  std::int64_t percent_ = 0;
};

/// Service: protocols above queue their work at the provider's processor.
struct SharedProcessor {
  static constexpr std::string_view name = "processor";

  virtual ~SharedProcessor() = default;
  virtual WorkQueue& processor() = 0;
};

}  // namespace netsplit
