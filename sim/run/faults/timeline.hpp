#pragma once
// The steps that the timeline still has to do: a heap of due steps, ordered by time and then by when they
// were planned. Ends come before begins. Steps precede every other event of their instant.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/time.hpp"

namespace netsplit {

/// The mark that has set a step off.
struct StepTrigger {
  NodeId node = kNobody;
  /// The nodes that its fields name, by field.
  std::map<std::string, NodeSet> subjects{};
};

struct DueStep {
  SimTime at{};
  /// Order of planning; equal times leave in it.
  std::uint64_t order = 0;
  FaultId fault;
  /// 0 for the first time of a step with `every`.
  std::uint32_t occurrence = 0;
  /// The end of a step with `for`.
  bool undo = false;
  /// The event that made it due: that of the mark or the step that it comes after.
  EventId cause = kNoEvent;
  /// The node in line, in a rollout.
  std::uint32_t position = 0;
  StepTrigger trigger{};
};

class Timeline {
 public:
  SimTime next_time() const { return due_.empty() ? kForever : due_.front().at; }
  bool empty() const { return due_.empty(); }

  void plan(DueStep step) {
    step.order = next_order_++;
    push(std::move(step));
  }
  /// Plans a step as if before the first event. Such steps keep the order of the file.
  void plan_from_start(FaultId fault, SimTime at) { push({.at = at, .order = fault.value, .fault = fault}); }
  /// Removes what the steps from this position on still have to do. O(n).
  void forget_from(std::size_t first) {
    std::erase_if(due_, [first](const DueStep& step) { return step.fault.index() >= first; });
    std::make_heap(due_.begin(), due_.end(), comes_after);
  }
  /// Requires !empty().
  DueStep take() {
    std::pop_heap(due_.begin(), due_.end(), comes_after);
    DueStep step = std::move(due_.back());
    due_.pop_back();
    return step;
  }

 private:
  void push(DueStep step) {
    due_.push_back(std::move(step));
    std::push_heap(due_.begin(), due_.end(), comes_after);
  }
  /// Puts the ends of an instant before its beginnings: a fault lasts from its begin, up to and without its
  /// end.
  static bool comes_after(const DueStep& a, const DueStep& b) {
    return std::tuple(a.at, !a.undo, a.order) > std::tuple(b.at, !b.undo, b.order);
  }

  std::vector<DueStep> due_;
  /// Above the number of any step.
  std::uint64_t next_order_ = std::uint64_t{1} << 32U;
};

}  // namespace netsplit
