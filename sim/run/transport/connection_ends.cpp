// How ways between nodes end: broken, closed, or gone with a node.

#include <algorithm>

#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kBrokenHash = hash_name("stream broken");
constexpr std::uint64_t kEndedHash = hash_name("connection ended");

/// Forgets what a node knows by that kind of key, which begins with it.
template <class All, class Key>
void forget_from(NodeId node, const Key& first, All& all) {
  auto it = all.lower_bound(first);
  while (it != all.end() && node == [&] {
    if constexpr (requires { it->second; }) return it->first.first;
    else return std::get<0>(*it);
  }())
    it = all.erase(it);
}

}  // namespace

/// The connection does not serve any more, and its users at the sender are told.
void Lanes::break_stream(RunState& run, Above above, ConnectionIndex index, ConnectionEnd why) {
  Connection& c = streams_.connections[index];
  if (c.two_way()) return end_connection(run, above, index, why);
  if (c.remote()) return transport_.remoting().on_failed(run, index);
  const NodeId from = c.from, to = c.to;
  const std::vector<LayerId> users = c.flow->users.to_vector();
  ++c.in_flight;  // it stays until all is done
  run.hash(kBrokenHash + to.value, from);
  if (run.takes_notes()) run.note({.kind = NoteKind::connection, .message = c.last_message});
  if (run.is_watched())
    run.tell({.kind = RecordKind::stream_broken,
              .event = run.current,
              .node = from,
              .other = to,
              .fault = c.reset_by,
              .a = static_cast<std::int64_t>(c.messages.size())});
  abandon(run, index);
  room_again(run, above, index);
  above.stream_broken(from, to, users);
  --streams_.connections[index].in_flight;
  settle(run, index);
}

/// The same of a connection that both ends share: the way's sender hears no more of it. It hears nothing if
/// it was never connected by being asked, or has closed it itself.
void Lanes::end_connection(RunState& run, Above above, ConnectionIndex way, ConnectionEnd why) {
  Connection& c = streams_.connections[way];
  if (c.state == Connection::State::over) return;
  const NodeId node = c.from, peer = c.to;
  const bool is_told = c.state == Connection::State::opening || c.state == Connection::State::open;
  const std::vector<LayerId> users = c.flow->users.to_vector();
  const ConnectionNews news{.kind = ConnectionNews::Kind::ended, .lane = c.lane, .why = why};
  if (is_told) tell_end(run, c, why);
  c.forget_waiting();
  let_go_of(run, way);
  if (is_told) above.tell_now(node, users, peer, news);
}

void Lanes::stop_using(RunState& run, NodeId node, std::uint16_t from_height) {
  const auto found = streams_.of_node.find(node);
  if (found == streams_.of_node.end()) return;
  const std::vector<ConnectionIndex> all = found->second;
  for (const ConnectionIndex way : all) {
    Connection& c = streams_.connections[way];
    if (c.from != node || !c.two_way() || c.flow->users.empty()) continue;
    // They keep their places, as what they have sent is counted by them.
    for (LayerId& user : c.flow->users)
      if (user != kNoLayer && run.layer(user).height >= from_height) user = kNoLayer;
    const bool is_used =
        std::any_of(c.flow->users.begin(), c.flow->users.end(), [](LayerId l) { return l != kNoLayer; });
    if (!is_used) shut(run, way);
  }
}

void Lanes::tell_end(RunState& run, const Connection& c, ConnectionEnd why) {
  run.hash(kEndedHash + c.to.value, c.from);
  if (run.takes_notes()) run.note({.kind = NoteKind::connection, .message = c.last_message});
  if (run.is_watched())
    run.tell({.kind = RecordKind::connection_ended,
              .index = static_cast<std::uint8_t>(why),
              .event = run.current,
              .node = c.from,
              .other = c.to,
              .fault = c.state == Connection::State::opening ? c.handshake_lost_to : c.reset_by,
              .a = static_cast<std::int64_t>(c.messages.size()),
              .b = static_cast<std::int64_t>(c.lane.second_word()),
              .about = c.lane.first_word()});
}

/// The sender of the way knows nothing of the connection any more: neither what it sends nor what comes back.
void Lanes::let_go_of(RunState& run, ConnectionIndex way) {
  const ConnectionIndex back = streams_.connections[way].two_way()->back;
  if (back != kNoConnection) streams_.connections[back].forget_at_target();
  abandon(run, way);
}

/// Nothing is sent on it from now on; it is forgotten when nothing of it is under way.
void Lanes::abandon(RunState& run, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  if (c.state == Connection::State::over) return;
  c.state = Connection::State::over;
  c.timer = kNoEvent;
  if (c.flow.get() != nullptr) c.flow->wake = kNoEvent;
  const StreamKey key{c.from, c.to, c.lane};
  if (streams_.current.find(key) == index) streams_.current.erase(key);
  settle(run, index);
}

/// Forgets a way that is over and of which nothing is under way: what has not arrived never will. One of two
/// stays as long as the other: its target may still know of it.
void Lanes::settle(RunState& run, ConnectionIndex index) {
  const auto is_over = [&](ConnectionIndex way) {
    const Connection& c = streams_.connections[way];
    return c.state == Connection::State::over && c.in_flight == 0;
  };
  if (!is_over(index)) return;
  const std::vector<std::uint32_t> lost = std::exchange(streams_.connections[index].messages, {}).to_vector();
  const NodeId from = streams_.connections[index].from, to = streams_.connections[index].to;
  const FaultId reset_by = streams_.connections[index].reset_by;
  const ConnectionIndex back =
      streams_.connections[index].two_way() ? streams_.connections[index].two_way()->back : kNoConnection;
  if (back == kNoConnection || is_over(back)) {
    remove(index);
    if (back != kNoConnection) remove(back);
  }
  FaultId blocked_by = kNoFault;
  for (const std::uint32_t message : lost) {
    const StreamMessage t = take_message(message);
    // A message that never arrives was not delayed. Those behind it share its fate.
    if (t.delayed_by != kNoFault) {
      blocked_by = t.delayed_by;
      --run.receipts[blocked_by.index()].delayed;
    }
    if (blocked_by != kNoFault && reset_by == kNoFault) ++run.receipts[blocked_by.index()].taken;
    transport_.drop_packet(run, t.event(run.now(), from, to), unpack(t.tag), Drop::stream_reset, reset_by);
  }
}

void Lanes::remove(ConnectionIndex index) {
  const Connection gone = streams_.connections.take(index);
  for (const NodeId end : {gone.from, gone.to}) {
    const auto found = streams_.of_node.find(end);
    if (found == streams_.of_node.end()) continue;
    const auto place = std::find(found->second.begin(), found->second.end(), index);
    if (place != found->second.end()) found->second.erase(place);
    if (found->second.empty()) streams_.of_node.erase(found);
  }
}

void Lanes::hang_up(RunState& run, NodeId node) {
  if (!run.nodes.is_up(node)) return;
  // The incarnation that it has while it is down.
  streams_.systems[node] = run.nodes.incarnation(node) + 1;
  transport_.remoting().before_hang_up(run, node);
  const auto found = streams_.of_node.find(node);
  if (found == streams_.of_node.end()) return;
  const std::vector<ConnectionIndex> all = found->second;
  for (const ConnectionIndex index : all) {
    Connection& c = streams_.connections[index];
    if (c.state == Connection::State::over) continue;
    // The parked timers end with the process, but its system still sends.
    if (c.two_way() && c.from == node && c.sends() && run.nodes.is_paused(node)) {
      c.timer = c.flow->wake = kNoEvent;
      look_again(run, index);
    }
    if (c.two_way() && c.from == node) shut(run, index);
    else if (!c.two_way() && c.to == node && c.known)
      transmit(run, index, {.kind = Segment::Kind::reset, .from = node}, kHeaderBytes);
  }
}

void Lanes::power_off(RunState& run, NodeId node) {
  if (run.nodes.is_up(node) || streams_.systems.erase(node) == 0) return;
  transport_.forget(run, node);
  transport_.network().stop_sending(node, run.now());
}

/// Whether the node's process is gone, and its system still does what is left to do.
bool Lanes::has_system(const RunState& run, NodeId node) const {
  return transport_.has_host_survived(node, run.nodes.incarnation(node));
}

/// A packet comes to a node that is down. Where only its process is gone, the system says goodbye on its
/// connections until it is heard, and refuses others.
void Lanes::answer_for_process(RunState& run, NodeId node, const Segment& segment) {
  const ConnectionIndex way = segment.connection;
  const Connection& c = streams_.connections[way];
  if ((!c.two_way() && !c.remote()) || !has_system(run, node)) return;
  using Kind = Segment::Kind;
  if (node == c.from) {
    if (c.state != Connection::State::closing) return;
    if (segment.kind == Kind::acknowledge) return take_acknowledgement(run, way, segment);
    if (segment.kind == Kind::reset || segment.kind == Kind::refuse) let_go_of(run, way);
    return;
  }
  if (segment.kind == Kind::open) transmit(run, way, {.kind = Kind::refuse, .from = node}, kHeaderBytes);
  if (segment.kind == Kind::fragment) transmit(run, way, {.kind = Kind::reset, .from = node}, kHeaderBytes);
}

void Lanes::forget(RunState& run, NodeId node) {
  forget_from(node, Streams::Key{node, NodeId{0}, Lane{}}, streams_.opened);
  forget_from(node, std::pair{node, NodeId{0}}, streams_.lives);
  forget_from(node, std::pair{node, NodeId{0}}, streams_.quarantined);
  const auto found = streams_.of_node.find(node);
  if (found == streams_.of_node.end()) return;
  const std::vector<ConnectionIndex> all = found->second;
  for (const ConnectionIndex index : all) {
    Connection& c = streams_.connections[index];
    if (c.to == node) {
      c.forget_at_target();
    } else if (c.state != Connection::State::closing || !has_system(run, node)) {
      c.forget_waiting();
      abandon(run, index);
    }
  }
}

}  // namespace netsplit
