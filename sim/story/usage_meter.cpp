#include "sim/story/usage_meter.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/check/judge.hpp"

namespace netsplit::numbers {

Duration slice_of(Duration run) { return (run - Duration{1}) / std::int64_t{kSlices} + Duration{1}; }

void Use::add(const Use& other) {
  busy += other.busy;
  queued += other.queued;
  offered += other.offered;
  carried += other.carried;
  arrivals += other.arrivals;
  refusals += other.refusals;
  longest_queue = std::max(longest_queue, other.longest_queue);
  if (other.capacity != 0 && other.capacity != capacity) capacity = capacity == 0 ? other.capacity : -1;
}

void UsageMeter::advance(SimTime now, const FaultPhases& phases) {
  for (;;) {
    for (; !paused_since_ && !due_.empty() && due_.top().at <= now_; due_.pop()) apply(due_.top());
    if (slice_end_ <= now_) slice_end_ = ++current_slice_ + 1 == kSlices ? kForever : slice_end_ + slice_;
    if (phases.end_of(span_) <= now_) ++span_;
    phase_ = phases.spans()[span_].phase;
    if (phase_ >= phases_.size()) phases_.resize(phase_ + 1);
    if (now_ >= now) return;
    const SimTime bound = std::min(slice_end_, phases.end_of(span_));
    count_until(std::min(bound, due_.empty() || paused_since_ ? now : std::min(now, due_.top().at)));
  }
}

void UsageMeter::count_until(SimTime until) {
  const auto time = static_cast<double>((until - now_).count());
  now_ = until;
  if (holders_ == 0 && waiting_ == 0) return;
  const std::int32_t holders = paused_since_ ? 0 : holders_, waiting = waiting_ + holders_ - holders;
  // Jobs keep their places when the capacity shrinks.
  const Use use{.busy = holders >= capacity_ ? time : time * holders / capacity_,
                .queued = time * waiting,
                .carried = holders > 0 ? time * bytes_per_ns_ : 0,
                .longest_queue = waiting,
                .capacity = capacity_};
  slices_[current_slice_].add(use);
  phases_[phase_].add(use);
}

void UsageMeter::apply(const Due& due) {
  holders_ += due.begins ? 1 : -1;
  if (!due.begins) return;
  --waiting_;
  if (due.bytes_per_ns > 0) bytes_per_ns_ = due.bytes_per_ns;
}

void UsageMeter::arrive(bool is_refused, std::int64_t bytes) {
  for (Use* use : {&slices_[current_slice_], &phases_[phase_]}) {
    ++use->arrivals;
    use->refusals += is_refused ? 1 : 0;
    use->offered += static_cast<double>(bytes);
  }
}

void UsageMeter::book(const Turn& turn) {
  const auto lasts = static_cast<double>(turn.lasts.count());
  const Due start{netsplit::detail::later(now_, turn.waits), true,
                  lasts > 0 ? static_cast<double>(turn.bytes) / lasts : 0};
  ++waiting_;
  if (start.at == now_) apply(start);
  else due_.push(start);
  due_.push({netsplit::detail::later(start.at, turn.lasts)});
}

void UsageMeter::resume() {
  const Duration paused = now_ - std::exchange(paused_since_, std::nullopt).value_or(now_);
  if (paused == Duration{0}) return;
  for (auto before = std::exchange(due_, {}); !before.empty(); before.pop()) {
    Due due = before.top();
    due.at = netsplit::detail::later(due.at, paused);
    due_.push(due);
  }
}

void UsageMeter::clear() {
  holders_ = waiting_ = 0;
  paused_since_.reset();
  due_ = {};
}

void UsageMeter::set_capacity(std::int64_t capacity) {
  capacity_ = static_cast<std::int32_t>(
      std::clamp<std::int64_t>(capacity, 1, std::numeric_limits<std::int32_t>::max()));
}

}  // namespace netsplit::numbers
