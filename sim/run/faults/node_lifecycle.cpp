// Nodes that come and go: what goes with a node that is down, and those that join and leave.

#include "sim/base/sorted_set.hpp"
#include "sim/run/calls.hpp"
#include "sim/run/faults/faults.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kMoveHash = hash_name("moves");
/// The indexes of an event of the kind `restart`. 0 is the restart itself.
constexpr std::uint8_t kGraceEnds = 1, kRejoins = 2;

/// Whether the fault brings its crashed nodes back at a time of its own.
bool has_downtime(const RunState& run, FaultId fault) {
  if (fault == kNoFault) return false;
  const Step& step = run.step_of(fault);
  return effect_of(step.verb) == VerbEffect::churns_nodes ||
         (effect_of(step.verb) == VerbEffect::stops_nodes && step.lasts);
}

}  // namespace

/// An absent node cannot crash, but it does not come back before the downtime is over.
void Faults::keep_absent(RunState& run, NodeId node, FaultId fault) {
  if (has_downtime(run, fault)) hold_too(run, Holds::State::absent, node, fault);
}

/// The node is in that state already: it stays in it until this fault has ended, too.
void Faults::hold_too(RunState& run, Holds::State state, NodeId node, FaultId fault) {
  if (fault == kNoFault) return;
  holds_.join(state, node, fault);
  // Where no fault holds it, the node would be in this state anyway.
  if (holds_.holders(state, node).front() != kNoFault) run.touch(fault, node);
}

/// The fault does not hold the node any more. The node leaves the state if nothing else holds it.
void Faults::let_go(const Parts& parts, Holds::State state, NodeId node, FaultId fault, FaultId by) {
  if (state == Holds::State::down && parts.run.nodes.status(node) == NodeStatus::absent)
    state = Holds::State::absent;  // See keep_absent.
  if (!holds_.holds(state, node, fault)) return;
  if (holds_.holders(state, node).size() == 1) {
    switch (state) {
      case Holds::State::down: return restart(parts, node, by);
      case Holds::State::paused: return resume(parts, node, by);
      case Holds::State::absent: return join(parts, node, by);
      case Holds::State::joined: return leave(parts, node, by);
    }
  }
  const bool is_over = holds_.release(state, node, fault);
  // From now on the node is in this state because of the next one.
  const FaultId next = holds_.holders(state, node).front();
  parts.run.touch(next, node);
  if (state == Holds::State::paused) parts.run.paused[node].by = next;
  if (is_over) ended_if_over(parts.run, fault);
}

/// The node has left the state. A fault that holds nobody any more is over.
void Faults::no_longer_held(RunState& run, Holds::State state, NodeId node) {
  for (const FaultId fault : holds_.release_all(state, node)) ended_if_over(run, fault);
}

/// Ends a fault that goes on, once. A churn goes on until its own end.
void Faults::ended_if_over(RunState& run, FaultId fault) {
  if (run.receipts[fault.index()].last_end == kForever && churns_.count(fault) == 0) ended(run, fault);
}

void Faults::come_back(const Parts& parts, NodeId node) {
  const std::vector<FaultId>& holders = holds_.holders(Holds::State::down, node);
  if (!holders.empty()) let_go(parts, Holds::State::down, node, holders.front());
}

/// All of its protocols anew; they know what their configuration says and, if kept, what their disk does.
void Faults::construct_node(const Parts& parts, NodeId node, bool keep_durable) {
  RunState& run = parts.run;
  if (!new_names_.empty()) take_new_name(parts, node);
  parts.transport.forget_addresses(node);
  const GroupWiring& g = run.group(node);
  for (std::uint16_t h = 0; h < g.height; ++h) {
    const LayerId layer{static_cast<std::uint16_t>(g.bottom.value + h)};
    run.stacks.population(layer).construct(run.local(layer, node), keep_durable);
  }
}

/// The end of an incarnation: timers, a pause, and what had waited for the pause's end.
void Faults::take_down(const Parts& parts, NodeId node, NodeStatus status, FaultId fault) {
  RunState& run = parts.run;
  run.set_status(node, status);
  run.nodes.start(node);
  run.nodes.next_incarnation(node);
  topology_changes(parts);
  parts.calls.clear_timers(run, node);
  parts.calls.let_go_all(run, node);
  drop_process_state(parts, node, status == NodeStatus::absent ? Drop::node_absent : Drop::crashed, fault);
  // The kernel of a host that survives its process still sends what it has queued.
  if (parts.transport.has_host_survived(node, run.nodes.incarnation(node))) return;
  parts.transport.network().stop_sending(node, run.now());
  if (!is_in_step_) parts.transport.revise_queues(run, fault);
}

/// Drops the work, the connections and the pause of a process that has ended.
void Faults::drop_process_state(const Parts& parts, NodeId node, Drop why, FaultId fault) {
  RunState& run = parts.run;
  const bool was_paused = run.nodes.is_paused(node);
  run.nodes.set_paused(node, false);
  if (was_paused) parts.processors.end_pause(run, node);
  run.stacks.touch_all();
  parts.calls.forget_process(run, node);
  if (run.nodes.has_processor(node))
    parts.processors.abandon_work(run, parts.transport, node, was_paused, fault);
  parts.calls.end_waiting(parts, node, 0, why, fault);
  run.nodes.set_listens(node, false);
  parts.transport.forget(run, node);
  const auto parked = run.paused.find(node);
  if (parked == run.paused.end()) return;
  const RunState::PausedNode gone = std::move(parked->second);
  run.paused.erase(parked);
  for (const Event& event : gone.events) parts.transport.discard(run, event, why, fault);
  no_longer_held(run, Holds::State::paused, node);
}

void Faults::end_process(const Parts& parts, NodeId node, FaultId fault, bool has_failed) {
  RunState& run = parts.run;
  parts.transport.lanes().hang_up(run, node);
  if (!run.is_supervised(node) || leaving_.contains(node)) return crash(parts, node, fault);
  if (run.is_watched() && (has_failed || run.nodes.is_paused(node)))
    run.tell({.kind = has_failed ? RecordKind::crashed : RecordKind::resumed,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = run.nodes.incarnation(node),
              .b = kOfProcessOnly});
  run.nodes.next_incarnation(node);
  drop_process_state(parts, node, Drop::stopped, fault);
  parts.calls.stop_process(parts, node, has_failed);
}

void Faults::crash_process(const Parts& parts, NodeId node, FaultId fault, bool loses_disk) {
  RunState& run = parts.run;
  if (!run.is_supervised(node) || !run.nodes.is_up(node) || leaving_.contains(node)) {
    parts.transport.lanes().hang_up(run, node);
    return crash(parts, node, fault, loses_disk);
  }
  if (run.nodes.stopped_from(node) == 1) return;
  run.touch(fault, node);
  if (loses_disk) run.nodes.set_disk_lost(node, true);
  end_process(parts, node, fault, true);
  parts.calls.make_queued(parts, node);
}

void Faults::on_lifecycle_event(const Parts& parts, const Event& event) {
  RunState& run = parts.run;
  const NodeId node = event.node;
  if (run.nodes.incarnation(node) != event.data) return;
  const std::uint8_t index = unpack(event.tag()).index;
  if (index == kGraceEnds) {
    if (run.oddities.killed == kNobody) run.oddities.killed = node;
    end_process(parts, node, kNoFault, false);
    parts.above.after_event(run.current, node);
  } else if (index == kRejoins) {
    if (const auto by = rejoining_.extract(node)) join(parts, node, by.mapped());
  } else if (run.nodes.status(node) == NodeStatus::down) {
    come_back(parts, node);
  }
}

void Faults::join(const Parts& parts, NodeId node, FaultId fault) {
  RunState& run = parts.run;
  if (leaving_.contains(node)) {
    rejoining_[node] = fault;
    return no_longer_held(run, Holds::State::absent, node);
  }
  if (run.nodes.status(node) != NodeStatus::absent) return hold_too(run, Holds::State::joined, node, fault);
  run.touch(fault, node);
  run.set_status(node, NodeStatus::up);
  topology_changes(parts);
  if (run.is_watched())
    run.tell({.kind = RecordKind::joined,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = run.nodes.incarnation(node)});
  construct_node(parts, node, contains(kept_disks_, node));
  erase(kept_disks_, node);
  no_longer_held(run, Holds::State::absent, node);
  holds_.add(Holds::State::joined, node, fault);
  parts.calls.start_node(parts, node);
}

/// Sends SIGTERM. The node is absent when its process has ended, and at the latest after `grace`.
void Faults::leave(const Parts& parts, NodeId node, FaultId fault, Duration grace) {
  RunState& run = parts.run;
  if (rejoining_.erase(node) != 0) return hold_absent(run, node, fault);
  if (run.nodes.status(node) == NodeStatus::absent || leaving_.contains(node))
    return hold_too(run, Holds::State::absent, node, fault);
  run.touch(fault, node);
  const bool is_graceful = run.nodes.is_up(node) && run.handles_sigterm(node);
  leaving_[node] = {fault, is_graceful};
  if (run.is_watched())
    run.tell({.kind = is_graceful ? RecordKind::sigterm : RecordKind::left,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = run.nodes.incarnation(node)});
  if (run.nodes.is_up(node) && run.group(node).height != 0) parts.calls.terminate(parts, node);
  else finish_leave(parts, node);
  if (leaving_.contains(node))
    run.scheduler.schedule(run.scheduler.now() + grace, pack(EventKind::restart, kGraceEnds, kNoLayer), node,
                           run.nodes.incarnation(node));
  hold_absent(run, node, fault);
  parts.above.after_event(run.current, node);
}

void Faults::finish_leave(const Parts& parts, NodeId node) {
  RunState& run = parts.run;
  const Leaving leaving = leaving_.extract(node).mapped();
  if (leaving.is_graceful && run.is_watched())
    run.tell({.kind = RecordKind::left,
              .event = run.current,
              .node = node,
              .fault = leaving.fault,
              .a = run.nodes.incarnation(node)});
  take_down(parts, node, NodeStatus::absent, leaving.fault);
  const auto* const verb =
      leaving.fault == kNoFault ? nullptr : std::get_if<verbs::Leave>(&run.step_of(leaving.fault).verb);
  if (verb != nullptr && verb->keeps_disk && !run.nodes.has_lost_disk(node)) insert(kept_disks_, node);
  run.nodes.set_disk_lost(node, false);
  if (rejoining_.contains(node))
    run.scheduler.schedule(run.scheduler.now(), pack(EventKind::restart, kRejoins, kNoLayer), node,
                           run.nodes.incarnation(node));
}

void Faults::hold_absent(RunState& run, NodeId node, FaultId fault) {
  std::vector<FaultId> lasting = holds_.holders(Holds::State::down, node);
  std::erase_if(lasting, [&](FaultId holder) { return !has_downtime(run, holder); });
  for (const FaultId holder : lasting) holds_.release(Holds::State::down, node, holder);
  no_longer_held(run, Holds::State::down, node);
  no_longer_held(run, Holds::State::joined, node);
  holds_.add(Holds::State::absent, node, fault);
  for (const FaultId holder : lasting) keep_absent(run, node, holder);
}

/// Notes that a link was cut or healed, or that a node went down or came up.
void Faults::topology_changes(const Parts& parts) {
  RunState& run = parts.run;
  ++run.counters.topology_changes;
  agreement_.nodes_change(run.nodes, run.scheduler.now());
  count_up_time(run);
  parts.transport.follow_changes(run);
}

void Faults::count_up_time(const RunState& run) {
  up_time_.change(run.now(), run.nodes.up() - run.machines.up());
  priced_time_.change(run.now(), static_cast<std::uint64_t>(run.machines.an_hour().micro_usd));
}

/// The node goes down, and comes back elsewhere.
void Faults::move(const Parts& parts, NodeId node, FaultId fault, Duration away) {
  RunState& run = parts.run;
  if (!run.nodes.is_up(node)) return;
  crash(parts, node, fault);
  parts.transport.move(node, fault);
  run.hash(kMoveHash, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::moved,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = parts.transport.addresses().own(node)});
  bring_back(parts, node, fault, away);
}

/// A supervisor that restarts its process keeps the name, as a pod does.
void Faults::plan_new_name(RunState& run, NodeId node, FaultId fault) {
  if (run.nodes.is_up(node) && !leaving_.contains(node)) return;
  run.touch(fault, node);
  new_names_[node] = fault;
}

/// Requires that the node is about to start.
void Faults::take_new_name(const Parts& parts, NodeId node) {
  if (const auto planned = new_names_.extract(node))
    parts.transport.rename(parts.run, node, planned.mapped());
}

/// A node that is down or absent gets its new size without being held down.
void Faults::resize(const Parts& parts, NodeId node, FaultId fault, const verbs::Resize& verb) {
  RunState& run = parts.run;
  const bool was_up = run.nodes.is_up(node);
  if (was_up) {
    parts.transport.lanes().hang_up(run, node);
    crash(parts, node, fault);
    // The machine shuts down, so it refuses no connection.
    parts.transport.lanes().power_off(run, node);
  }
  run.touch(fault, node);
  run.resize(node, verb.size);
  if (was_up) bring_back(parts, node, fault, verb.away);
}

void Faults::bring_back(const Parts& parts, NodeId node, FaultId fault, Duration after) {
  RunState& run = parts.run;
  if (after == Duration{0}) return restart(parts, node, fault);
  run.scheduler.schedule(run.scheduler.now() + after, pack(EventKind::restart, 0, kNoLayer), node,
                         run.nodes.incarnation(node));
}

}  // namespace netsplit
