// Work that a node has begun makes no progress while the node is paused. Its other timers run on, and wait
// for the resume.

#include <algorithm>

#include "sim/run/calls.hpp"
#include "sim/run/run_state.hpp"

namespace netsplit {
namespace {

/// Work whose time was over before the pause only waits for its handler. A supervisor is never paused.
bool is_unfinished_work(const RunState& run, LayerId layer, std::uint8_t timer, const ArmedTimer& armed,
                        LocalTime paused_since) {
  return armed.deadline > paused_since && !run.layer(layer).supervises &&
         std::ranges::contains(run.blueprint->protocols[layer.index()]->work_timers, timer);
}

/// Spares the search through all timers of the run where no protocol of the node works.
bool may_work(const RunState& run, NodeId node) {
  const GroupWiring& group = run.group(node);
  for (std::uint16_t height = 0; height < group.height; ++height)
    if (!run.blueprint->protocols[group.bottom.index() + height]->work_timers.empty()) return true;
  return false;
}

}  // namespace

void Calls::note_stalled_work(RunState& run, NodeId node, FaultId fault) const {
  if (!may_work(run, node)) return;
  const LocalTime now = run.nodes.local(node, run.now());
  timers_.for_each(
      run.wiring(), run.group(node), node,
      [&](LayerId layer, std::uint8_t timer, const ArmedTimer& armed, std::uint32_t) {
        if (is_unfinished_work(run, layer, timer, armed, now))
          run.note({.kind = NoteKind::stalled, .node = node, .message = armed.event, .fault = fault});
      });
}

void Calls::delay_work(RunState& run, NodeId node, LocalTime paused_since) {
  if (!may_work(run, node)) return;
  const Duration paused = run.nodes.local(node, run.now()) - paused_since;
  timers_.for_each(run.wiring(), run.group(node), node,
                   [&](LayerId layer, std::uint8_t timer, ArmedTimer& armed, std::uint32_t entry) {
                     if (!is_unfinished_work(run, layer, timer, armed, paused_since)) return;
                     armed.deadline += paused;
                     reschedule_timer(run, armed, layer, node, timer, entry);
                   });
}

}  // namespace netsplit
