// Carries out the timeline's steps in a running simulation, and keeps their receipts.

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/invariant.hpp"
#include "sim/run/calls.hpp"
#include "sim/run/faults/faults.hpp"
#include "sim/scenario/node_states.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kStepHash = hash_name("step");
constexpr std::uint64_t kStepEndHash = hash_name("step ends");

template <class... F>
struct Match : F... {
  using F::operator()...;
};
template <class... F>
Match(F...) -> Match<F...>;

/// Whether a step is over as soon as it has acted: it has no end of its own.
bool is_momentary(const Verb& verb) {
  if (const auto* set = std::get_if<verbs::Set>(&verb)) return !set->one_by_one;
  return traits_of(verb).undo == Undo::nothing;
}

}  // namespace

void Faults::begin(const RunState& run) {
  count_up_time(run);
  plan_steps(run, 0);
}

void Faults::plan_steps(const RunState& run, std::size_t first) {
  const Blueprint& blueprint = *run.blueprint;
  marks_seen_.resize(first);
  marks_seen_.resize(blueprint.steps.size());
  timeline_.forget_from(first);
  for (std::size_t s = first; s < blueprint.steps.size(); ++s)
    if (const Step& step = blueprint.scenario.timeline[s];
        step.moment.kind == Moment::Kind::at && blueprint.steps[s].happens)
      timeline_.plan_from_start(step.id, blueprint.steps[s].at);
}

void Faults::plan_after(const RunState& run, Moment::Kind kind, FaultId fault, EventId cause) {
  const auto waiting = run.blueprint->waiting_for.find(fault);
  if (waiting == run.blueprint->waiting_for.end()) return;
  for (const FaultId id : waiting->second) {
    const Step& step = run.blueprint->step(id);
    if (step.moment.kind != kind || marks_seen_[step.id.index()] != 0) continue;
    marks_seen_[step.id.index()] = 1;
    if (!run.blueprint->steps[step.id.index()].happens) continue;
    timeline_.plan({.at = run.scheduler.now() + run.blueprint->steps[step.id.index()].delay,
                    .fault = step.id,
                    .cause = cause});
  }
}

void Faults::plan_after_mark(const RunState& run, const MadeMark& mark, EventId cause) {
  for (const Blueprint::MarkTrigger& trigger : run.blueprint->mark_triggers) {
    if (trigger.layer != mark.layer || trigger.mark != mark.index) continue;
    const Moment& moment = run.blueprint->step(trigger.step).moment;
    if (run.now() - kStart < moment.from || run.now() - kStart >= moment.until) continue;
    if (++marks_seen_[trigger.step.index()] != moment.occurrence) continue;
    timeline_.plan({.at = run.scheduler.now() + run.blueprint->steps[trigger.step.index()].delay,
                    .fault = trigger.step,
                    .cause = cause,
                    .trigger = trigger_of(run, mark)});
  }
}

void Faults::run_step(const Parts& parts) {
  RunState& run = parts.run;
  const DueStep due = timeline_.take();
  run.current = run.scheduler.allocate_id();
  run.ordinal = 0;
  run.hash(hash_name(run.step_of(due.fault).name) ^ (due.undo ? kStepEndHash : kStepHash),
           NodeId{due.occurrence + due.position});
  const EventId step = run.current;
  if (has_lost_disks_) parts.above.count_erased_writes();
  is_in_step_ = true;
  if (due.undo) end_step(parts, due);
  else if (due.position != 0) roll_on(parts, due.fault, due.position, due.occurrence);
  else begin_step(parts, due);
  is_in_step_ = false;
  run.current = step;
  parts.transport.revise_queues(run, due.fault);
  parts.above.after_event(step, kNobody);
}

void Faults::begin_step(const Parts& parts, const DueStep& due) {
  RunState& run = parts.run;
  const Step& step = run.step_of(due.fault);
  const EventId event = run.current;
  if (due.occurrence != 0 && draws_anew(step)) draw_anew(parts, due);
  else if (due.occurrence == 0 && selects_by_state(step.verb)) aim(run, due);
  Receipt& receipt = run.receipts[due.fault.index()];
  ++receipt.begun;
  receipt.first_begin = std::min(receipt.first_begin, run.scheduler.now());
  receipt.last_end = kForever;
  if (run.is_watched())
    run.tell({.kind = RecordKind::fault_begins,
              .event = event,
              .cause = due.cause,
              .fault = due.fault,
              .a = due.occurrence});
  run.judge.on_fault_begins(run.scheduler.now(), due.fault, event);
  // These three build the system, or give it work.
  if (!std::holds_alternative<verbs::Join>(step.verb) && !std::holds_alternative<verbs::Set>(step.verb) &&
      !std::holds_alternative<verbs::Do>(step.verb))
    run.judge.on_disturbance(run.scheduler.now());
  if (step.lasts)
    timeline_.plan({.at = run.scheduler.now() + *step.lasts,
                    .fault = due.fault,
                    .occurrence = due.occurrence,
                    .undo = true,
                    .cause = event});
  if (step.every && due.occurrence + 1 < step.times)
    timeline_.plan({.at = run.scheduler.now() + *step.every,
                    .fault = due.fault,
                    .occurrence = due.occurrence + 1,
                    .cause = event,
                    .trigger = due.trigger});
  act_on(parts, due.fault);
  plan_after(run, Moment::Kind::after_fault, due.fault, event);
  if (is_momentary(step.verb)) ended(run, due.fault);
}

/// The step goes on to other nodes. What still lies on links, or slows or churns nodes, ends where it was;
/// nodes that are down or paused remain so.
void Faults::draw_anew(const Parts& parts, const DueStep& due) {
  RunState& run = parts.run;
  const EventId event = run.current;
  const Undo undo = traits_of(run.step_of(due.fault).verb).undo;
  if (undo == Undo::links || undo == Undo::weather || undo == Undo::speed || undo == Undo::churn)
    end_step(parts, due);
  run.current = event;
  aim(run, due);
}

/// The end of a step with `for`: what it began is undone.
void Faults::end_step(const Parts& parts, const DueStep& due) {
  RunState& run = parts.run;
  if (!run.resolved(due.fault).acts) return ended(run, due.fault);
  const EventId event = run.current;
  const Verb& verb = run.step_of(due.fault).verb;
  const auto undo = [&](Holds::State state) {
    for (const NodeId node : holds_.nodes_of(due.fault)) {
      run.current = event;
      let_go(parts, state, node, due.fault);
    }
    ended_if_over(run, due.fault);  // It may have held nobody.
  };
  switch (traits_of(verb).undo) {
    case Undo::restart: return undo(Holds::State::down);
    case Undo::resume: return undo(Holds::State::paused);
    case Undo::leave: return undo(Holds::State::joined);
    case Undo::join: return undo(Holds::State::absent);
    case Undo::speed: return end_slow(parts, due.fault);
    case Undo::churn: return end_churn(parts, due.fault);
    case Undo::weather: return end_weather(parts, due.fault);
    case Undo::links:
    case Undo::by_itself:
    case Undo::nothing: return end_condition(parts, due.fault);
  }
}

FaultId Faults::act(const Parts& parts, Step step, ResolvedStep where) {
  RunState& run = parts.run;
  const FaultId fault{static_cast<std::uint32_t>(run.receipts.size())};
  step.id = fault;
  if (step.name.empty())
    step.name = std::string(word_of(step.verb)) + "-by-hand-" + fmt::to_string(run.added.size() + 1);
  run.receipts.push_back({.fault = fault});
  if (looks_at_messages(step.verb)) parts.transport.look_at_messages();
  marks_seen_.push_back(0);
  run.added.push_back(
      std::make_shared<const RunState::AddedStep>(RunState::AddedStep{std::move(step), std::move(where)}));
  timeline_.plan({.at = run.scheduler.now(), .fault = fault});
  return fault;
}

void Faults::end_slow(const Parts& parts, FaultId fault) {
  RunState& run = parts.run;
  if (parts.processors.end_slow(run, fault)) ended(run, fault);
}

void Faults::act_on(const Parts& parts, FaultId fault) {
  RunState& run = parts.run;
  const Step& by = run.step_of(fault);
  const ResolvedStep& where = run.resolved(fault);
  if (!where.acts) {
    // A later step may have nothing left to end, such as the restart of a node that did not crash.
    // Expectations are then judged by their claims, so all steps count as if they had acted.
    for (std::uint32_t f = 0; f < run.blueprint->steps.size(); ++f) run.judge.on_fault_effect(FaultId{f});
    const bool ends_by_itself = by.lasts || is_momentary(by.verb);
    if (!ends_by_itself && where.ends != kForever && run.receipts[fault.index()].begun == 1)
      timeline_.plan({.at = std::max(where.ends, run.scheduler.now()),
                      .fault = fault,
                      .undo = true,
                      .cause = run.current});
    return;
  }
  const EventId step = run.current;
  const auto each = [&](auto&& f) {
    for (const NodeId node : where.nodes) {
      run.current = step;
      f(node);
    }
  };
  const auto condition = [&](Condition::Kind kind, LinkChange change) {
    parts.transport.network().begin({.fault = fault,
                                     .kind = kind,
                                     .pairs = where.pairs,
                                     .in_flight = by.in_flight,
                                     .change = std::move(change),
                                     .rejects = rejects_packets(by.verb)});
    if (kind == Condition::Kind::cut) topology_changes(parts);
  };
  const auto end_all = [&](Condition::Kind kind) {
    for (const FaultId other : parts.transport.network().end_all(kind)) {
      ++run.effect_of(fault).ended;
      if (weathers_.count(other) != 0) continue;  // it strikes again
      parts.transport.let_go(run, other);
      ended(run, other);
    }
    if (kind == Condition::Kind::cut) topology_changes(parts);
  };
  const auto end_one = [&](FaultId other) {
    if (parts.transport.network().acts(other)) ++run.effect_of(fault).ended;
    end_condition(parts, other);
  };
  std::visit(
      Match{
          [&](const verbs::Split&) { condition(Condition::Kind::cut, {}); },
          [&](const verbs::Cut&) { condition(Condition::Kind::cut, {}); },
          [&](const verbs::Reset&) { parts.transport.firewall().reset(run, where.pairs, fault); },
          [&](const verbs::Degrade& v) { condition(Condition::Kind::degrade, v.change); },
          [&](const verbs::Hold&) { condition(Condition::Kind::hold, {}); },
          [&](const verbs::Heal& v) {
            v.fault == kNoFault ? end_all(Condition::Kind::cut) : end_one(v.fault);
          },
          [&](const verbs::Release& v) {
            v.fault == kNoFault ? end_all(Condition::Kind::hold) : end_one(v.fault);
          },
          [&](const verbs::Crash& v) {
            each([&](NodeId n) {
              if (!v.closes_connections) parts.transport.lanes().power_off(run, n);
              v.closes_connections ? crash_process(parts, n, fault, v.loses_disk)
                                   : crash(parts, n, fault, v.loses_disk);
              if (v.renames) plan_new_name(run, n, fault);
            });
            if (v.loses_disk) lose_disks(parts, where.nodes);
            // A supervisor decides when its process starts again.
            const auto is_up = [&](NodeId n) { return run.nodes.is_up(n); };
            if (!by.lasts && !where.nodes.empty() &&
                std::all_of(where.nodes.begin(), where.nodes.end(), is_up))
              ended_if_over(run, fault);
          },
          [&](const verbs::Restart& v) {
            if (v.loses_disk) lose_disks(parts, where.nodes);
            each([&](NodeId n) {
              if (v.renames && run.nodes.status(n) == NodeStatus::down) plan_new_name(run, n, fault);
              restart(parts, n, fault);
            });
          },
          [&](const verbs::Pause&) { each([&](NodeId n) { pause(parts, n, fault); }); },
          [&](const verbs::Resume&) { each([&](NodeId n) { resume(parts, n, fault); }); },
          [&](const verbs::Skew& v) { each([&](NodeId n) { skew(parts, n, fault, v); }); },
          [&](const verbs::Set& v) {
            if (v.one_by_one) return roll_on(parts, fault, 0, 0);
            each([&](NodeId n) { configure(parts, n, fault, v); });
            agreement_.settle(run.nodes, run.scheduler.now());
          },
          [&](const verbs::Intrude&) { parts.transport.intrude(fault); },
          [&](const verbs::Slow& v) { parts.processors.begin_slow(run, fault, where.nodes, v.factor); },
          [&](const verbs::Do& v) { each([&](NodeId n) { command(parts, n, fault, v); }); },
          [&](const verbs::Join&) { each([&](NodeId n) { join(parts, n, fault); }); },
          [&](const verbs::Leave& v) {
            each([&](NodeId n) {
              leave(parts, n, fault, v.grace);
              if (v.renames) plan_new_name(run, n, fault);
            });
          },
          [&](const verbs::Churn&) { begin_churn(parts, fault); },
          [&](const verbs::Weather&) { begin_weather(parts, fault); },
          [&](const verbs::Resize& v) {
            each([&](NodeId n) { resize(parts, n, fault, v); });
            if (holds_.nodes_of(fault).empty()) ended_if_over(run, fault);
          },
          [&](const verbs::Move& v) {
            each([&](NodeId n) { move(parts, n, fault, v.away); });
            if (holds_.nodes_of(fault).empty()) ended_if_over(run, fault);  // All were down.
          },
      },
      by.verb);
}

void Faults::ended(RunState& run, FaultId fault) {
  if (fault == kNoFault) return;
  run.receipts[fault.index()].last_end = run.scheduler.now();
  if (run.is_watched()) run.tell({.kind = RecordKind::fault_ends, .event = run.current, .fault = fault});
  run.hash(kStepEndHash ^ hash_name(run.step_of(fault).name), kNobody);
  run.judge.on_fault_ends(run.scheduler.now(), fault, run.current);
  plan_after(run, Moment::Kind::after_fault_end, fault, run.current);
}

void Faults::end_condition(const Parts& parts, FaultId fault) {
  RunState& run = parts.run;
  if (parts.transport.stops_intruding(fault)) return ended(run, fault);
  if (parts.transport.network().end(fault) == 0) return;
  const Verb& verb = run.step_of(fault).verb;
  if (std::holds_alternative<verbs::Split>(verb) || std::holds_alternative<verbs::Cut>(verb))
    topology_changes(parts);
  parts.transport.let_go(run, fault);
  ended(run, fault);
}

void Faults::crash(const Parts& parts, NodeId node, FaultId fault, bool loses_disk) {
  RunState& run = parts.run;
  if (run.nodes.status(node) == NodeStatus::down) {
    hold_too(run, Holds::State::down, node, fault);
    if (!loses_disk) return;
    run.nodes.set_disk_lost(node, true);
    return run.touch(fault, node);
  }
  if (leaving_.contains(node)) {
    run.touch(fault, node);
    finish_leave(parts, node);
  }
  if (!run.nodes.is_up(node)) return keep_absent(run, node, fault);
  run.touch(fault, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::crashed,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = run.nodes.incarnation(node)});
  take_down(parts, node, NodeStatus::down, fault);
  holds_.add(Holds::State::down, node, fault);
  if (loses_disk) run.nodes.set_disk_lost(node, true);
}

/// All disks are gone before the first node returns, so the writes that only they had count as lost.
void Faults::lose_disks(const Parts& parts, const NodeSet& nodes) {
  for (const NodeId node : nodes)
    if (parts.run.nodes.status(node) == NodeStatus::down) parts.run.nodes.set_disk_lost(node, true);
  has_lost_disks_ = true;
  parts.above.count_erased_writes();
}

void Faults::restart(const Parts& parts, NodeId node, FaultId fault) {
  RunState& run = parts.run;
  if (run.nodes.status(node) != NodeStatus::down) return;
  run.touch(fault, node);
  const bool keeps_durable = !run.nodes.has_lost_disk(node);
  run.nodes.set_disk_lost(node, false);
  run.set_status(node, NodeStatus::up);
  topology_changes(parts);
  if (run.is_watched())
    run.tell({.kind = RecordKind::restarted,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = run.nodes.incarnation(node)});
  construct_node(parts, node, keeps_durable);
  parts.calls.start_node(parts, node);
  no_longer_held(run, Holds::State::down, node);
}

void Faults::skew(const Parts& parts, NodeId node, FaultId fault, const verbs::Skew& skew) {
  RunState& run = parts.run;
  Clock& clock = run.nodes.own_clock(node);
  const SimTime now = run.scheduler.now();
  run.touch(fault, node);
  if (skew.step) clock.step(*skew.step);
  if (skew.drift && *skew.drift != clock.drift()) {
    clock.set_drift(*skew.drift, now);
    // Deadlines stand on the node's clock: their true instants have moved.
    parts.calls.reschedule_timers(run, node);
  }
  if (run.is_watched())
    run.tell({.kind = RecordKind::clock,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = clock.drift(),
              .b = skew.step ? ns(*skew.step) : 0});
}

void Faults::configure(const Parts& parts, NodeId node, FaultId fault, const verbs::Set& set) {
  RunState& run = parts.run;
  const LayerId layer = set.format ? kNoLayer : run.layer_named(node, set.layer);
  if (layer == kNoLayer && !set.format) return;
  note_configured(parts, node, set);
  if (set.format) return parts.transport.speak(run, node, fault, *set.format);
  run.touch(fault, node);
  run.stacks.population(layer).configure(run.local(layer, node), set.field, set.value);
  if (run.is_watched())
    run.tell({.kind = RecordKind::configured,
              .index = static_cast<std::uint8_t>(set.field),
              .layer = layer,
              .event = run.current,
              .node = node,
              .fault = fault});
  if (!run.nodes.is_up(node) || run.layer(layer).height >= run.nodes.stopped_from(node)) return;
  // on_start will see the new value.
  if (run.awaits_start[node.index()]) return;
  parts.calls.make_or_keep(
      parts, node,
      {layer, Call::Kind::configured, static_cast<std::uint8_t>(set.field), kNobody, {}, kNoBody, false});
}

void Faults::command(const Parts& parts, NodeId node, FaultId fault, const verbs::Do& verb) {
  RunState& run = parts.run;
  const LayerId layer = run.layer_named(node, verb.layer);
  if (layer == kNoLayer || !run.nodes.is_up(node) || run.nodes.is_paused(node)) return;
  if (run.awaits_start[node.index()]) parts.calls.start_node(parts, node);
  if (!run.nodes.is_up(node) || run.layer(layer).height >= run.nodes.stopped_from(node)) return;
  const auto values = command_values(verb, run.resolved(fault).arguments);
  if (!values) return;
  run.touch(fault, node);
  const CommandInfo& info = run.blueprint->protocols[layer.index()]->commands[verb.command];
  const std::uint32_t occurrence = run.receipts[fault.index()].begun - 1;
  const BodyId body =
      info.store(*values, seed_of_draws(run.step_of(fault), occurrence, run.blueprint->seed), run.bodies);
  run.hash(run.layer(layer).command_hashes[verb.command], node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::command,
              .index = static_cast<std::uint8_t>(verb.command),
              .layer = layer,
              .event = run.current,
              .node = node,
              .fault = fault,
              .body = run.bodies.body(body)});
  parts.calls.make_or_keep(
      parts, node,
      {layer, Call::Kind::command, static_cast<std::uint8_t>(verb.command), kNobody, {}, body, true});
}

}  // namespace netsplit
