#pragma once
// Moves messages from node to node: as datagrams over one link or several, or through a gateway. It owns the
// network and all messages in transit. Streams and connections are in lanes.hpp.

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/net/network.hpp"
#include "sim/net/routes.hpp"
#include "sim/node/addresses.hpp"
#include "sim/node/effects.hpp"
#include "sim/node/traffic.hpp"
#include "sim/node/vicinity.hpp"
#include "sim/run/above.hpp"
#include "sim/run/run_state.hpp"
#include "sim/run/transport/formats.hpp"
#include "sim/run/transport/intruders.hpp"
#include "sim/run/transport/lanes.hpp"
#include "sim/run/transport/transit.hpp"

namespace netsplit {

struct Departure;

/// A value.
class Transport final : public Vicinity {
 public:
  explicit Transport(const Blueprint& blueprint);

  std::optional<std::span<const NodeId>> neighbours(NodeId node) const override;
  Duration distance(NodeId from, NodeId to) const override;
  bool is_cut_off(NodeId node) const override;
  ConnectionState connection(NodeId node, LayerId layer, NodeId peer, Lane lane) const override;

  // Messages leave and arrive.

  /// Sends what a handler of `layer` wants to send, now.
  void send(RunState& run, Above above, const Effect& effect, NodeId node, LayerId layer);
  /// Sends a message that its node's processor has serialised.
  void depart(RunState& run, Above above, Departure& departure);
  /// Whether nothing can stop this datagram or look at it: its layer may take it in at once.
  bool lets_pass(const RunState& run, const Event& event, const Tag& tag) const {
    return !wraps_ && !network_.has_conditions() && tag.layer != kNoLayer && run.nodes.is_plain(event.node);
  }
  /// Lets the network decide, now that a datagram has crossed its link, whether it is delivered.
  void arrive(RunState& run, Above above, const Event& event, const Tag& tag);
  /// Hands a message to its node, whose door it has reached `took` after it was sent. `in_turn`: it has
  /// waited for the node's processor.
  void deliver(RunState& run, Above above, const Event& event, const Tag& tag, Duration took = Duration{0},
               bool in_turn = false);
  /// Ends a message that is at hand.
  void drop_packet(RunState& run, const Event& event, const Tag& tag, Drop why, FaultId fault);
  /// Ends what came with an event that waited for its node and will not be handled.
  void discard(RunState& run, const Event& event, Drop why, FaultId fault);

  // Events of its own: the loop hands them in.

  void arrive_hop(RunState& run, Above above, const Event& event, const Tag& tag);
  void enter_gateway(RunState& run, std::uint32_t packet);
  void leave_gateway(RunState& run, Above above, const Event& event);
  void inject(RunState& run, const Event& event);
  void converge(RunState& run);

  // Lanes, and the functions that they call.

  Lanes lanes() { return {*this, streams_}; }
  Transits& transits() { return transits_; }
  bool is_routed() const { return routes_.topology() != nullptr; }
  /// Returns the smallest MTU on the current route. O(hops).
  Bytes path_mtu(const RunState& run, NodeId from, NodeId to) const;
  /// Registers a message that leaves on a lane, and returns its number in transits().
  std::uint32_t begin_transit(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                              Record told);
  /// Sends a packet over the next link of its route.
  Fate forward(RunState& run, std::uint32_t packet);
  Event packet_event(const RunState& run, const Transit& t) const;
  /// Adds a packet's time on its link to the network's metrics.
  void measure(RunState& run, const Fate& fate);
  /// Keeps a packet until the cut or hold ends.
  void hold_back(RunState& run, const Event& event, NodeId from, FaultId fault);
  void note_heard(NodeId node, NodeId peer, LocalTime now) { traffic_.note(node, peer, now); }

  // Faults.

  Network& network() { return network_; }
  const Network& network() const { return network_; }
  /// Sends out again what the fault held; another cut or hold may stop it on the way.
  void let_go(RunState& run, FaultId fault);
  /// Has routes follow a change of links or nodes, as soon as the routers have noticed.
  void follow_changes(RunState& run);
  /// Keeps routes away from nodes that are not there yet.
  void avoid_absent(const NodeTable& nodes);
  /// Gives the node another address: packets for the old one find nobody.
  void move(NodeId node, FaultId fault);
  /// Has the node speak and read other formats from now on.
  void speak(RunState& run, NodeId node, FaultId fault, const Format& format);
  /// Lets the intruder of this step listen from now on.
  void intrude(FaultId fault) { intruders_.active.push_back(fault); }
  /// Whether the fault was an intruder's, who now goes away.
  bool stops_intruding(FaultId fault);
  /// Gives each message a packet from now on, as something looks at more of it than where it goes.
  void look_at_messages() { wraps_ = aside_ = true; }

  // Knowledge that nodes have, and that is forgotten with them.

  const Addresses& addresses() const { return addresses_; }
  const Traffic& traffic() const { return traffic_; }
  const Routes& routes() const { return routes_; }
  Format format_of(NodeId node) const {
    return formats_.empty() ? Format{} : formats_.of_nodes[node.index()];
  }
  /// Whether packets from one node get to the other as links and routes are now.
  bool reaches(const RunState& run, NodeId from, NodeId to) const;
  /// Until it changes, reaches() answers as before. Along routes that depends on too much to be followed:
  /// there each event has its own.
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
  /// A message on a link, and how its sender knows it.
  struct Crossing {
    EventId message;
    LayerId layer;
    std::uint8_t index;
    std::uint16_t slot;
  };

  /// What is told of a message that leaves: a record is made only where somebody watches.
  struct Leaving {
    std::int64_t bytes;
    LayerId layer;
    std::uint16_t slot;
    std::uint8_t index;
    RecordKind kind = RecordKind::sent;

    Record record(NodeId from, NodeId to) const {
      return {
          .kind = kind, .index = index, .layer = layer, .node = from, .other = to, .b = bytes, .about = slot};
    }
  };

  // transport.cpp: datagrams over one link

  /// Inlined: saves the only function call that a plain send would make before the network.
  [[gnu::always_inline]] inline void launch(RunState& run, PacketKey& key, std::uint32_t tag, BodyId body,
                                            const Leaving& leaving);
  void send_copy(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, const Leaving& leaving);
  EventId send_straight(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                        const Leaving& leaving);
  void send_aside(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body,
                  const Leaving& leaving);
  /// `slowed_by`: the fault that made it take longer, if one did.
  void tell_leaving(RunState& run, const PacketKey& key, BodyId body, const Leaving& leaving, EventId message,
                    Duration delay, FaultId slowed_by = kNoFault);

  // hops.cpp: packets over several links

  void set_out(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, NodeId via, Record told);
  void hand_over(RunState& run, Above above, std::uint32_t packet);
  void lose(RunState& run, std::uint32_t packet, Drop why, FaultId fault);

  // formats.cpp: what messages are written in

  void seal(RunState& run, BodyId body, NodeId from);
  bool needs_gateway(const RunState& run, BodyId body, NodeId to) const;
  const MessageInfo* message_carried(const RunState& run, const Tag& tag) const;
  void tell_altered(RunState& run, const Tag& tag, BodyId body, EventId id, FaultId fault);
  bool opens(RunState& run, const Event& event, const Tag& tag);

  // intruders.cpp: those who listen and lie

  bool believes(RunState& run, const Event& event, const Tag& tag);
  void tap(RunState& run, const PacketKey& key, std::uint32_t tag, BodyId body, const Crossing& crossing);
  void overhear(RunState& run, NodeId intruder, FaultId fault);
  void alter(RunState& run, FaultId fault, const Tag& tag, BodyId body, Draws& draws, EventId id,
             const MessageInfo& message);
  void prepare(RunState& run, FaultId fault, std::uint32_t tag, BodyId body, const Crossing& crossing,
               std::uint64_t key, const MessageInfo& message);

  // addresses.cpp: where packets go

  void write_addresses(Packet& packet) const;
  bool arrives_at_address(const RunState& run, const Event& event, const Tag& tag);

  /// Each message has a packet, an empty one too: the world looks at more of it than where it goes.
  bool wraps_ = false;
  /// Messages take another way than straight to their target, or are looked at as they leave.
  bool aside_ = false;
  /// Routes will follow a change that they have not seen.
  bool converging_ = false;
  Network network_;
  Addresses addresses_;
  Traffic traffic_;
  /// Over no topology when every two nodes are linked.
  Routes routes_;
  Transits transits_;
  Formats formats_;
  Intruders intruders_;
  Streams streams_;
  /// By the cut or hold that stopped them.
  std::map<FaultId, std::vector<Held>> held_;
};

}  // namespace netsplit
