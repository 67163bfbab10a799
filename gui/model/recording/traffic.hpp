#pragma once
// Counts how long messages took and what they weighed, up to any event of a recording: what the report says
// of a whole run.

#include <cstdint>
#include <memory>
#include <vector>

#include "gui/model/recording/recording.hpp"
#include "sim/story/delay_histogram.hpp"

namespace netsplit::gui {

struct Carried {
  /// Delays of datagrams that set out and of messages of streams that arrived, as the report counts them.
  DelayHistogram delays;
  /// Bytes of all messages that nodes sent to others.
  std::uint64_t bytes = 0;
};

/// Counts on from where it was asked last; further back, from a mark that it left on its way.
class TrafficCounter {
 public:
  explicit TrafficCounter(std::shared_ptr<const Recording> recording);
  /// Counts all events up to this one.
  const Carried& until(std::uint64_t event);
  const std::shared_ptr<const Recording>& recording() const { return recording_; }

 private:
  static constexpr std::size_t kBetweenMarks = 65'536;
  std::shared_ptr<const Recording> recording_;
  Carried now_;
  /// Entries counted.
  std::size_t place_ = 0;
  /// The counts after each kBetweenMarks entries.
  std::vector<Carried> marks_;
};

}  // namespace netsplit::gui
