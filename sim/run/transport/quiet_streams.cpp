// The short path of remoting. On healthy links, TCP only keeps messages in order, so a message needs no
// acknowledgement and no timer. A fault turns the stream into a connection that simulates each packet.

#include <algorithm>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/remoting.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {

/// A quiet stream has only seen the links without their faults.
Duration Remoting::round_trip(RemoteStreamId id) const {
  return transport_.network().own_mean_delay(sender(id), target(id)) +
         transport_.network().own_mean_delay(target(id), sender(id));
}

void Remoting::check_links(RemoteStreamId id) {
  const Network& network = transport_.network();
  association(id).checked_at = static_cast<std::uint32_t>(network.changes());
  association(id).has_healthy_links =
      !transport_.is_routed() && network.only_delays(sender(id), target(id)) &&
      network.only_delays(target(id), sender(id)) && round_trip(id) < kTimeoutBounds.least;
}

bool Remoting::has_healthy_links(RemoteStreamId id) {
  if (association(id).checked_at != static_cast<std::uint32_t>(transport_.network().changes()))
    check_links(id);
  return association(id).has_healthy_links;
}

/// Opens a closed stream without events, if nothing can delay its connect or its handshake. Returns the time
/// that they take. Requires healthy links.
std::optional<Duration> Remoting::connect_quietly(RunState& run, RemoteStreamId id) {
  const NodeId from = sender(id), to = target(id);
  const auto may_connect = [&](RemoteStreamId each) {
    const auto* const closed = std::get_if<Association::Closed>(&stream(each));
    return closed != nullptr && closed->restart_at <= run.now();
  };
  const Duration trip = round_trip(id);
  if (!may_connect(id) || !transport_.addresses().are_plain() || !run.nodes.is_up(to) ||
      run.nodes.is_paused(to) || !accepts_connections(run, to) ||
      3 * trip >= std::min(settings(from).connection_timeout, settings(from).handshake_timeout))
    return {};
  const RemoteStreamId back = associate(run, to, from);
  for (const RemoteStreamId side : {id, back})
    for (const RemoteStreamId each : both_streams(side))
      if (!may_connect(each) && !std::holds_alternative<Association::Quiet>(stream(each))) return {};

  association(back).meet(run.nodes.incarnation(from));
  stream(id) = Association::Quiet{};
  if (association(id).peer_life) return trip;
  association(id).meet(run.nodes.incarnation(to));
  // The peer replies to the handshake on its own control stream.
  note_use(run, back);
  if (!may_connect(back)) return 2 * trip;
  stream(back) = Association::Quiet{.last_arrival = run.now() + 3 * trip};
  return 3 * trip;
}

bool Remoting::fits_initial_window(RemoteStreamId id, std::int64_t bytes) const {
  if (const auto* const quiet = std::get_if<Association::Quiet>(&stream(id)))
    for (std::uint32_t i = 0, number = quiet->newest; i < quiet->in_flight; ++i) {
      bytes += associations_.in_flight[number].bytes;
      number = associations_.in_flight[number].previous;
    }
  return bytes <= kInitialWindowBytes;
}

/// Returns false, and sends nothing, if the message needs a connection.
bool Remoting::send_quietly(RunState& run, RemoteStreamId id, const PacketKey& key, std::uint32_t tag,
                            BodyId body, const LeavingMessage& leaving) {
  if (leaving.bytes > run.blueprint->scenario.network.streams.fragment.count || !has_healthy_links(id))
    return false;
  if (streams_.controls_congestion && !fits_initial_window(id, leaving.bytes)) return false;
  const std::optional<Duration> set_up =
      std::holds_alternative<Association::Quiet>(stream(id)) ? Duration{0} : connect_quietly(run, id);
  if (!set_up) return false;

  auto& quiet = std::get<Association::Quiet>(stream(id));
  const auto bytes = static_cast<std::uint32_t>(std::max<std::int64_t>(leaving.bytes, 1));
  const Fate fate = transport_.network().send(key, bytes);
  const EventId message = run.scheduler.next_id();
  quiet.last_arrival = std::max(quiet.last_arrival, key.sent + *set_up + fate.delay);
  quiet.newest = associations_.in_flight.add({message, key.sent, id, quiet.newest, tag, bytes, body});
  ++quiet.in_flight;
  run.scheduler.schedule(quiet.last_arrival, pack(EventKind::segment, kQuietSegment, kNoLayer), key.to,
                         quiet.newest);
  if (transport_.is_observed(run)) {
    Record told = leaving.record(key.from, key.to);
    told.event = message;
    told.a = ns(quiet.last_arrival - key.sent);
    transport_.announce(run, key, tag, body, told);
    if (run.takes_notes()) transport_.note_crossing(run, {key.from, key.to, bytes, message}, fate);
  }
  // A retransmission may overtake a packet from the tail of the delay's distribution.
  if (fate.delay >= kTimeoutBounds.least) activate(run, id);
  return true;
}

void Remoting::arrive_quietly(RunState& run, Above above, const Event& event) {
  if (const QuietMessage& m = associations_.in_flight[event.data]; !m.segment && !has_healthy_links(m.stream))
    activate(run, m.stream);
  const QuietMessage m = associations_.in_flight.take(event.data);
  if (m.segment) {
    // Observers know the event's number as that of the message, which the packet may not deliver.
    run.current = run.scheduler.allocate_id();
    return transport_.lanes().arrive_segment(
        run, above,
        Event::make(event.time, run.current, pack(EventKind::segment, 0, kNoLayer), event.node, *m.segment));
  }
  --std::get<Association::Quiet>(stream(m.stream)).in_flight;
  const Event delivery = Event::make(event.time, m.id, m.tag, event.node,
                                     m.body == kNoBody ? sender(m.stream).value : m.body.value);
  transport_.deliver(run, above, delivery, unpack(m.tag));
}

/// Returns the connection of a stream that is not closed. Quiet messages in flight become its outstanding
/// fragments, with their original times and events.
ConnectionIndex Remoting::activate(RunState& run, RemoteStreamId id) {
  const Association::Outbound before = stream(id);
  INVARIANT(!std::holds_alternative<Association::Closed>(before), "a closed stream must connect first");
  if (const auto* const active = std::get_if<Association::Active>(&before)) return active->connection;
  const ConnectionIndex index = add_connection(run, id);
  Connection& c = streams_.connections[index];
  c.state = Connection::State::open;
  c.flow.make().sender.follow_linux({});
  c.flow->sender.limit_timeout(settings(c.from).tcp_rto_max);
  c.flow->sender.assume_round_trip(round_trip(id));
  const auto* const quiet = std::get_if<Association::Quiet>(&before);
  if (quiet == nullptr) return index;

  c.known = true;
  c.in_flight = quiet->in_flight;
  std::vector<std::uint32_t> in_flight(quiet->in_flight, quiet->newest);
  for (std::size_t i = in_flight.size(); i > 1; --i)
    in_flight[i - 2] = associations_.in_flight[in_flight[i - 1]].previous;
  for (const std::uint32_t number : in_flight) {
    QuietMessage& m = associations_.in_flight[number];
    const std::uint32_t message = streams_.messages.add(
        {.id = m.id, .sent = m.sent, .tag = m.tag, .body = m.body, .bytes = m.bytes, .has_left = true});
    c.messages.push_back(message);
    const Fragment fragment = c.flow->sender.adopt(message, Bytes{m.bytes}, m.sent);
    m.segment = streams_.segments.add(
        {.kind = Segment::Kind::fragment, .connection = index, .from = c.from, .fragment = fragment});
  }
  transport_.lanes().look_again(run, index);
  return index;
}

void Remoting::activate_all(RunState& run, const std::function<bool(NodeId, NodeId)>& is_chosen) {
  for (RemoteStreamId id = 0; id < 2 * associations_.all.size(); ++id)
    if (!std::holds_alternative<Association::Closed>(stream(id)) && is_chosen(sender(id), target(id)))
      activate(run, id);
}

void Remoting::try_to_quieten(RunState& run, ConnectionIndex index) {
  const Connection& c = streams_.connections[index];
  const RemoteStreamId id = c.remote()->stream;
  if (c.in_flight != 0 || !c.known || !c.messages.empty() || !c.flow->sender.is_done() ||
      !has_healthy_links(id))
    return;
  // A quiet stream would forget its window.
  if (streams_.controls_congestion && c.flow->sender.congestion_window()->has_grown()) return;
  transport_.lanes().abandon(run, index);
  stream(id) = Association::Quiet{};
}

}  // namespace netsplit
