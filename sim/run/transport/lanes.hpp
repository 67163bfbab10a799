#pragma once
// Sends messages on lanes: opens streams and connections, cuts messages into fragments, and ends connections.

#include <cstdint>
#include <map>
#include <optional>

#include "sim/net/network.hpp"
#include "sim/node/effects.hpp"
#include "sim/run/above.hpp"
#include "sim/run/run_state.hpp"
#include "sim/run/transport/streams.hpp"
#include "sim/run/transport/transit.hpp"

namespace netsplit {

class Transport;

/// Works on the Streams of a Transport. Transport::lanes() makes one for each call. Do not keep it: a copy of
/// a simulation must not refer to the original.
class Lanes {
 public:
  Lanes(Transport& transport, Streams& streams) : transport_(transport), streams_(streams) {}

  // Requests of protocols.

  /// Queues a message on its lane. Opens a stream if the lane has none.
  void send(RunState& run, Above above, const PacketKey& key, Lane lane, std::uint32_t tag, BodyId body,
            Record told);
  /// Opens, closes or quarantines a connection for a handler of `layer`.
  void carry_out(RunState& run, Above above, const Effect& effect, NodeId node, LayerId layer);

  // Events.

  void arrive_segment(RunState& run, Above above, const Event& event);
  void segment_at_door(RunState& run, Above above, const Event& event);
  void lose_segment(RunState& run, std::uint32_t number, NodeId to, FaultId fault, Drop why = Drop::loss);
  /// A fault has dropped or slowed this segment. Its receipt counts each message that waits for it once.
  void count_delay(RunState& run, std::uint32_t number, FaultId fault);
  void stream_timer(RunState& run, Above above, const Event& event);
  void stream_wake(RunState& run, const Event& event);
  /// Whether the connection of a stream_timer or stream_wake still waits for this event.
  bool is_awaited(const Event& event, const Tag& tag) const;

  // Nodes and layers that stop.

  /// Closes all lanes of a node, as the operating system does for a process that has died.
  void hang_up(RunState& run, NodeId node);
  /// Stops the operating system of a node that is down: it no longer closes the node's connections.
  void power_off(RunState& run, NodeId node);
  /// Ends the streams of a node that is gone.
  void forget(RunState& run, NodeId node);
  /// Removes a layer from the layers that wait for room on the node's streams.
  void stop_waiting(NodeId node, LayerId layer);
  /// Closes the connections that only the stopped layers, from that height on, have used.
  void stop_using(RunState& run, NodeId node, std::uint16_t from_height);

  // lane_notes.cpp: notes and records about messages that wait. `number` is that of a segment.

  /// Requires RunState::takes_notes().
  void note_crossing(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                     std::uint32_t bytes, const Fate& fate) const;
  /// The segment is lost or held, so messages wait. Drop::none: its target is paused.
  void note_stall(RunState& run, std::uint32_t number, Drop why, FaultId fault);

  /// The message whose times are those of the segment. kNoEvent if there is none.
  EventId message_ending_in(std::uint32_t number) const;

  // queue_changes.cpp

  /// A link with packets of the connection has a new speed. `departures` maps the planned times to the new
  /// ones.
  void follow_link(RunState& run, ConnectionIndex index, std::pair<NodeId, NodeId> link,
                   const std::map<SimTime, SimTime>& departures, SimTime last_arrival);

  // lane_congestion.cpp

  /// Returns the time that a packet takes on a link. With congestion control, a varying delay does not let it
  /// overtake the earlier packets of its connection.
  Duration delay_in_order(const RunState& run, std::uint32_t number, std::pair<NodeId, NodeId> link,
                          Duration delay);

 private:
  /// It runs its active streams on these connections.
  friend class Remoting;

  std::optional<Connection::Stall> stall_of(const Connection& c) const;
  void note_sending(RunState& run, ConnectionIndex index, std::uint32_t message,
                    std::optional<Connection::Stall> stall);
  void hold(RunState& run, const Connection& c, StreamMessage& message, FaultId fault);
  StreamMessage take_message(std::uint32_t message);
  void note_fragment(const RunState& run, ConnectionIndex index, const Fragment& fragment);

  // lane_congestion.cpp
  void note_limit(const RunState& run, Connection& c) const;
  bool acknowledge_at_once(RunState& run, Connection& c, const Fragment& fragment);
  void watch_lone_fragment(RunState& run, ConnectionIndex index);

  // connections.cpp and connection_ends.cpp: opening and ending

  ConnectionIndex add_connection(const RunState& run, NodeId from, NodeId to, Lane lane);
  ConnectionIndex add_way(const RunState& run, NodeId from, NodeId to, Lane lane);
  void ask(RunState& run, ConnectionIndex way);
  void open(RunState& run, Above above, const Streams::Key& key, LayerId layer, LayerId accepted_by,
            const ConnectionSettings& settings);
  void close(RunState& run, Above above, NodeId node, NodeId peer, Lane lane);
  static void tell_closed(RunState& run, Above above, const Connection& connection);
  void shut(RunState& run, ConnectionIndex way);
  void quarantine(RunState& run, Above above, NodeId node, NodeId peer);
  bool is_quarantined(NodeId node, NodeId peer, std::uint32_t life) const;
  void asked_to_connect(RunState& run, Above above, ConnectionIndex way, std::uint32_t life);
  void accept(RunState& run, ConnectionIndex way, ConnectionIndex back);
  bool is_accepting(ConnectionIndex way) const;
  void say_accepted(RunState& run, ConnectionIndex way);
  void connected(RunState& run, Above above, ConnectionIndex way);
  bool greet(RunState& run, Above above, ConnectionIndex way);
  void take_two_way(RunState& run, Above above, NodeId node, const Segment& segment);
  void take_fin(RunState& run, Above above, ConnectionIndex way);
  bool is_heard(ConnectionIndex way) const;
  void end_connection(RunState& run, Above above, ConnectionIndex way, ConnectionEnd why);
  static void tell_end(RunState& run, const Connection& connection, ConnectionEnd why);
  void let_go_of(RunState& run, ConnectionIndex way);
  void break_stream(RunState& run, Above above, ConnectionIndex index, ConnectionEnd why);
  void abandon(RunState& run, ConnectionIndex index);
  void settle(RunState& run, ConnectionIndex index);
  void remove(ConnectionIndex index);
  bool has_system(const RunState& run, NodeId node) const;
  void answer_for_process(RunState& run, NodeId node, const Segment& segment);

  // streams.cpp: fragments

  ConnectionIndex connection_for(RunState& run, NodeId from, NodeId to, Lane lane);
  Fate transmit(RunState& run, ConnectionIndex index, Segment segment, std::uint32_t bytes);
  void on_leaving(RunState& run, ConnectionIndex index, const Fragment& fragment);
  void pump(RunState& run, ConnectionIndex index);
  void look_again(RunState& run, ConnectionIndex index);
  void take_segment(RunState& run, Above above, NodeId node, const Segment& segment);
  void take_acknowledgement(RunState& run, ConnectionIndex index, const Segment& segment);
  void take_fragment(RunState& run, Above above, NodeId node, const Segment& segment);
  void repeat_connect(RunState& run, Above above, const Event& event);
  SimTime asks_again_at(const Connection& c) const;
  std::optional<Duration> connect_timeout(const Connection& c) const;
  Duration give_up(const RunState& run, const Connection& c) const;

  // lane_buffers.cpp
  bool has_room(const Connection& connection, LayerId layer) const;
  void wait_for_room(Above above, ConnectionIndex index, LayerId layer);
  void room_again(RunState& run, Above above, ConnectionIndex index);

  Transport& transport_;
  Streams& streams_;
};

}  // namespace netsplit
