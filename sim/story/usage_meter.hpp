#pragma once
// Sums up the use of one resource over time: in equal slices of the run, and in the phases of its faults.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <queue>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/story/fault_phases.hpp"

namespace netsplit::numbers {

inline constexpr std::size_t kSlices = 120;

/// The length of a slice, rounded up. At least 1 ns.
Duration slice_of(Duration run);

/// The sums of one slice or phase.
struct Use {
  /// Integrals of the share in use, and of the number of waiting jobs. Unit: nanoseconds.
  double busy = 0, queued = 0;
  /// Only for links. Unit: bytes.
  double offered = 0, carried = 0;
  /// Arrivals include refusals.
  std::int64_t arrivals = 0, refusals = 0;
  std::int32_t longest_queue = 0;
  /// The capacity while it was in use. 0: it was idle. -1: the capacity changed.
  std::int32_t capacity = 0;

  void add(const Use& other);
};

/// A value. Call advance() before each change.
class UsageMeter {
 public:
  explicit UsageMeter(Duration slice) : slice_(slice), slice_end_(slice), slices_(kSlices) {}

  /// Counts the time until `now`. O(1) for each slice and span that has passed, O(log n) for each booking.
  void advance(SimTime now, const FaultPhases& phases);
  void arrive(bool is_refused = false, std::int64_t bytes = 0);
  void add_holders(std::int32_t change) { holders_ += change; }
  void add_waiting(std::int32_t change) { waiting_ += change; }
  struct Turn {
    Duration waits{0}, lasts{0};
    std::int64_t bytes = 0;
  };
  /// Adds a job whose times are known ahead.
  void book(const Turn& turn);
  /// All jobs wait until resume(), which delays their bookings by the length of the pause.
  void pause() { paused_since_ = now_; }
  /// Does nothing without a pause.
  void resume();
  /// Ends all waits and holds.
  void clear();
  /// Values below 1 count as 1.
  void set_capacity(std::int64_t capacity);

  std::int32_t waiting() const { return waiting_; }
  const std::vector<Use>& slices() const { return slices_; }
  /// By position in FaultPhases::phases(), as far as they have been reached.
  const std::vector<Use>& phases() const { return phases_; }

 private:
  struct Due {
    SimTime at{};
    bool begins = false;
    double bytes_per_ns = 0;
    /// Puts the earliest one on top.
    bool operator<(const Due& other) const { return at > other.at; }
  };
  void count_until(SimTime until);
  void apply(const Due& due);

  Duration slice_;
  SimTime now_{}, slice_end_;
  std::size_t current_slice_ = 0, span_ = 0, phase_ = 0;
  std::int32_t holders_ = 0, waiting_ = 0, capacity_ = 1;
  double bytes_per_ns_ = 0;
  std::priority_queue<Due> due_;
  std::optional<SimTime> paused_since_;
  std::vector<Use> slices_, phases_;
};

}  // namespace netsplit::numbers
