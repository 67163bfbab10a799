#pragma once
// Moves messages from node to node: as datagrams over one link or several, or through a gateway. It owns the
// network and all messages in transit. Streams and connections are in lanes.hpp.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/net/network.hpp"
#include "sim/net/routes.hpp"
#include "sim/node/addresses.hpp"
#include "sim/node/effects.hpp"
#include "sim/node/traffic.hpp"
#include "sim/node/vicinity.hpp"
#include "sim/run/above.hpp"
#include "sim/run/run_state.hpp"
#include "sim/run/transport/firewall.hpp"
#include "sim/run/transport/formats.hpp"
#include "sim/run/transport/intruders.hpp"
#include "sim/run/transport/lanes.hpp"
#include "sim/run/transport/remoting.hpp"
#include "sim/run/transport/transit.hpp"

namespace netsplit {

struct Departure;

/// Has value semantics: a copy is independent of the original.
class Transport final : public Vicinity {
 public:
  explicit Transport(const Blueprint& blueprint);

  std::optional<std::span<const NodeId>> neighbours(NodeId node) const override;
  Duration distance(NodeId from, NodeId to) const override;
  bool is_cut_off(NodeId node) const override;
  bool has_host_survived(NodeId node, std::uint32_t incarnation) const override {
    const auto system = streams_.systems.find(node);
    return system != streams_.systems.end() && system->second == incarnation;
  }
  bool has_remoting(NodeId node) const override { return associations_.has_remoting(node); }
  std::string_view zone_of(NodeId node) const override;
  ConnectionState connection(NodeId node, LayerId layer, NodeId peer, Lane lane) const override;

  // Sending and delivery.

  /// Sends a message now for a handler of `layer`.
  void send(RunState& run, Above above, const Effect& effect, NodeId node, LayerId layer);
  /// Sends a message that its node's processor has serialised.
  void depart(RunState& run, Above above, Departure& departure);
  /// Whether nothing can stop or inspect this datagram, so that its layer may receive it at once.
  bool lets_pass(const RunState& run, const Event& event, const Tag& tag) const {
    return !wraps_ && !network_.has_conditions() && tag.layer != kNoLayer && run.nodes.is_plain(event.node);
  }
  /// Delivers, drops or holds a datagram that has crossed its link, as the network decides.
  void arrive(RunState& run, Above above, const Event& event, const Tag& tag);
  /// Delivers a message that reached its node `took` after it was sent. `in_turn` means that it has already
  /// waited for the node's processor.
  void deliver(RunState& run, Above above, const Event& event, const Tag& tag, Duration took = Duration{0},
               bool in_turn = false);
  /// Drops the event's message, records the reason and frees the body.
  void drop_packet(RunState& run, const Event& event, const Tag& tag, Drop why, FaultId fault);
  /// Drops the message or segment of an event that waited for its node and will not be handled.
  void discard(RunState& run, const Event& event, Drop why, FaultId fault);

  // The transport's own events, dispatched by the event loop.

  void arrive_hop(RunState& run, Above above, const Event& event, const Tag& tag);
  void enter_gateway(RunState& run, std::uint32_t packet);
  void leave_gateway(RunState& run, Above above, const Event& event);
  void inject(RunState& run, const Event& event);
  void converge(RunState& run);

  // Lanes, and the functions that they call.

  Lanes lanes() { return {*this, streams_}; }
  Remoting remoting() { return {*this, streams_, associations_}; }
  Firewall firewall() { return {*this, streams_}; }
  Transits& transits() { return transits_; }
  bool is_routed() const { return routes_.topology() != nullptr; }
  /// Returns the smallest MTU on the current route. O(hops).
  Bytes path_mtu(const RunState& run, NodeId from, NodeId to) const;
  /// Returns the links of the current route. O(hops).
  std::vector<std::pair<NodeId, NodeId>> links_between(NodeId from, NodeId to) const;
  /// The congestion window of the connection with the largest backlog. 0 without one. O(connections).
  Bytes congestion_window() const;
  /// Registers a message that leaves on a lane, and returns its position in Streams::messages.
  std::uint32_t begin_transit(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                              Record told);
  /// Whether announce() has anything to do.
  bool is_observed(const RunState& run) const { return aside_ || run.is_watched(); }
  /// Shows a message that leaves on a stream to the observer, the formats and the intruders.
  void announce(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, Record told);
  /// Sends a packet over the next link of its route.
  Fate forward(RunState& run, std::uint32_t packet);
  Event packet_event(const RunState& run, const Transit& t) const;
  /// Adds a packet's time on its link to the network's metrics, and tells its transmitter how to find it. If
  /// the packet is not dropped, its arrival must be the next event that is scheduled.
  void on_offered(RunState& run, const Fate& fate, NodeId from);
  /// A packet that was offered to a link. Acknowledgements and handshakes belong to no message.
  struct Offered {
    NodeId from, to;
    std::int64_t bytes = 0;
    EventId message = kNoEvent;
    bool is_fragment = false;
  };
  /// Requires RunState::takes_notes().
  void note_crossing(const RunState& run, const Offered& packet, const Fate& fate) const;
  /// Keeps a packet until the cut or hold ends.
  void hold_back(RunState& run, const Event& event, NodeId from, FaultId fault);
  void note_heard(NodeId node, NodeId peer, LocalTime now) { traffic_.note(node, peer, now); }

  // Faults.

  Network& network() { return network_; }
  const Network& network() const { return network_; }
  /// Counts the messages that wait because of a fault, on lanes or at a hold. O(held datagrams).
  std::size_t held_messages() const;
  /// Lists the node's connections that wait for their next retransmission. O(their messages).
  std::vector<BackedOffConnection> backed_off(NodeId from) const;
  /// Releases the packets that the fault held. Another cut or hold may stop them again.
  void let_go(RunState& run, FaultId fault);
  /// Drops the packets that a dead host has not sent, and moves those whose link has a new speed. `fault`
  /// gets the blame for the drops. O(1) if there are none, otherwise O(n log n) in the pending events.
  void revise_queues(RunState& run, FaultId fault);
  /// Updates the routes after a change of links or nodes, as soon as the routers have noticed it.
  void follow_changes(RunState& run);
  /// Keeps routes away from nodes that are not there yet.
  void avoid_absent(const NodeTable& nodes);
  /// Gives the node a new address. Packets for the old address are dropped.
  void move(NodeId node, FaultId fault);
  /// The same, but all nodes know the new address. It records the change.
  void rename(RunState& run, NodeId node, FaultId fault);
  /// Changes the formats that the node writes and reads.
  void speak(RunState& run, NodeId node, FaultId fault, const Format& format);
  /// Lets the intruder of this step listen from now on.
  void intrude(FaultId fault) { intruders_.active.push_back(fault); }
  /// Deactivates the fault's intruder. Returns false if the fault has no active intruder.
  bool stops_intruding(FaultId fault);
  /// Gives each message a packet from now on, because a step needs more than the message's destination.
  void look_at_messages() { wraps_ = aside_ = true; }

  // Per-node knowledge, which is lost when the node stops.

  const Addresses& addresses() const { return addresses_; }
  const Traffic& traffic() const { return traffic_; }
  const Routes& routes() const { return routes_; }
  Format format_of(NodeId node) const {
    return formats_.empty() ? Format{} : formats_.of_nodes[node.index()];
  }
  /// Whether packets from one node get to the other as links and routes are now.
  bool reaches(const RunState& run, NodeId from, NodeId to) const;
  /// Returns a stamp for caching: reaches() gives the same results until the stamp changes. In a routed
  /// network it changes with every event, because reachability has too many inputs to track.
  std::uint64_t reach_stamp(const RunState& run) const {
    return is_routed() ? run.counters.events : network_.changes();
  }
  void learn(NodeId holder, NodeId node, Address address);
  void listen(NodeId node, NodeId peer, LocalTime now) { traffic_.listen(node, peer, now); }
  /// Forgets the addresses that a node has learnt.
  void forget_addresses(NodeId node) { addresses_.forget(node); }
  /// Forgets which peers a node has heard from, and ends its streams.
  void forget(RunState& run, NodeId node);

 private:
  /// A packet that waits for a cut to heal or a hold to be released.
  struct Held {
    Event event;
    NodeId from;
  };
  /// A message on a link, with the layer, index and port slot that identify it at its sender.
  struct Crossing {
    EventId message;
    LayerId layer;
    std::uint8_t index;
    std::uint16_t slot;
  };

  // transport.cpp: datagrams over one link

  /// Inlined: saves the only function call that a plain send would make before the network.
  [[gnu::always_inline]] inline void launch(RunState& run, PacketKey& key, std::uint32_t tag, BodyId body,
                                            const LeavingMessage& leaving);
  bool is_segment(const Event& packet) const;
  [[gnu::always_inline]] inline void send_copy(RunState& run, const PacketKey& key, std::uint32_t tag,
                                               BodyId body, const LeavingMessage& leaving);
  [[gnu::always_inline]] inline EventId send_straight(RunState& run, const PacketKey& key, std::uint32_t tag,
                                                      BodyId body, const LeavingMessage& leaving);
  void send_aside(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                  const LeavingMessage& leaving);
  /// `slowed_by` is the fault that delayed the message, if any.
  void tell_leaving(RunState& run, const PacketKey& key, BodyId body, const LeavingMessage& leaving,
                    EventId message, Duration delay, FaultId slowed_by = kNoFault);

  // hops.cpp: packets over several links

  void set_out(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, NodeId via, Record told);
  void hand_over(RunState& run, Above above, std::uint32_t packet);
  void lose(RunState& run, std::uint32_t packet, Drop why, FaultId fault);

  // queue_changes.cpp

  void note_new_departure(RunState& run, const Event& arrival, const Network::QueueChange& link,
                          const Transmitter::Change& change);

  // formats.cpp: message formats

  void seal(RunState& run, BodyId body, NodeId from);
  bool needs_gateway(const RunState& run, BodyId body, NodeId to) const;
  const MessageInfo* message_carried(const RunState& run, const Tag& tag) const;
  void tell_altered(RunState& run, const Tag& tag, BodyId body, EventId id, FaultId fault);
  bool opens(RunState& run, const Event& event, const Tag& tag);

  // intruders.cpp: eavesdropping and forgery

  bool believes(RunState& run, const Event& event, const Tag& tag);
  void tap(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, const Crossing& crossing);
  void overhear(RunState& run, NodeId intruder, FaultId fault);
  void alter(RunState& run, FaultId fault, const Tag& tag, BodyId body, Draws& draws, EventId id,
             const MessageInfo& message);
  void prepare(RunState& run, FaultId fault, std::uint32_t tag, BodyId body, const Crossing& crossing,
               std::uint64_t key, const MessageInfo& message);

  // addresses.cpp: packet addresses

  void write_addresses(Packet& packet) const;
  bool arrives_at_address(const RunState& run, const Event& event, const Tag& tag);

  /// Every message has a packet, even an empty message, because the scenario needs more than its destination.
  bool wraps_ = false;
  /// Messages may take an indirect route, or are inspected when they are sent.
  bool aside_ = false;
  /// A route update is pending.
  bool converging_ = false;
  Network network_;
  Addresses addresses_;
  Traffic traffic_;
  /// Has no topology if every two nodes have a direct link.
  Routes routes_;
  Transits transits_;
  Formats formats_;
  Intruders intruders_;
  Streams streams_;
  Associations associations_;
  /// Held packets, by the cut or hold that stopped them.
  std::map<FaultId, std::vector<Held>> held_;
  /// Each entry is the first node of a range with one zone. The nodes before the first entry have no zone.
  std::map<NodeId, std::string> zones_;
};

}  // namespace netsplit
