#pragma once
// Calls from the parts of a simulation to those above them: they know nothing else of them.

#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/engine/event.hpp"
#include "sim/node/connection.hpp"
#include "sim/run/event_tag.hpp"

namespace netsplit {

class Simulation;
struct Departure;

/// Made for a call and kept by nobody, as it refers to the simulation. As cheap to pass as a pointer.
class Above {
 public:
  explicit Above(Simulation& simulation) : simulation_(simulation) {}

  // The transport asks.

  /// The layer that serves the message's port handles it, or keeps it while it waits for room in a send
  /// buffer.
  void take_in(const Event& event, const Tag& tag, Duration took) const;
  /// The event waits for the node's processor, which then hands it to Transport::deliver() once more.
  void line_up(const Event& event, Duration took) const;
  /// The node's processor serialises a message, and then hands it to Transport::depart().
  void post(NodeId node, Departure departure) const;
  /// The layer hears nothing more until it has room on its stream to `to`.
  void send_blocked(NodeId node, LayerId layer, NodeId to) const;
  /// The layer has room on its stream to `to` again.
  void send_resumed(NodeId node, LayerId layer, NodeId to) const;
  /// Tells the layers that have sent on a stream that it is broken.
  void stream_broken(NodeId from, NodeId to, const std::vector<LayerId>& users) const;
  /// Tells layers of a node what became of its connection with `peer`: now, or after the handler at hand.
  void tell_now(NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                const ConnectionNews& news) const;
  void tell_after(NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                  const ConnectionNews& news) const;

  // The processors ask.

  /// Handles the end of a timer that has waited for the node's processor, unless the timer was disarmed
  /// meanwhile.
  void fire_in_turn(const Event& event, const Tag& tag) const;

  // Handler calls ask.

  /// Judges what claims say, now that an event of the node has been handled.
  void after_event(EventId event, NodeId node) const;
  /// Takes the node down, as one of its handlers wants it: its process ends, its system closes its lanes.
  void crash(NodeId node) const;
  /// The same, but a supervisor keeps running. `has_failed`: the process was not told to end.
  void end_process(NodeId node, bool has_failed) const;
  /// Plans the steps that wait for this mark.
  void mark_made(NodeId node, LayerId layer, std::uint8_t mark, const void* body) const;

  // Faults ask.

  /// Handles an event that came while its node was paused.
  void handle_parked(const Event& event) const;
  /// Counts the writes that only lost disks had, before later writes hide that loss.
  void count_erased_writes() const;

 private:
  Simulation& simulation_;
};

}  // namespace netsplit
