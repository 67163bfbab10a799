#include "sim/protocols/journal/replay_filter.hpp"

#include <algorithm>
#include <deque>

namespace netsplit::journaling {

std::vector<bool> standing_events(std::span<const Stamp> events) {
  std::vector<bool> stands(events.size(), true);
  /// Positions of those that it holds back for a while: a newer writer may turn up.
  std::deque<std::size_t> ahead;
  std::deque<Writer> old_writers;
  Stamp last;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const Stamp& event = events[i];
    if (ahead.size() == kFilterWindow) ahead.pop_front();
    const bool is_old = std::ranges::contains(old_writers, event.writer);
    if (is_old || (event.writer == last.writer && event.sequence < last.sequence)) {
      stands[i] = false;
      continue;
    }
    if (event.writer != last.writer) {
      if (last.writer.node != kNobody) old_writers.push_back(last.writer);
      if (old_writers.size() > kMostOldWriters) old_writers.pop_front();
      std::erase_if(ahead, [&](std::size_t earlier) {
        const bool is_overtaken = events[earlier].sequence >= event.sequence;
        if (is_overtaken) stands[earlier] = false;
        return is_overtaken;
      });
    }
    last = event;
    ahead.push_back(i);
  }
  return stands;
}

}  // namespace netsplit::journaling
