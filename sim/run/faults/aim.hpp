#pragma once
// Chooses the nodes of steps that depend on the run: on the states of nodes, on a mark, or on a new draw.

#include "sim/run/faults/timeline.hpp"
#include "sim/run/run_state.hpp"

namespace netsplit {

/// A mark that a handler has just made.
struct MadeMark {
  NodeId node;
  LayerId layer;
  std::uint8_t index = 0;
  /// Null for a mark without fields.
  const void* body = nullptr;
};

StepTrigger trigger_of(const RunState& run, const MadeMark& mark);

/// Chooses the nodes of one occurrence of a step. RunState::resolved() returns them from then on.
void aim(RunState& run, const DueStep& due);

}  // namespace netsplit
