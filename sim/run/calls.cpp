// Handler calls, and how what they want is carried out.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/calls.hpp"

namespace netsplit {
namespace {

/// A longer chain of handler calls in one event, each made by the one before, is a protocol that answers
/// itself for ever.
constexpr std::uint16_t kDeepestCall = 10'000;
constexpr std::uint64_t kStartHash = hash_name("start");

/// Where the reason lies that a mark was given; kNoBody if it was given none.
BodyId reason_of(const Effect& e) {
  return e.kind == Effect::Kind::mark && e.slot != 0 ? BodyId{static_cast<std::uint32_t>(e.a)} : kNoBody;
}

}  // namespace

void Calls::make_calls(const Parts& parts, NodeId node, const PendingCall& first) {
  call_at_once(parts, node, first);
}

Frame Calls::frame_for(const Parts& parts, NodeId node, LayerId layer) {
  RunState& run = parts.run;
  Effects& effects = effects_.value;
  effects.bind(run.bodies, next_operation_);
  const SimTime now = run.scheduler.now();
  // All is given here: what is left out would be cleared first.
  return {.self = node,
          .local = run.local(layer, node),
          .layer = layer,
          .now = run.nodes.local(node, now),
          .wall = run.nodes.wall(node, now),
          .effects = &effects,
          .stacks = &run.stacks,
          .traffic = &parts.transport.traffic(),
          .slowness = &parts.processors.slowness(),
          .addresses = &parts.transport.addresses(),
          .vicinity = &parts.transport,
          .event = run.current,
          .incarnation = run.nodes.incarnation(node),
          .machines = &run.machines,
          .names = &run.blueprint->scenario.node_names,
          .hosts = &run.blueprint->host_of,
          .listener = run.listener.value};
}

void Calls::make_queued(const Parts& parts, NodeId node) {
  Frame frame = frame_for(parts, node, parts.run.group(node).bottom);
  node_ended_ = false;
  make_queued(parts, frame);
  parts.run.last_mark = {};
  after_event(parts, parts.run.current, node);
}

void Calls::call_at_once(const Parts& parts, NodeId node, const PendingCall& first) {
  RunState& run = parts.run;
  Frame frame = frame_for(parts, node, first.layer);
  node_ended_ = false;
  make_call(parts, first, frame);
  if (!calls_.empty()) [[unlikely]]
    make_queued(parts, frame);
  run.last_mark = {};
}

/// Makes the calls that have queued up behind the first, and those that these queue.
void Calls::make_queued(const Parts& parts, Frame& frame) {
  RunState& run = parts.run;
  const NodeId node = frame.self;
  while (next_call_ < calls_.size()) {
    const PendingCall call = calls_[next_call_++];
    depth_ = call.depth;
    INVARIANT(depth_ < kDeepestCall, Text{"a chain of more than 10 000 handler calls in one event",
                                          "una cadena de más de 10 000 llamadas a manejadores en un evento"});
    if (call.kind == Call::Kind::stop && call.index == kNextLeave) {
      run.last_mark = call.behind;
      continue_shutdown(parts, node);
    } else if (call.kind == Call::Kind::stop && call.index != 0) {
      stopping_ = kNoLayer;
      if (!node_ended_)
        call.index == kStopNow ? stop_above(parts, node, call.layer) : start_above(run, node, call.layer);
    } else if (run.nodes.is_paused(node) && run.is_supervised(node) && !run.layer(call.layer).supervises) {
      postponed_[node].push_back(call);
    } else if (!node_ended_ && call.kind != Call::Kind::leave && waits(run, node, call.layer)) {
      keep_waiting(run, node, call);
    } else if (!node_ended_) {
      frame.layer = call.layer;
      frame.incarnation = run.nodes.incarnation(node);
      frame.local = run.local(call.layer, node);
      if (run.takes_notes()) note_call(run, node, call);
      make_call(parts, call, frame);
    } else if (call.last_use && call.body != kNoBody) {
      run.bodies.release(call.body);
    }
  }
  calls_.clear();
  next_call_ = 0;
  depth_ = 0;
  stopping_ = kNoLayer;
}

/// Makes one call on the node and layer of the frame.
void Calls::make_call(const Parts& parts, const PendingCall& c, const Frame& frame) {
  RunState& run = parts.run;
  Effects& effects = *frame.effects;
  effects.clear();
  run.busy = {frame.self, c.layer, c.kind, c.index};
  try {
    run.stacks.population(c.layer).call({.kind = c.kind,
                                         .index = c.index,
                                         .from = c.from,
                                         .about = c.about,
                                         .body = c.body == kNoBody ? nullptr : run.bodies.body(c.body)},
                                        frame);
  } catch (...) {
    fail_by_exception();
  }
  if (c.last_use && c.body != kNoBody) run.bodies.release(c.body);
  if (effects.list().empty()) return;
  run.last_mark = c.behind;
  if (c.kind == Call::Kind::configured) [[unlikely]]
    return apply(parts, without_needless_restarts(run, frame, c.index), frame.self, c.layer);
  apply(parts, effects.list(), frame.self, c.layer);
}

void Calls::apply(const Parts& parts, const std::vector<Effect>& effects, NodeId node, LayerId layer) {
  RunState& run = parts.run;
  FaultId slowed_by = kNoFault;
  for (const Effect& e : effects) {
    if (node_ended_) {
      if (e.body != kNoBody) run.bodies.release(e.body);
      if (const BodyId reason = reason_of(e); reason != kNoBody) run.bodies.release(reason);
      continue;
    }
    if (run.takes_notes()) [[unlikely]]
      note_effect(run, e, node, layer, slowed_by);
    switch (e.kind) {
      case Effect::Kind::note: break;
      case Effect::Kind::digest: run.hash(e.about.value, node); break;
      case Effect::Kind::send: parts.transport.send(run, parts.above, e, node, layer); break;
      case Effect::Kind::listen:
        parts.transport.listen(node, e.node, run.nodes.local(node, run.scheduler.now()));
        run.nodes.set_listens(node, true);
        break;
      case Effect::Kind::arm: apply_arm(run, e, node, layer); break;
      case Effect::Kind::disarm: apply_disarm(run, e, node, layer); break;
      case Effect::Kind::mark: apply_mark(parts, e, node, layer, slowed_by); break;
      case Effect::Kind::indicate:
        if (e.node != kNobody) count_if_false(run, parts.transport.network(), node, e.node);
        queue_hearers(run, e, node, layer);
        break;
      case Effect::Kind::request: queue_request(run, e, node, layer); break;
      case Effect::Kind::measure: run.judge.on_measure(layer, e.index, e.a, node); break;
      case Effect::Kind::total: run.judge.on_total(layer, e.index, e.a); break;
      case Effect::Kind::history: apply_history(run, e, node, layer); break;
      case Effect::Kind::rank:
        run.judge.on_rank(
            {.id = e.about.operation(), .node = node, .time = run.scheduler.now(), .event = run.current},
            {e.a, e.b});
        break;
      case Effect::Kind::missing:
        if (run.is_watched())
          run.tell({.kind = RecordKind::missing,
                    .layer = layer,
                    .event = run.current,
                    .node = node,
                    .other = e.node,
                    .a = e.a});
        break;
      case Effect::Kind::limit:
        run.oddities.meet(
            {run.blueprint->protocols[layer.index()].get(), e.index, node, run.scheduler.now()});
        break;
      case Effect::Kind::exit: apply_exit(parts, e, node, layer); break;
      case Effect::Kind::stop_above: apply_stop(parts, node, layer); break;
      case Effect::Kind::start_above:
        if (e.a != 0) run.nodes.set_disk_lost(node, true);
        if (e.b != 0) parts.transport.rename(run, node, kNoFault);
        start_above(run, node, layer);
        break;
      case Effect::Kind::delay_exit:
      case Effect::Kind::allow_exit:
      case Effect::Kind::terminate_above:
      case Effect::Kind::kill_above: apply_signal(parts, e, node, layer); break;
      case Effect::Kind::acknowledge:
        run.judge.on_acknowledged(e.about.operation(), {layer, node, e.a});
        break;
      case Effect::Kind::copies: apply_copies(run, e, node, layer); break;
      case Effect::Kind::work: slowed_by = parts.processors.touch_slow(run, node); break;
      case Effect::Kind::hold: holdings_.hold(run, node, layer, e.index, e.a); break;
      case Effect::Kind::let_go: holdings_.let_go(run, node, layer, e.index, e.a); break;
      case Effect::Kind::connection:
        parts.transport.lanes().carry_out(run, parts.above, e, node, layer);
        break;
      case Effect::Kind::quarantine: parts.transport.remoting().quarantine(run, node, e.node, e.a); break;
      case Effect::Kind::follow: run.last_mark = MarkId{e.about.value}; break;
      case Effect::Kind::learn: parts.transport.learn(node, e.node, static_cast<Address>(e.a)); break;
    }
  }
  // A supervisor outlives the exit of its process.
  if (node_ended_) [[unlikely]]
    node_ended_ = !run.nodes.is_up(node);
}

void Calls::apply_arm(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  INVARIANT(e.a >= 0, Text{"a timer armed for the past", "un temporizador armado para el pasado"});
  const LocalTime now = run.nodes.local(node, run.scheduler.now());
  const std::uint32_t entry = e.about.none() ? Timers::kNone : timers_.entry(layer, node, e.index, e.about);
  ArmedTimer armed{
      .event = kNoEvent, .deadline = now + Duration{e.a}, .period = Duration{e.b}, .armed_by = run.current};
  schedule_timer(run, armed, layer, node, e.index, entry);
  if (entry == Timers::kNone)
    timers_.arm(layer, timers_.slot(run.wiring(), layer, run.local(layer, node), e.index), armed);
  else timers_.at(entry).armed = armed;
  if (!run.is_watched()) return;
  if (run.last_mark != MarkId{})
    armed_behind_.insert_or_assign({layer, node, e.index, e.about.value}, run.last_mark);
  else if (!armed_behind_.empty()) armed_behind_.erase({layer, node, e.index, e.about.value});
}

void Calls::schedule_timer(RunState& run, ArmedTimer& timer, LayerId layer, NodeId node, std::uint8_t index,
                           std::uint32_t entry) {
  const SimTime now = run.scheduler.now();
  const SimTime at = run.nodes.has_clocks() ? run.nodes.clock(node).when(timer.deadline, now)
                                            : SimTime{timer.deadline.time_since_epoch()};
  const bool plain = entry == Timers::kNone;
  timer.event = run.scheduler.schedule(std::min(at, kForever - Duration{1}),
                                       pack(plain ? EventKind::timer : EventKind::timer_about, index, layer),
                                       node, plain ? 0 : entry);
}

void Calls::apply_disarm(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  if (e.about.none()) {
    timers_.slot(run.wiring(), layer, run.local(layer, node), e.index) = {};
    return;
  }
  const std::uint32_t entry = timers_.find(layer, node, e.index, e.about);
  if (entry != Timers::kNone) timers_.erase(entry);
}

void Calls::apply_mark(const Parts& parts, const Effect& e, NodeId node, LayerId layer, FaultId slowed_by) {
  RunState& run = parts.run;
  ++run.counters.marks;
  MarkTally& tally = run.tallies[{layer, e.index}];
  tally.last = run.scheduler.now();
  if (tally.count++ == 0) tally.first = tally.last;
  if (const std::uint64_t hash = run.layer(layer).mark_hashes[e.index]; hash != 0) run.hash(hash, node);
  const BodyId reason = reason_of(e);
  if (run.is_watched())
    run.tell({.kind = RecordKind::mark,
              .index = e.index,
              .layer = layer,
              .event = run.current,
              .node = node,
              .fault = slowed_by,
              .about = e.about.value,
              .body = run.bodies.body(e.body),
              .because = reason == kNoBody ? nullptr : static_cast<const Because*>(run.bodies.body(reason))});
  if (run.is_watched()) run.last_mark = MarkId{e.about.value};
  run.judge.on_mark(run.scheduler.now(), layer, e.index, node, run.current);
  parts.above.mark_made(node, layer, e.index, run.bodies.body(e.body));
  run.bodies.release(e.body);
  if (reason != kNoBody) run.bodies.release(reason);
}

/// Notes a parcel that no protocol of this stack can take.
void Calls::note_untaken_parcel(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  const ParcelIn in = run.blueprint->protocols[layer.index()]->given_parcels[e.index];
  if (in != nullptr && !run.oddities.untaken)
    run.oddities.untaken = {node, layer, in(run.bodies.body(e.body))->name()};
}

void Calls::queue_hearers(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  if (run.is_watched())
    run.tell({.kind = RecordKind::indication,
              .index = e.index,
              .layer = layer,
              .event = run.current,
              .node = node,
              .body = run.bodies.body(e.body)});
  const std::uint16_t stopped = run.nodes.stopped_from(node);
  std::size_t hearing = 0;
  const std::vector<Route>& hearers = run.layer(layer).hearers[e.index];
  if (hearers.empty()) [[unlikely]]
    note_untaken_parcel(run, e, node, layer);
  for (const Route& route : hearers) {
    if (run.layer(route.layer).height >= stopped) continue;
    queue(run, {route.layer, Call::Kind::indication, route.index, kNobody, {}, e.body, false});
    ++hearing;
  }
  if (hearing == 0) run.bodies.release(e.body);
  else calls_.back().last_use = true;
}

void Calls::queue_request(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  const Route route = run.layer(layer).requests[e.index];
  if (run.is_watched())
    run.tell({.kind = RecordKind::request,
              .index = e.index,
              .layer = layer,
              .event = run.current,
              .node = node,
              .body = run.bodies.body(e.body)});
  if (route.layer == kNoLayer) return run.bodies.release(e.body);  // an optional service that is not there
  queue(run, {route.layer, Call::Kind::request, route.index, kNobody, {}, e.body, true});
}

void Calls::take_in(const Parts& parts, const Event& event, const Tag& tag, Duration took) {
  RunState& run = parts.run;
  if (waits(run, event.node, tag.layer)) return keep_waiting(run, event.node, tag.layer, event, took);
  let_in(parts, event, tag, took);
}

void Calls::let_in(const Parts& parts, const Event& event, const Tag& tag, Duration took) {
  RunState& run = parts.run;
  const NodeId node = event.node;
  const LayerWiring& layer = run.layer(tag.layer);
  const NodeId from = run.sender(event, tag);
  const BodyId body = tag.kind == EventKind::message ? BodyId{event.data} : kNoBody;
  ++run.counters.delivered;
  run.hash(layer.message_hashes[tag.index], node);
  if (!layer.parcels.empty() && layer.parcels[tag.index] != nullptr) [[unlikely]]
    run.hash(layer.parcels[tag.index](run.bodies.body(body))->name_hash(), node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::delivered,
              .index = tag.index,
              .layer = tag.layer,
              .event = event.id(),
              .node = node,
              .other = from,
              .a = ns(took),
              .body = body == kNoBody ? nullptr : run.bodies.body(body)});
  if (body != kNoBody) run.heard_sent = run.bodies.packet(body).sent;
  call_at_once(parts, node, {tag.layer, Call::Kind::message, tag.index, from, {}, body, true});
  run.heard_sent = kStart;
  after_event(parts, event.id(), node);
}

void Calls::fire(const Parts& parts, const Event& event, const Tag& tag, bool in_turn) {
  RunState& run = parts.run;
  const NodeId node = event.node;
  if (!run.nodes.is_plain(node) && !run.layer(tag.layer).supervises) [[unlikely]] {
    if (run.nodes.is_paused(node)) return run.park(event, node);
    if (run.nodes.has_processor(node) && !in_turn)
      return parts.processors.line_up(run, parts.transport, parts.above, event, Duration{0});
    if (waits(run, node, tag.layer)) return keep_waiting(run, node, tag.layer, event, Duration{0});
  }
  // It may have waited, and something before it may have replaced the timer.
  TimerSlot* const slot = slot_of(event, tag);
  if (is_awaited(slot, event)) go_off(parts, event, tag, slot);
}

bool Calls::end_timer(const Parts& parts, const Event& event, const Tag& tag) {
  TimerSlot* const slot = slot_of(event, tag);
  if (!is_awaited(slot, event)) return false;
  if (parts.run.nodes.is_plain(event.node)) [[likely]]
    go_off_inlined(parts, event, tag, slot);
  else fire(parts, event, tag);
  return true;
}

void Calls::go_off(const Parts& parts, const Event& event, const Tag& tag, TimerSlot* slot) {
  go_off_inlined(parts, event, tag, slot);
}

void Calls::go_off_inlined(const Parts& parts, const Event& event, const Tag& tag, TimerSlot* slot) {
  RunState& run = parts.run;
  const NodeId node = event.node;
  const bool plain = slot != nullptr;
  const About about = plain ? About{} : timers_.at(event.data).about;
  ArmedTimer armed = plain ? timers_.read(tag.layer, *slot) : timers_.at(event.data).armed;
  const bool goes_on = armed.period > Duration{0};
  if (goes_on) {
    const LocalTime now = run.nodes.local(node, run.scheduler.now());
    armed.deadline += armed.period;
    if (armed.deadline <= now)  // beats that a pause swallowed
      armed.deadline += ((now - armed.deadline) / armed.period + 1) * armed.period;
    schedule_timer(run, armed, tag.layer, node, tag.index, plain ? Timers::kNone : event.data);
    if (plain) slot->go_on(armed.event, armed.deadline);
    else timers_.at(event.data).armed = armed;
  } else if (plain) {
    *slot = {};
  } else {
    timers_.erase(event.data);
  }
  MarkId behind;
  if (!armed_behind_.empty())
    if (const auto noted = armed_behind_.extract({tag.layer, node, tag.index, about.value}))
      behind = noted.mapped();
  ++run.counters.timers;
  run.hash(run.layer(tag.layer).timer_hashes[tag.index], node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::timer,
              .index = tag.index,
              .layer = tag.layer,
              .event = event.id(),
              .node = node,
              .a = static_cast<std::int64_t>(armed.armed_by.value),
              .b = goes_on ? 1 : 0,
              .about = about.value,
              .behind = behind});
  call_at_once(parts, node, {tag.layer, Call::Kind::timer, tag.index, kNobody, about, kNoBody, false});
  after_event(parts, event.id(), node);
}

void Calls::start_node(const Parts& parts, NodeId node) {
  RunState& run = parts.run;
  run.awaits_start[node.index()] = false;
  run.hash(kStartHash, node);
  if (run.is_watched())
    run.tell(
        {.kind = RecordKind::start, .event = run.current, .node = node, .a = run.nodes.incarnation(node)});
  const GroupWiring& g = run.group(node);
  for (std::uint16_t h = 1; h < g.height; ++h)
    queue(run, {LayerId{static_cast<std::uint16_t>(g.bottom.value + h)},
                Call::Kind::start,
                0,
                kNobody,
                {},
                kNoBody,
                false});
  if (g.height > 0) make_calls(parts, node, {g.bottom, Call::Kind::start, 0, kNobody, {}, kNoBody, false});
  after_event(parts, run.current, node);
}

void Calls::reschedule_timer(RunState& run, ArmedTimer& timer, LayerId layer, NodeId node, std::uint8_t index,
                             std::uint32_t entry) {
  const EventId former = timer.event;
  schedule_timer(run, timer, layer, node, index, entry);
  if (run.takes_notes())
    run.note({.kind = NoteKind::renumbered, .job = former.value, .message = timer.event});
}

void Calls::reschedule_timers(RunState& run, NodeId node) {
  timers_.for_each(run.wiring(), run.group(node), node,
                   [&](LayerId layer, std::uint8_t timer, ArmedTimer& armed, std::uint32_t entry) {
                     reschedule_timer(run, armed, layer, node, timer, entry);
                   });
}

}  // namespace netsplit
