// How ways between nodes begin: lanes that open when they are needed, and connections that protocols open,
// and of which both ends are told. What moves on them stands in streams.cpp, how they end in
// connection_ends.cpp.

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kConnectedHash = hash_name("connected");

}  // namespace

CurrentConnections::Entries::const_iterator CurrentConnections::place_in(const Entries& entries,
                                                                         const StreamKey& key) {
  return std::lower_bound(
      entries.begin(), entries.end(), key, [](const Entry& entry, const StreamKey& sought) {
        return std::tie(entry.to, entry.lane) < std::tie(std::get<1>(sought), std::get<2>(sought));
      });
}

ConnectionIndex CurrentConnections::find(const StreamKey& key) const {
  const auto& [from, to, lane] = key;
  if (from.value >= by_sender_.size()) return kNoConnection;
  const Entries& entries = by_sender_[from.value];
  const auto place = place_in(entries, key);
  return place != entries.end() && place->to == to && place->lane == lane ? place->index : kNoConnection;
}

void CurrentConnections::assign(const StreamKey& key, ConnectionIndex index) {
  const auto& [from, to, lane] = key;
  erase(key);
  if (from.value >= by_sender_.size()) by_sender_.resize(std::size_t{from.value} + 1);
  Entries& entries = by_sender_[from.value];
  entries.insert(place_in(entries, key), {lane, to, index});
}

void CurrentConnections::erase(const StreamKey& key) {
  if (find(key) == kNoConnection) return;
  Entries& entries = by_sender_[std::get<0>(key).value];
  entries.erase(place_in(entries, key));
}

std::uint32_t position_of(LayerId layer, ShortList<LayerId, 2>& all) {
  const auto* const found = std::find(all.begin(), all.end(), layer);
  const auto position = static_cast<std::uint32_t>(found - all.begin());
  if (found == all.end()) all.push_back(layer);
  return position;
}

/// Adds a connection whose sender waits to be accepted.
ConnectionIndex Lanes::add_connection(const RunState& run, NodeId from, NodeId to, Lane lane) {
  Connection fresh;
  fresh.from = from;
  fresh.to = to;
  fresh.lane = lane;
  fresh.from_address = transport_.addresses().own(from);
  fresh.to_address = transport_.addresses().known(from, to);
  const Bytes mtu = transport_.path_mtu(run, from, to);
  const std::int64_t payload = !streams_.controls_congestion
                                   ? mtu.count - kHeaderBytes
                                   : (mtu == Link{}.mtu ? kEthernetBytes : mtu.count) - kTcpHeaderBytes;
  fresh.fragment =
      Bytes{std::clamp<std::int64_t>(payload, 1, run.blueprint->scenario.network.streams.fragment.count)};
  if (streams_.controls_congestion) {
    fresh.flow.make().tcp.make();
    fresh.flow->sender.control_congestion(fresh.fragment);
  }
  fresh.asked = fresh.opened_at = run.scheduler.now();
  const ConnectionIndex index = streams_.connections.add(std::move(fresh));
  streams_.of_node[from].push_back(index);
  streams_.of_node[to].push_back(index);
  return index;
}

/// The same, and the lane's next message goes on it.
ConnectionIndex Lanes::add_way(const RunState& run, NodeId from, NodeId to, Lane lane) {
  const ConnectionIndex index = add_connection(run, from, to, lane);
  streams_.connections[index].flow.make();
  streams_.connections[index].serial = streams_.next_serial++;
  streams_.current.assign({from, to, lane}, index);
  return index;
}

/// Asks the target to accept the way.
void Lanes::ask(RunState& run, ConnectionIndex way) {
  const NodeId from = streams_.connections[way].from;
  transmit(run, way, {.kind = Segment::Kind::open, .from = from, .incarnation = run.nodes.incarnation(from)},
           kHeaderBytes);
  look_again(run, way);
}

/// The connection that the lane's next message goes on; a new one asks to be accepted. None where a protocol
/// has opened the lane, and it is not connected.
ConnectionIndex Lanes::connection_for(RunState& run, NodeId from, NodeId to, Lane lane) {
  if (const ConnectionIndex found = streams_.current.find({from, to, lane}); found != kNoConnection)
    return found;
  if (streams_.opened.contains({from, to, lane})) return kNoConnection;
  const ConnectionIndex way = add_way(run, from, to, lane);
  ask(run, way);
  return way;
}

// What protocols want.

void Lanes::carry_out(RunState& run, Above above, const Effect& effect, NodeId node, LayerId layer) {
  const ConnectionWish wish = *static_cast<const ConnectionWish*>(run.bodies.body(effect.body));
  run.bodies.release(effect.body);
  const NodeId peer = effect.node;
  INVARIANT(peer.value < run.nodes.size(),
            Text{"a connection to a node that does not exist", "una conexión con un nodo que no existe"});
  INVARIANT(peer != node, Text{"a connection of a node to itself", "una conexión de un nodo consigo mismo"});
  INVARIANT(wish.kind == ConnectionWish::Kind::quarantine || !wish.lane.none(),
            Text{"a connection without a lane", "una conexión sin carril"});
  if (wish.kind == ConnectionWish::Kind::quarantine) return quarantine(run, above, node, peer);
  if (wish.kind == ConnectionWish::Kind::close) return close(run, above, node, peer, wish.lane);
  const PortId port = run.layer(layer).ports[effect.slot];
  open(run, above, {node, peer, wish.lane}, layer, run.group(peer).ports[port.index()].layer, wish.settings);
}

void Lanes::open(RunState& run, Above above, const Streams::Key& key, LayerId layer, LayerId accepted_by,
                 const ConnectionSettings& settings) {
  const auto [node, peer, lane] = key;
  streams_.opened.insert(key);
  if (const ConnectionIndex found = streams_.current.find(key); found != kNoConnection) {
    Connection& c = streams_.connections[found];
    if (c.two_way()) {
      const bool is_new = !std::ranges::contains(c.flow->users, layer);
      position_of(layer, c.flow->users);
      if (is_new && c.state == Connection::State::open)
        above.tell_after(node, {layer}, peer, {.kind = ConnectionNews::Kind::connected, .lane = lane});
      return;
    }
    // What was sent on the lane before goes on by itself.
  }
  const ConnectionIndex way = add_way(run, node, peer, lane);
  Connection& c = streams_.connections[way];
  c.use = TwoWay{.accepted_by = accepted_by, .settings = settings};
  position_of(layer, c.flow->users);
  ask(run, way);
}

/// What was sent goes out, and then the word that it was all. Its users hear of the end at once.
void Lanes::close(RunState& run, Above above, NodeId node, NodeId peer, Lane lane) {
  const ConnectionIndex way = streams_.current.find({node, peer, lane});
  if (way == kNoConnection || !streams_.connections[way].two_way()) return;
  tell_closed(run, above, streams_.connections[way]);
  shut(run, way);
}

/// The handler at hand ends it: all of the node's layers hear so after it, if they have heard of it before.
void Lanes::tell_closed(RunState& run, Above above, const Connection& c) {
  if (c.state != Connection::State::open && c.state != Connection::State::opening) return;
  tell_end(run, c, ConnectionEnd::closed);
  above.tell_after(c.from, c.flow->users.to_vector(), c.to,
                   {.kind = ConnectionNews::Kind::ended, .lane = c.lane, .why = ConnectionEnd::closed});
}

void Lanes::shut(RunState& run, ConnectionIndex way) {
  Connection& c = streams_.connections[way];
  c.forget_waiting();
  if (c.state == Connection::State::closing) return;
  if (c.state != Connection::State::open) return let_go_of(run, way);
  streams_.current.erase({c.from, c.to, c.lane});
  c.state = Connection::State::closing;
  c.flow->sender.add(kFin, kHeaderBytes);
  pump(run, way);
}

/// The node listens no more to the life that the peer had when they were last connected.
void Lanes::quarantine(RunState& run, Above above, NodeId node, NodeId peer) {
  const auto life = streams_.lives.find({node, peer});
  INVARIANT(life != streams_.lives.end(),
            Text{"a quarantine for a node that this one was never connected with",
                 "una cuarentena para un nodo con el que este nunca tuvo conexión"});
  streams_.quarantined[{node, peer}] = life->second;
  const auto all = streams_.of_node.find(node);
  if (all == streams_.of_node.end()) return;
  const std::vector<ConnectionIndex> ways = all->second;
  for (const ConnectionIndex way : ways) {
    Connection& c = streams_.connections[way];
    if (c.from != node || c.to != peer || !c.two_way() || c.state == Connection::State::over) continue;
    transmit(run, way, {.kind = Segment::Kind::refuse, .from = node}, kHeaderBytes);
    tell_closed(run, above, c);
    c.forget_waiting();
    let_go_of(run, way);
  }
}

bool Lanes::is_quarantined(NodeId node, NodeId peer, std::uint32_t life) const {
  const auto found = streams_.quarantined.find({node, peer});
  return found != streams_.quarantined.end() && found->second == life;
}

// What comes from the other end.

/// Somebody wants to connect. Where both ends ask at once, the way of the one that comes first in the file
/// stays; the other becomes the way back.
void Lanes::asked_to_connect(RunState& run, Above above, ConnectionIndex way, std::uint32_t life) {
  Connection& c = streams_.connections[way];
  const NodeId node = c.to, peer = c.from;
  // An old request: who sent it does not wait for an answer any more.
  if (c.state != Connection::State::opening) return;
  const LayerId by = c.two_way()->accepted_by;
  if (by == kNoLayer || run.layer(by).height >= run.nodes.stopped_from(node) ||
      is_quarantined(node, peer, life)) {
    transmit(run, way, {.kind = Segment::Kind::refuse, .from = node}, kHeaderBytes);
    return;
  }
  streams_.lives[{node, peer}] = life;
  if (is_accepting(c.two_way()->back)) return say_accepted(run, way);  // it asks again
  const Lane lane = c.lane;
  const auto mine = [&] {
    const ConnectionIndex found = streams_.current.find({node, peer, lane});
    return found != kNoConnection && streams_.connections[found].two_way() ? found : kNoConnection;
  };
  // No handler of a paused node may run.
  if (run.nodes.is_paused(node) && mine() != kNoConnection)
    for (LayerId& user : streams_.connections[mine()].flow->users) user = kNoLayer;
  // Who hears that the old one is replaced may ask for another at once.
  while (mine() != kNoConnection && streams_.connections[mine()].state != Connection::State::opening)
    end_connection(run, above, mine(), ConnectionEnd::replaced);
  if (!run.nodes.is_up(node) || (mine() != kNoConnection && node < peer)) return;
  accept(run, way, mine());
  say_accepted(run, way);
  look_again(run, streams_.connections[way].two_way()->back);
}

bool Lanes::is_accepting(ConnectionIndex way) const {
  return way != kNoConnection && streams_.connections[way].state == Connection::State::accepting;
}

/// The target of the way tells its sender that it hears it.
void Lanes::say_accepted(RunState& run, ConnectionIndex way) {
  const NodeId node = streams_.connections[way].to;
  transmit(run, way,
           {.kind = Segment::Kind::accept, .from = node, .incarnation = run.nodes.incarnation(node)},
           kHeaderBytes);
}

/// Gives the way another one back, a new one unless it is there; its sender waits for a first word.
void Lanes::accept(RunState& run, ConnectionIndex way, ConnectionIndex back) {
  const NodeId node = streams_.connections[way].to, peer = streams_.connections[way].from;
  const Lane lane = streams_.connections[way].lane;
  if (back == kNoConnection) back = add_way(run, node, peer, lane);
  Connection& c = streams_.connections[way];
  Connection& b = streams_.connections[back];
  streams_.opened.insert({node, peer, lane});
  if (const ConnectionIndex old = c.two_way()->back; old != kNoConnection) {  // nobody had confirmed it
    streams_.connections[old].two_way()->back = kNoConnection;
    settle(run, old);
  }
  if (!b.two_way()) b.use = TwoWay{.settings = c.two_way()->settings};
  b.two_way()->back = way;
  // The answer goes to the address that the request came from, also if its sender has moved.
  b.to_address = c.from_address;
  b.two_way()->accepted_by = c.two_way()->accepted_by;
  position_of(c.two_way()->accepted_by, b.flow->users);
  b.state = Connection::State::accepting;
  b.asked = b.opened_at = run.scheduler.now();
  b.handshake_wait = kFirstTimeout;
  // The sender knows that it may be answered: it hears what comes back.
  b.known = true;
  c.two_way()->back = back;
  c.reset_by = b.reset_by = kNoFault;
  c.known = true;
  c.flow->receiver = {};
}

/// The sender of the way knows now that the other end hears it, and it the other.
void Lanes::connected(RunState& run, Above above, ConnectionIndex way) {
  Connection& c = streams_.connections[way];
  const NodeId node = c.from, peer = c.to;
  const std::vector<LayerId> users = c.flow->users.to_vector();
  const ConnectionNews news{.kind = ConnectionNews::Kind::connected, .lane = c.lane};
  c.state = Connection::State::open;
  c.finish_handshake(run.now());
  ++c.in_flight;  // it stays until all is done
  run.hash(kConnectedHash + peer.value, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::connected,
              .event = run.current,
              .node = node,
              .other = peer,
              .b = static_cast<std::int64_t>(c.lane.second_word()),
              .about = c.lane.first_word()});
  pump(run, way);
  above.tell_now(node, users, peer, news);
  --streams_.connections[way].in_flight;
  settle(run, way);
}

/// A packet that only two-way connections have, or that says other things there.
void Lanes::take_two_way(RunState& run, Above above, NodeId node, const Segment& segment) {
  const ConnectionIndex way = segment.connection;
  Connection& c = streams_.connections[way];
  const ConnectionIndex back = c.two_way()->back;
  const bool is_sender = node == c.from;
  const ConnectionIndex mine = is_sender ? way : back;
  using Kind = Segment::Kind;
  switch (segment.kind) {
    case Kind::open: return asked_to_connect(run, above, way, segment.incarnation);
    case Kind::accept:
      if (c.state == Connection::State::over) return;
      if (c.state == Connection::State::opening && is_quarantined(node, c.to, segment.incarnation)) {
        transmit(run, way, {.kind = Kind::refuse, .from = node}, kHeaderBytes);
        return end_connection(run, above, way, ConnectionEnd::refused);
      }
      streams_.lives[{node, c.to}] = segment.incarnation;
      transmit(run, way, {.kind = Kind::confirm, .from = node}, kHeaderBytes);
      if (c.state == Connection::State::opening) connected(run, above, way);
      return;
    case Kind::confirm:
      if (!c.known) transmit(run, way, {.kind = Kind::reset, .from = node}, kHeaderBytes);
      else greet(run, above, way);
      return;
    case Kind::reset:
      if (mine != kNoConnection) end_connection(run, above, mine, ConnectionEnd::reset);
      return;
    case Kind::refuse:
      if (mine != kNoConnection) end_connection(run, above, mine, ConnectionEnd::refused);
      return;
    case Kind::fragment:
    case Kind::acknowledge: return;  // as on any lane
  }
}

/// The first word on a way that was accepted: its target is connected now. False if it is no more after that.
bool Lanes::greet(RunState& run, Above above, ConnectionIndex way) {
  const Connection& c = streams_.connections[way];
  if (!c.two_way() || !is_accepting(c.two_way()->back)) return true;
  connected(run, above, c.two_way()->back);
  return streams_.connections[way].known;
}

/// The last word of the way has come: its sender has closed the connection.
void Lanes::take_fin(RunState& run, Above above, ConnectionIndex way) {
  const ConnectionIndex back = streams_.connections[way].two_way()->back;
  if (back != kNoConnection && streams_.connections[back].state == Connection::State::open)
    end_connection(run, above, back, ConnectionEnd::closed);
}

/// Whether what comes on the way is still heard: not when its target has closed the connection.
bool Lanes::is_heard(ConnectionIndex way) const {
  const Connection& c = streams_.connections[way];
  if (!c.two_way()) return true;
  const ConnectionIndex back = c.two_way()->back;
  return c.known && back != kNoConnection && streams_.connections[back].state == Connection::State::open;
}

}  // namespace netsplit
