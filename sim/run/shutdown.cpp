// SIGTERM, and processes under a supervisor. After SIGTERM, each layer gets its on_leave, from the top down.
// A layer may delay the next one. The process ends after the last.

#include <algorithm>

#include "sim/run/calls.hpp"

namespace netsplit {
namespace {

PendingCall plain_call(LayerId layer, Call::Kind kind, std::uint8_t index = 0) {
  return {layer, kind, index, kNobody, {}, kNoBody, false};
}

}  // namespace

void Calls::terminate(const Parts& parts, NodeId node) {
  RunState& run = parts.run;
  if (run.is_supervised(node)) queue(run, plain_call(run.group(node).bottom, Call::Kind::leave));
  begin_shutdown(run, node, kNoLayer);
  make_queued(parts, node);
}

void Calls::begin_shutdown(RunState& run, NodeId node, LayerId by) {
  const Shutdown shutdown{std::min(run.group(node).height, run.nodes.stopped_from(node))};
  if (!shutdowns_.emplace(node, shutdown).second) return;
  if (by != kNoLayer && run.is_watched())
    run.tell({.kind = RecordKind::sigterm, .event = run.current, .node = node});
  queue_next_leave(run, node);
}

void Calls::queue_next_leave(const RunState& run, NodeId node) {
  queue(run, plain_call(run.group(node).bottom, Call::Kind::stop, kNextLeave));
}

void Calls::continue_shutdown(const Parts& parts, NodeId node) {
  const RunState& run = parts.run;
  const auto found = shutdowns_.find(node);
  if (found == shutdowns_.end() || found->second.is_delayed) return;
  // The calls that the last layer has caused come first.
  const auto is_next_leave = [](const PendingCall& call) {
    return call.kind == Call::Kind::stop && call.index == kNextLeave;
  };
  const auto waiting = calls_.begin() + static_cast<std::ptrdiff_t>(next_call_);
  if (std::any_of(waiting, calls_.end(), is_next_leave)) return;
  if (waiting != calls_.end()) return queue_next_leave(run, node);

  const LayerId bottom = run.group(node).bottom;
  const bool is_paused = run.nodes.is_paused(node);
  if (is_paused && run.handles_sigterm(node))
    return postponed_[node].push_back(plain_call(bottom, Call::Kind::stop, kNextLeave));
  std::uint16_t& height = found->second.height;
  height = std::min(height, run.nodes.stopped_from(node));
  if (is_paused || height == (run.is_supervised(node) ? 1 : 0)) {
    parts.above.end_process(node, false);
    node_ended_ = !run.nodes.is_up(node);
    return;
  }
  queue(run, plain_call(LayerId{static_cast<std::uint16_t>(bottom.value + --height)}, Call::Kind::leave));
  queue_next_leave(run, node);
}

void Calls::apply_signal(const Parts& parts, const Effect& effect, NodeId node, LayerId layer) {
  RunState& run = parts.run;
  if (effect.kind == Effect::Kind::delay_exit || effect.kind == Effect::Kind::allow_exit) {
    const auto found = shutdowns_.find(node);
    if (found == shutdowns_.end() || found->second.height != run.layer(layer).height) return;
    found->second.is_delayed = effect.kind == Effect::Kind::delay_exit;
    if (!found->second.is_delayed) queue_next_leave(run, node);
  } else if (!run.layer(layer).supervises) {
    // A layer in the middle of a stack is a part of the process. It can only stop the layers above it.
    apply_stop(parts, node, layer);
    queue(run, plain_call(layer, Call::Kind::process_ended));
  } else if (effect.kind == Effect::Kind::terminate_above) {
    begin_shutdown(run, node, layer);
  } else {
    parts.above.end_process(node, false);
    node_ended_ = !run.nodes.is_up(node);
  }
}

void Calls::stop_process(const Parts& parts, NodeId node, bool has_failed) {
  const LayerId supervisor = parts.run.group(node).bottom;
  if (has_failed) insert(failed_processes_, node);
  stop_above(parts, node, supervisor);
  queue(parts.run, plain_call(supervisor, Call::Kind::process_ended));
}

void Calls::forget_process(RunState& run, NodeId node) {
  shutdowns_.erase(node);
  erase(failed_processes_, node);
  if (const auto calls = postponed_.extract(node))
    for (const PendingCall& call : calls.mapped())
      if (call.last_use && call.body != kNoBody) run.bodies.release(call.body);
}

void Calls::make_postponed(const Parts& parts, NodeId node) {
  const auto calls = postponed_.extract(node);
  if (!calls) return;
  calls_.append_range(calls.mapped());
  make_queued(parts, node);
}

/// The node goes down, as its handler wants, and comes back by itself if the handler says when.
void Calls::apply_exit(const Parts& parts, const Effect& e, NodeId node, LayerId layer) {
  RunState& run = parts.run;
  if (run.is_watched())
    run.tell({.kind = RecordKind::exited, .layer = layer, .event = run.current, .node = node, .a = e.a});
  const LocalTime back = run.nodes.local(node, run.scheduler.now()) + Duration{e.a};
  run.layer(layer).supervises ? parts.above.crash(node) : parts.above.end_process(node, true);
  node_ended_ = true;
  if (e.a < 0 || run.nodes.is_up(node)) return;
  const SimTime at = run.nodes.has_clocks() ? run.nodes.clock(node).when(back, run.scheduler.now())
                                            : run.scheduler.now() + Duration{e.a};
  run.scheduler.schedule(at, pack(EventKind::restart, 0, kNoLayer), node, run.nodes.incarnation(node));
}

}  // namespace netsplit
