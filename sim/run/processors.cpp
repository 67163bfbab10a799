#include "sim/run/processors.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

causes::Note processor_note(NoteKind kind, const Event& event) {
  return {
      .kind = kind, .index = causes::kProcessor, .node = event.node, .message = event.id(), .is_timed = true};
}

/// A message has no number until it leaves, so its body identifies the job.
causes::Note processor_note(NoteKind kind, NodeId node, const Departure& departure) {
  return {
      .kind = kind, .index = causes::kProcessor, .node = node, .job = departure.body.value, .is_timed = true};
}

}  // namespace

void Processors::equip(RunState& run) {
  for (const Group& group : run.blueprint->scenario.groups) {
    if (!group.cpu) continue;
    processors_.resize(run.nodes.size());
    for (std::uint32_t i = 0; i < group.count; ++i) run.nodes.equip(NodeId{group.first.value + i});
  }
}

FaultId Processors::touch_slow(RunState& run, NodeId node) {
  FaultId last = kNoFault;
  slowness_.for_each_fault(node, [&](FaultId fault) { run.touch(last = fault, node); });
  return last;
}

/// Processor time that a message of so many bytes costs the node now. Never nothing: two messages never leave
/// at one instant.
Duration Processors::cpu_cost(RunState& run, NodeId node, std::int64_t bytes) {
  const CpuSpec& cpu = *run.blueprint->scenario.groups[run.group_of(node).index()].cpu;
  Duration cost = cpu.per_message + cpu.per_byte * bytes;
  if (slowness_.any()) {
    const Duration slow = slowness_.scaled(node, cost);
    if (slow != cost) touch_slow(run, node);
    cost = slow;
  }
  return std::max(cost, Duration{1});
}

void Processors::take_up(RunState& run, NodeId node, Processor::Doing doing, std::int64_t bytes) {
  const Duration cost = cpu_cost(run, node, bytes);
  Processor& p = processors_[node.index()];
  p.doing = doing;
  p.busy += cost;
  p.done = run.scheduler.now() + cost;
  run.scheduler.schedule(p.done, pack(EventKind::work_done, 0, kNoLayer), node, ++p.work);
  if (!run.takes_notes()) return;
  causes::Note note = doing == Processor::Doing::sending
                          ? processor_note(NoteKind::take, node, p.departures.front())
                          : processor_note(NoteKind::take, p.arrivals.front().event);
  note.lasts = cost;
  slowness_.for_each_fault(node, [&](FaultId fault) { note.fault = fault; });
  run.note(note);
}

void Processors::post(RunState& run, NodeId node, Departure departure) {
  Processor& p = processors_[node.index()];
  const std::int64_t bytes = departure.told.b;
  departure.told.cause = run.current;
  p.departures.push(departure);
  if (run.takes_notes()) run.note(processor_note(NoteKind::wait, node, departure));
  if (p.doing == Processor::Doing::nothing) take_up(run, node, Processor::Doing::sending, bytes);
}

void Processors::line_up(RunState& run, Transport& transport, Above above, const Event& event,
                         Duration took) {
  const NodeId node = event.node;
  Processor& p = processors_[node.index()];
  const bool waits = p.doing != Processor::Doing::nothing;
  p.arrivals.push({event, took, run.scheduler.now()});
  if (!waits) return serve(run, transport, above, node);
  if (run.is_watched()) run.tell({.kind = RecordKind::queued, .event = event.id(), .node = node});
  if (run.takes_notes()) run.note(processor_note(NoteKind::wait, event));
}

/// Goes on with what waits, until the processor is at work or nothing is left.
void Processors::serve(RunState& run, Transport& transport, Above above, NodeId node) {
  using Doing = Processor::Doing;
  while (run.nodes.is_up(node) && !run.nodes.is_paused(node)) {
    Processor& p = processors_[node.index()];
    if (p.doing != Doing::nothing) return;
    if (!p.departures.empty()) return take_up(run, node, Doing::sending, p.departures.front().told.b);
    if (p.arrivals.empty()) return;
    const Event event = p.arrivals.front().event;
    run.judge.on_measure(NetworkMeasure::cpu_wait, (run.scheduler.now() - p.arrivals.front().since).count(),
                         node);
    const Tag tag = unpack(event.tag());
    // A message to the node itself is not serialised.
    if (carries_message(tag.kind) && run.sender(event, tag) != node)
      return take_up(run, node, Doing::receiving, run.bodies.packet(BodyId{event.data}).bytes);
    if (run.takes_notes()) run.note(processor_note(NoteKind::take, event));
    have_turn(run, transport, above, p.arrivals.take());
  }
}

/// The handler of an event that has waited its turn, or has been read.
void Processors::have_turn(RunState& run, Transport& transport, Above above,
                           const Processor::Arrival& arrival) {
  const Event& event = arrival.event;
  const Tag tag = unpack(event.tag());
  run.current = event.id();
  if (carries_message(tag.kind)) transport.deliver(run, above, event, tag, arrival.took, true);
  else above.fire_in_turn(event, tag);
}

void Processors::work_done(RunState& run, Transport& transport, Above above, const Event& event) {
  using Doing = Processor::Doing;
  Processor& p = processors_[event.node.index()];
  if (p.work != event.data || p.doing == Doing::nothing || run.nodes.is_paused(event.node)) {
    run.no_event();
    return;
  }
  if (std::exchange(p.doing, Doing::nothing) == Doing::sending) {
    Departure departure = p.departures.take();
    run.current = departure.told.cause;
    if (run.takes_notes()) run.note(processor_note(NoteKind::resume, event.node, departure));
    transport.depart(run, above, departure);
  } else {
    have_turn(run, transport, above, p.arrivals.take());
  }
  serve(run, transport, above, event.node);
}

LocalTime Processors::end_pause(const RunState& run, NodeId node) {
  return slowness_.resume(node, run.nodes.local(node, run.now()));
}

void Processors::stop_work(RunState& run, NodeId node) {
  slowness_.pause(node, run.nodes.local(node, run.now()));
  if (!run.nodes.has_processor(node)) return;
  Processor& p = processors_[node.index()];
  if (p.doing == Processor::Doing::nothing) return;
  p.left = p.done - run.scheduler.now();
  ++p.work;
}

void Processors::go_on_working(RunState& run, Transport& transport, Above above, NodeId node) {
  Processor& p = processors_[node.index()];
  if (p.doing == Processor::Doing::nothing) return serve(run, transport, above, node);
  p.done = run.scheduler.now() + p.left;
  run.scheduler.schedule(p.done, pack(EventKind::work_done, 0, kNoLayer), node, ++p.work);
}

void Processors::abandon_work(RunState& run, Transport& transport, NodeId node, bool was_paused,
                              FaultId fault) {
  Processor& p = processors_[node.index()];
  if (p.doing != Processor::Doing::nothing) p.busy -= was_paused ? p.left : p.done - run.scheduler.now();
  p.doing = Processor::Doing::nothing;
  ++p.work;
  while (!p.departures.empty()) {
    Departure lost = p.departures.take();
    lost.told.event = run.scheduler.allocate_id();
    lost.told.body = run.bodies.body(lost.body);
    if (run.is_watched()) run.tell(lost.told);
    transport.drop_packet(
        run, Event::make(run.scheduler.now(), lost.told.event, lost.tag, lost.key.to, lost.body.value),
        unpack(lost.tag), Drop::unsent, fault);
  }
  while (!p.arrivals.empty()) transport.discard(run, p.arrivals.take().event, Drop::crashed, fault);
}

double Processors::busiest_node(const RunState& run) const {
  const SimTime now = run.scheduler.now();
  Duration most{0};
  for (std::uint32_t n = 0; n < processors_.size(); ++n) {
    const Processor& p = processors_[n];
    const bool working = p.doing != Processor::Doing::nothing;
    const Duration ahead = !working ? Duration{0} : run.nodes.is_paused(NodeId{n}) ? p.left : p.done - now;
    most = std::max(most, p.busy - ahead);
  }
  return now > kStart ? static_cast<double>(most.count()) / static_cast<double>((now - kStart).count()) : 0.0;
}

void Processors::begin_slow(RunState& run, FaultId fault, const NodeSet& nodes, std::int64_t factor) {
  slowness_.begin(fault, nodes, factor);
  tell_speeds(run, fault, nodes);
}

bool Processors::end_slow(RunState& run, FaultId fault) {
  if (!slowness_.end(fault)) return false;
  tell_speeds(run, fault, run.resolved(fault).nodes);
  return true;
}

void Processors::tell_speeds(RunState& run, FaultId fault, const NodeSet& nodes) {
  if (!run.is_watched()) return;
  for (const NodeId node : nodes)
    run.tell({.kind = RecordKind::slowed,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = slowness_.factor(node)});
}

}  // namespace netsplit
