// Nodes that stand still: their events wait, and are handled when they go on.

#include "sim/base/invariant.hpp"
#include "sim/run/calls.hpp"
#include "sim/run/faults/faults.hpp"

namespace netsplit {

void Faults::pause(const Parts& parts, NodeId node, FaultId fault) {
  RunState& run = parts.run;
  if (!run.nodes.is_up(node)) return;
  if (run.nodes.is_paused(node)) return hold_too(run, Holds::State::paused, node, fault);
  run.touch(fault, node);
  holds_.add(Holds::State::paused, node, fault);
  if (run.is_watched())
    run.tell({.kind = RecordKind::paused, .event = run.current, .node = node, .fault = fault});
  run.nodes.set_paused(node, true);
  run.stacks.touch_all();
  run.paused[node].by = fault;
  parts.processors.stop_work(run, node);
  if (run.takes_notes()) parts.calls.note_stalled_work(run, node, fault);
}

void Faults::resume(const Parts& parts, NodeId node, FaultId fault) {
  RunState& run = parts.run;
  if (!run.nodes.is_up(node) || !run.nodes.is_paused(node)) return;
  run.touch(fault, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::resumed, .event = run.current, .node = node, .fault = fault});
  run.nodes.set_paused(node, false);
  run.stacks.touch_all();
  const EventId step = run.current;
  const std::vector<Event> events = std::move(run.paused[node].events);
  run.paused.erase(node);
  parts.calls.delay_work(run, node, parts.processors.end_pause(run, node));
  parts.calls.make_postponed(parts, node);
  if (run.nodes.has_processor(node)) parts.processors.go_on_working(run, parts.transport, parts.above, node);
  // They come before everything else of this instant, in the order in which they came in. What they send is
  // numbered through: all of it leaves at one instant, and each packet has draws of its own.
  for (const Event& event : events) {
    run.current = event.id();
    parts.above.handle_parked(event);
  }
  run.current = step;
  no_longer_held(run, Holds::State::paused, node);
}

}  // namespace netsplit
