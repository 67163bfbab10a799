// A packet's arrival is scheduled when it joins the queue of its link. This file corrects those events if
// the sending host dies, or the link gets another speed, before the packet has left.

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

struct ChangedPacket {
  const Network::QueueChange* link = nullptr;
  const Transmitter::Change* change = nullptr;
};

/// The position of the segment that arrives in the event. Nothing for a datagram.
std::optional<std::uint32_t> segment_of(const Event& arrival, const Transits& transits) {
  const EventKind kind = unpack(arrival.tag()).kind;
  if (kind == EventKind::segment) return arrival.data;
  if (kind != EventKind::hop || unpack(transits[arrival.data].tag).kind != EventKind::segment) return {};
  return transits[arrival.data].body.value;
}

std::map<SimTime, SimTime> new_departures(const Network::QueueChange& link) {
  std::map<SimTime, SimTime> times;
  for (const Transmitter::Change& packet : link.packets) times[packet.planned] = packet.leaves;
  return times;
}

/// Gives the link's meter the new times of all its packets.
void note_new_queue(const RunState& run, const Network::QueueChange& link, Bandwidth speed) {
  causes::Note note{.kind = NoteKind::rebooked, .node = link.from, .which = {.peer = link.to}};
  run.note(note);
  note.is_timed = true;
  for (const Transmitter::Change& packet : link.packets) {
    if (packet.leaves == kForever) continue;
    note.waits = packet.starts - run.now();
    note.lasts = packet.leaves - packet.starts;
    note.amount = static_cast<std::int64_t>(std::chrono::duration<double>(note.lasts).count() *
                                            static_cast<double>(speed.bits_per_second) / 8);
    run.note(note);
  }
}

}  // namespace

void Transport::revise_queues(RunState& run, FaultId fault) {
  const std::vector<Network::QueueChange> links = network_.take_queue_changes(run.now());
  if (links.empty()) return;
  std::map<EventId, ChangedPacket> changed;
  for (const Network::QueueChange& link : links) {
    if (run.takes_notes()) note_new_queue(run, link, network_.line_now(link.from, link.to).link.bandwidth);
    for (const Transmitter::Change& packet : link.packets)
      if (packet.arrival != kNoEvent) changed[packet.arrival] = {&link, &packet};
  }

  std::vector<std::pair<Event, ChangedPacket>> packets;
  // The latest new arrival of each connection on each link, by the link's position.
  std::map<std::pair<std::size_t, ConnectionIndex>, SimTime> last_arrivals;
  run.scheduler.revise([&](Event& event) {
    const auto found = changed.find(event.id());
    if (found == changed.end()) return true;
    packets.emplace_back(event, found->second);
    const auto& [link, change] = found->second;
    if (change->leaves == kForever) return false;
    event.time =
        change->leaves + std::min(event.time - change->planned, kForever - change->leaves - Duration{1});
    if (const auto segment = segment_of(event, transits_)) {
      SimTime& last = last_arrivals[{static_cast<std::size_t>(link - links.data()),
                                     streams_.segments[*segment].connection}];
      event.time = last = std::max(last, event.time);
    }
    return true;
  });
  INVARIANT(packets.size() == changed.size(), "each packet in a transmitter has a pending arrival");

  for (const auto& [place, last] : last_arrivals) {
    const Network::QueueChange& link = links[place.first];
    lanes().follow_link(run, place.second, {link.from, link.to}, new_departures(link), last);
  }
  for (const auto& [arrival, packet] : packets) {
    if (packet.change->leaves != kForever) note_new_departure(run, arrival, *packet.link, *packet.change);
    // A segment's messages end with their connection, which counts them.
    else discard(run, arrival, Drop::unsent, segment_of(arrival, transits_) ? kNoFault : fault);
  }
}

void Transport::note_new_departure(RunState& run, const Event& arrival, const Network::QueueChange& link,
                                   const Transmitter::Change& change) {
  const FaultId fault = network_.degraded_by(link.from, link.to);
  const auto segment = segment_of(arrival, transits_);
  EventId message = arrival.id();
  if (segment) message = lanes().message_ending_in(*segment);
  else if (unpack(arrival.tag()).kind == EventKind::hop) message = transits_[arrival.data].message;
  if (fault != kNoFault && segment) lanes().count_delay(run, *segment, fault);
  else if (fault != kNoFault) ++run.effect_of(fault).delayed;
  if (run.takes_notes() && message != kNoEvent)
    run.note({.kind = NoteKind::rebooked,
              .message = message,
              .waits = change.starts - run.now(),
              .lasts = change.leaves - change.starts,
              .fault = fault});
}

void Lanes::follow_link(RunState& run, ConnectionIndex index, std::pair<NodeId, NodeId> link,
                        const std::map<SimTime, SimTime>& departures, SimTime last_arrival) {
  Connection& c = streams_.connections[index];
  if (c.flow.get() == nullptr) return;
  if (streams_.controls_congestion) c.flow->tcp->last_arrival(link) = last_arrival;
  if (link.first != c.from || !c.sends()) return;
  c.flow->sender.move_departures(departures);
  c.flow->wake = kNoEvent;
  look_again(run, index);
}

}  // namespace netsplit
