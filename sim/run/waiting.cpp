// Layers that wait: a protocol whose send buffer is full hears nothing more until there is room. What comes
// for it meanwhile is kept, in order.

#include <algorithm>
#include <utility>

#include "sim/run/calls.hpp"

namespace netsplit {

void Calls::make_or_keep(const Parts& parts, NodeId node, const PendingCall& call) {
  RunState& run = parts.run;
  if (waits(run, node, call.layer)) return keep_waiting(run, node, call);
  make_calls(parts, node, call);
  parts.above.after_event(run.current, node);
}

std::size_t Calls::kept(NodeId node) const {
  std::size_t events = 0;
  for (auto layer = waiting_.lower_bound({node, LayerId{0}});
       layer != waiting_.end() && layer->first.first == node; ++layer)
    events += layer->second.kept.size();
  return events;
}

void Calls::send_blocked(RunState& run, NodeId node, LayerId layer, NodeId to) {
  ++waiting_[{node, layer}].full;
  run.nodes.set_waits(node, true);
  if (run.is_watched())
    run.tell(
        {.kind = RecordKind::send_blocked, .layer = layer, .event = run.current, .node = node, .other = to});
}

void Calls::send_resumed(const Parts& parts, NodeId node, LayerId layer, NodeId to) {
  RunState& run = parts.run;
  const auto found = waiting_.find({node, layer});
  if (found == waiting_.end() || --found->second.full != 0) return;
  if (run.is_watched())
    run.tell(
        {.kind = RecordKind::send_resumed, .layer = layer, .event = run.current, .node = node, .other = to});
  go_on(parts, node, layer);
}

void Calls::stream_broken(const Parts& parts, NodeId from, NodeId to, const std::vector<LayerId>& users) {
  RunState& run = parts.run;
  const EventId event = run.current;
  for (const LayerId layer : users) {
    if (!run.nodes.is_up(from) || run.layer(layer).height >= run.nodes.stopped_from(from)) continue;
    run.current = event;
    make_or_keep(parts, from, {layer, Call::Kind::broken, 0, to, {}, kNoBody, false});
  }
  run.current = event;
}

void Calls::tell_connection(const Parts& parts, NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                            const ConnectionNews& news, bool in_handler) {
  RunState& run = parts.run;
  const EventId event = run.current;
  for (const LayerId layer : layers) {
    if (layer == kNoLayer || !run.nodes.is_up(node) ||
        run.layer(layer).height >= run.nodes.stopped_from(node))
      continue;
    const PendingCall call{layer, Call::Kind::connection, 0, peer, {}, run.bodies.store(news), true};
    run.current = event;
    if (in_handler) queue(run, call);
    else make_or_keep(parts, node, call);
  }
  run.current = event;
}

void Calls::keep_waiting(RunState& run, NodeId node, LayerId layer, const Event& event, Duration took) {
  waiting_[{node, layer}].kept.push_back(
      {.event = event, .call = {}, .is_event = true, .took = took, .cause = run.current});
  if (run.is_watched())
    run.tell({.kind = RecordKind::parked, .layer = layer, .event = event.id(), .node = node});
}

void Calls::keep_waiting(RunState& run, NodeId node, PendingCall call) {
  // Another hearer may use the body before this one does.
  if (call.body != kNoBody && !call.last_use) call.body = run.bodies.duplicate(call.body);
  call.last_use = call.body != kNoBody;
  waiting_[{node, call.layer}].kept.push_back(
      {.event = {}, .call = call, .is_event = false, .took = Duration{0}, .cause = run.current});
}

/// Handles what was kept, in the order in which it came, until the layer has to wait again.
void Calls::go_on(const Parts& parts, NodeId node, LayerId layer) {
  RunState& run = parts.run;
  for (auto found = waiting_.find({node, layer}); found != waiting_.end() && found->second.full == 0;
       found = waiting_.find({node, layer})) {
    if (found->second.kept.empty()) {
      waiting_.erase(found);
      const auto other = waiting_.lower_bound({node, LayerId{0}});
      run.nodes.set_waits(node, other != waiting_.end() && other->first.first == node);
      return;
    }
    const KeptBack kept = found->second.kept.front();
    found->second.kept.pop_front();
    if (!kept.is_event) {
      run.current = kept.cause;
      if (run.takes_notes()) note_call(run, node, kept.call);
      make_calls(parts, node, kept.call);
      parts.above.after_event(run.current, node);
      continue;
    }
    const Tag tag = unpack(kept.event.tag());
    run.current = kept.event.id();
    if (carries_message(tag.kind)) {
      let_in(parts, kept.event, tag, kept.took);
    } else if (TimerSlot* const slot = slot_of(kept.event, tag); is_awaited(slot, kept.event)) {
      go_off(parts, kept.event, tag, slot);
    }
  }
}

void Calls::end_waiting(const Parts& parts, NodeId node, std::uint16_t from_height, Drop why, FaultId fault) {
  RunState& run = parts.run;
  if (!run.nodes.waits(node)) return;
  for (auto it = waiting_.lower_bound({node, LayerId{0}}); it != waiting_.end() && it->first.first == node;) {
    const LayerId layer = it->first.second;
    if (run.layer(layer).height < from_height) {
      ++it;
      continue;
    }
    const std::deque<KeptBack> gone = std::move(it->second.kept);
    it = waiting_.erase(it);
    for (const KeptBack& kept : gone) {
      if (!kept.is_event) {
        if (kept.call.body != kNoBody) run.bodies.release(kept.call.body);
        continue;
      }
      parts.transport.discard(run, kept.event, why, fault);
    }
    parts.transport.lanes().stop_waiting(node, layer);
  }
  const auto other = waiting_.lower_bound({node, LayerId{0}});
  run.nodes.set_waits(node, other != waiting_.end() && other->first.first == node);
}

}  // namespace netsplit
