#include "sim/engine/scheduler.hpp"

#include <algorithm>

namespace netsplit {

Scheduler::Scheduler(EventId first) : next_sequence_(first.value) {
  INVARIANT(first != kNoEvent, "sequence numbers start at 1");
}

void Scheduler::next_batch(SimTime limit, std::vector<Event>& out) {
  out.clear();
  Event event;
  if (!queue_.pop(limit, event)) return;
  do out.push_back(event);
  while (queue_.pop(now(), event));
}

void Scheduler::revise(const std::function<bool(Event&)>& keeps) {
  const SimTime present = now();
  std::vector<Event> all;
  all.reserve(pending());
  for (Event event; queue_.pop(kForever, event);) all.push_back(event);
  std::ranges::sort(all, {}, &Event::word);
  queue_ = EventQueue();
  queue_.advance_to(present);
  for (Event& event : all)
    if (keeps(event)) queue_.push(event);
}

}  // namespace netsplit
