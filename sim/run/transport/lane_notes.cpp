// Notes and records about messages that wait on lanes. No event of a run depends on whether it is watched.

#include <algorithm>

#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

causes::Note lane_note(NoteKind kind, const Connection& c, EventId message) {
  return {.kind = kind,
          .index = causes::kLane,
          .node = c.from,
          .which = {.label = c.lane, .peer = c.to},
          .message = message};
}

causes::Note stall_note(const Connection::Stall& stall, NodeId unreached, EventId message) {
  return {.kind = NoteKind::stalled,
          .node = unreached,
          .message = message,
          .drop = static_cast<std::uint8_t>(stall.why),
          .fault = stall.fault};
}

bool is_random_loss(Drop why) {
  return why == Drop::loss || why == Drop::degraded || why == Drop::queue_full || why == Drop::corrupted;
}

}  // namespace

/// Returns the loss that keeps the connection from sending anything new.
std::optional<Connection::Stall> Lanes::stall_of(const Connection& c) const {
  if (!c.last_stall) return {};
  if (c.sends() && (c.last_stall->time < c.flow->sender.stuck_since() || c.flow->sender.wakes_at() ||
                    c.flow->sender.is_done()))
    return {};
  // A single loss only shrinks the congestion window.
  if (c.sends() && streams_.controls_congestion && is_random_loss(c.last_stall->why) &&
      !c.flow->sender.is_backed_off())
    return {};
  // A later cut keeps the connection silent too, even if no retransmission falls into it.
  for (const FaultId cut :
       {transport_.network().cut_of(c.from, c.to), transport_.network().cut_of(c.to, c.from)})
    if (cut != kNoFault && c.last_stall->fault != kNoFault && !transport_.is_routed())
      return Connection::Stall{c.last_stall->time, Drop::cut, cut};
  return c.sends() || c.remote() || c.handshake_lost_to != kNoFault ? c.last_stall : std::nullopt;
}

void Lanes::note_sending(RunState& run, ConnectionIndex index, std::uint32_t message,
                         std::optional<Connection::Stall> stall) {
  Connection& c = streams_.connections[index];
  StreamMessage& sent = streams_.messages[message];
  c.last_message = sent.id;
  if (sent.has_left) return;
  if (run.takes_notes() && stall) run.note(stall_note(*stall, c.to, sent.id));
  else if (run.takes_notes() && c.sends()) run.note(lane_note(NoteKind::wait, c, sent.id));
  if (!stall || stall->fault == kNoFault || stall->why == Drop::none) return;
  hold(run, c, sent, stall->fault);
  if (!c.remote()) return;
  sent.delayed_by = stall->fault;
  ++run.effect_of(stall->fault).delayed;
}

void Lanes::hold(RunState& run, const Connection& c, StreamMessage& message, FaultId fault) {
  if (std::exchange(message.is_held, true)) return;
  ++streams_.held;
  if (!run.is_watched()) return;
  const Tag tag = unpack(message.tag);
  run.tell({.kind = RecordKind::held,
            .index = tag.index,
            .layer = tag.layer,
            .event = message.id,
            .node = c.to,
            .other = c.from,
            .fault = fault});
}

StreamMessage Lanes::take_message(std::uint32_t message) {
  if (streams_.messages[message].is_held) --streams_.held;
  return streams_.messages.take(message);
}

/// A message holds its lane from its first fragment to its last.
void Lanes::note_fragment(const RunState& run, ConnectionIndex index, const Fragment& fragment) {
  if (fragment.again || is_stream_signal(fragment.message)) return;
  const StreamMessage& sent = streams_.messages[fragment.message];
  if (fragment.first && fragment.last && sent.sent == run.now()) return;
  if (fragment.first) run.note(lane_note(NoteKind::take, streams_.connections[index], sent.id));
  if (fragment.last) run.note(lane_note(NoteKind::release, streams_.connections[index], sent.id));
}

void Lanes::note_crossing(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                          std::uint32_t bytes, const Fate& fate) const {
  const Segment& segment = streams_.segments[number];
  const auto& messages = streams_.connections[segment.connection].messages;
  Transport::Offered packet{link.first, link.second, bytes};
  if (segment.kind == Segment::Kind::fragment && std::ranges::contains(messages, segment.fragment.message)) {
    packet.message = streams_.messages[segment.fragment.message].id;
    // A repeated fragment may be needless, so its times are not those of the message.
    packet.is_fragment = !segment.fragment.last || segment.fragment.again;
  }
  transport_.note_crossing(run, packet, fate);
  // The messages of a connection that is not open yet wait for the answer to its handshake.
  if (segment.kind == Segment::Kind::accept && fate.fault != kNoFault && fate.drop == Drop::none &&
      streams_.connections[segment.connection].state == Connection::State::opening)
    for (const std::uint32_t waiting : messages)
      transport_.note_crossing(run, {link.first, link.second, 0, streams_.messages[waiting].id},
                               {.fault = fate.fault});
}

EventId Lanes::message_ending_in(std::uint32_t number) const {
  const Segment& segment = streams_.segments[number];
  const Fragment& fragment = segment.fragment;
  const bool ends_one =
      segment.kind == Segment::Kind::fragment && fragment.last && !fragment.again &&
      std::ranges::contains(streams_.connections[segment.connection].messages, fragment.message);
  return ends_one ? streams_.messages[fragment.message].id : kNoEvent;
}

void Lanes::note_stall(RunState& run, std::uint32_t number, Drop why, FaultId fault) {
  const Segment& segment = streams_.segments[number];
  Connection& c = streams_.connections[segment.connection];
  const Connection::Stall stall{run.now(), why, fault};
  c.last_stall = stall;
  watch_lone_fragment(run, segment.connection);
  const auto* first = c.state == Connection::State::opening ? c.messages.begin() : c.messages.end();
  if (segment.kind == Segment::Kind::fragment)
    first = is_stream_signal(segment.fragment.message) && c.remote()
                ? c.messages.end() - c.remote()->waiting
                : std::find(c.messages.begin(), c.messages.end(), segment.fragment.message);
  // A large message that loses one of its fragments keeps moving.
  const bool holds = fault != kNoFault && why != Drop::none && (why == Drop::cut || segment.fragment.last);
  const auto code = static_cast<std::uint8_t>(static_cast<int>(why) + 1);
  // Messages arrive in order, so the later ones wait too.
  const auto* message = c.messages.end();
  // Those that have not left wait for the congestion window instead.
  if (c.sends() && streams_.controls_congestion && is_random_loss(why))
    message -= std::min(message - first, static_cast<std::ptrdiff_t>(c.flow->sender.unsent()));
  while (message != first) {
    StreamMessage& waiting = streams_.messages[*--message];
    const bool is_known = std::exchange(waiting.stall, code) == code;
    if (is_known && (waiting.is_held || !holds)) break;
    if (!is_known && run.takes_notes())
      run.note(stall_note(stall, segment.from == c.from ? c.to : c.from, waiting.id));
    if (holds) hold(run, c, waiting, fault);
  }
}

std::vector<BackedOffConnection> Transport::backed_off(NodeId from) const {
  std::vector<BackedOffConnection> found;
  const auto own = streams_.of_node.find(from);
  if (own == streams_.of_node.end()) return found;
  for (const ConnectionIndex index : own->second) {
    const Connection& c = streams_.connections[index];
    if (c.from != from || c.state != Connection::State::open || !c.waits_after_timeout() ||
        !c.flow->sender.is_backed_off() || !c.last_stall)
      continue;
    // No retransmission reaches a former address.
    if (c.to_address != addresses_.own(c.to)) continue;
    // A retransmission that is in flight may end the wait.
    const auto deadline = c.flow->sender.deadline();
    if (!deadline || c.in_flight != 0) continue;
    found.push_back({c.to, *c.last_stall, *deadline, {}});
    for (const std::uint32_t message : c.messages)
      found.back().messages.push_back(streams_.messages[message].id);
  }
  return found;
}

std::size_t Transport::held_messages() const {
  std::size_t count = streams_.held;
  for (const auto& [fault, packets] : held_)
    count += static_cast<std::size_t>(
        std::ranges::count_if(packets, [&](const Held& held) { return !is_segment(held.event); }));
  return count;
}

}  // namespace netsplit
