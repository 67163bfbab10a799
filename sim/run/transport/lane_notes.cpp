// Notes about messages on lanes. Records show only that such a message was sent and that it arrived.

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

}  // namespace

void Lanes::note_sending(const RunState& run, ConnectionIndex index, std::uint32_t message) {
  Connection& c = streams_.connections[index];
  const Transit& sent = transport_.transits()[message];
  c.last_message = sent.message;
  if (sent.has_left) return;
  // After a loss, the sender waits for its retransmission before it sends anything new.
  if (c.sends() && c.last_stall && c.last_stall->time >= c.sender.stuck_since() && !c.sender.wakes_at())
    return run.note({.kind = NoteKind::stalled,
                     .node = c.to,
                     .message = sent.message,
                     .drop = static_cast<std::uint8_t>(c.last_stall->why),
                     .fault = c.last_stall->fault});
  if (c.sends()) return run.note(lane_note(NoteKind::wait, c, sent.message));
  if (c.handshake_lost_to == kNoFault) return;
  const Drop why = transport_.reaches(run, c.from, c.to) ? Drop::degraded : Drop::cut;
  run.note({.kind = NoteKind::stalled,
            .node = c.to,
            .message = sent.message,
            .drop = static_cast<std::uint8_t>(why),
            .fault = c.handshake_lost_to});
}

/// A message holds its lane from its first fragment to its last.
void Lanes::note_fragment(const RunState& run, ConnectionIndex index, const Fragment& fragment) {
  if (fragment.again || fragment.message == kFin) return;
  Transit& sent = transport_.transits()[fragment.message];
  sent.has_left = true;
  if (fragment.first && fragment.last && sent.sent == run.now()) return;
  if (fragment.first) run.note(lane_note(NoteKind::take, streams_.connections[index], sent.message));
  if (fragment.last) run.note(lane_note(NoteKind::release, streams_.connections[index], sent.message));
}

void Lanes::note_crossing(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                          std::uint32_t bytes, const Fate& fate) const {
  const Segment& segment = streams_.segments[number];
  const auto& messages = streams_.connections[segment.connection].messages;
  Transport::Offered packet{link.first, link.second, bytes};
  if (segment.kind == Segment::Kind::fragment &&
      std::find(messages.begin(), messages.end(), segment.fragment.message) != messages.end()) {
    packet.message = transport_.transits()[segment.fragment.message].message;
    // A repeated fragment may be needless, so its times are not those of the message.
    packet.is_fragment = !segment.fragment.last || segment.fragment.again;
  }
  transport_.note_crossing(run, packet, fate);
}

void Lanes::note_stall(const RunState& run, std::uint32_t number, Drop why, FaultId fault) {
  if (!run.takes_notes()) return;
  const Segment& segment = streams_.segments[number];
  streams_.connections[segment.connection].last_stall = {run.now(), why, fault};
  const Connection& c = streams_.connections[segment.connection];
  const auto* first = c.state == Connection::State::opening ? c.messages.begin() : c.messages.end();
  if (segment.kind == Segment::Kind::fragment)
    first = std::find(c.messages.begin(), c.messages.end(), segment.fragment.message);
  const auto drop = static_cast<std::uint8_t>(why);
  // Messages arrive in order, so the later ones wait too.
  for (const auto* message = c.messages.end(); message != first;) {
    Transit& waiting = transport_.transits()[*--message];
    if (std::exchange(waiting.stall, static_cast<std::uint8_t>(drop + 1)) == drop + 1) break;
    run.note({.kind = NoteKind::stalled,
              .node = segment.from == c.from ? c.to : c.from,
              .message = waiting.message,
              .drop = drop,
              .fault = fault});
  }
}

}  // namespace netsplit
