// Turns handler calls and their effects into notes for the cause graph.

#include "sim/base/invariant.hpp"
#include "sim/run/calls.hpp"

namespace netsplit {
namespace {

void check_position(const causes::Note& note, const ProtocolInfo& protocol) {
  if (note.kind <= NoteKind::refuse)
    INVARIANT(note.index < protocol.resources.size(), Text{"this resource is not in the list `resources`",
                                                           "este recurso no está en la lista `resources`"});
  if (note.kind >= NoteKind::wrote)
    INVARIANT(note.index < protocol.stored.size(),
              Text{"this value is not in the list `stored`", "este valor no está en la lista `stored`"});
}

}  // namespace

void Calls::note_effect(RunState& run, const Effect& e, NodeId node, LayerId layer, FaultId slowed_by) {
  if (e.kind == Effect::Kind::note) {
    causes::Note note = effects_.value.take_note(e);
    check_position(note, *run.blueprint->protocols[layer.index()]);
    note.layer = layer;
    note.node = node;
    return run.note(note);
  }
  if (e.kind == Effect::Kind::measure && e.a == kNoAnswer.count()) return;
  if (e.kind == Effect::Kind::measure || e.kind == Effect::Kind::total)
    return run.note({.kind = e.kind == Effect::Kind::total ? NoteKind::added : NoteKind::measured,
                     .index = e.index,
                     .layer = layer,
                     .node = node,
                     .amount = e.a});
  if (e.kind != Effect::Kind::arm && e.kind != Effect::Kind::disarm) return;
  EventId running = kNoEvent;
  if (e.about.none()) running = timers_.slot(run.wiring(), layer, run.local(layer, node), e.index).event();
  else if (const std::uint32_t entry = timers_.find(layer, node, e.index, e.about); entry != Timers::kNone)
    running = timers_.at(entry).armed.event;
  if (running != kNoEvent) run.note({.kind = NoteKind::disarmed, .message = running});
  if (e.kind == Effect::Kind::arm)
    run.note({.kind = NoteKind::armed,
              .index = e.index,
              .layer = layer,
              .node = node,
              .message = run.scheduler.next_id(),
              .amount = e.b == 0 ? 0 : 1,
              .lasts = Duration{e.a},
              .fault = slowed_by});
}

void Calls::note_call(const RunState& run, NodeId node, const PendingCall& call) {
  run.note({.kind = NoteKind::call,
            .index = static_cast<std::uint8_t>(call.kind),
            .layer = call.layer,
            .node = node,
            .job = call.row});
}

}  // namespace netsplit
