#pragma once
// The narrow view of a running simulation that claims read: fields of nodes, who is up, and counters.

#include <compare>
#include <cstddef>
#include <cstdint>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/base/value.hpp"

namespace netsplit {

/// A field that can be read at nodes: an observation of a layer, or, with kNoLayer, a built-in one.
struct FieldRef {
  LayerId layer = kNoLayer;
  /// Position in ProtocolInfo::observations, or a BuiltIn.
  std::uint16_t index = 0;
  friend constexpr auto operator<=>(const FieldRef&, const FieldRef&) = default;
};

/// Fields that every node has, whatever runs on it.
enum class BuiltIn : std::uint16_t {
  up,  ///< flag: the node runs
};

/// Counters of a run's messages, for World::counter. Those from in_flight on are as they are now, not totals:
/// busiest is the share of the run in which the busiest transmitter was busy, in parts per 10^12.
enum class MessageCounter : std::uint8_t {
  sent,
  duplicated,
  delivered,
  dropped,
  cut,
  lost,
  queue_full,
  corrupted,
  too_big,
  unknown_format,
  misread,
  translated,
  rejected,
  forged,
  overheard,
  disagreement,
  moved,
  bytes,
  bytes_between_zones,
  cost_traffic,
  cost_nodes,
  cost_links,
  cost_total,
  in_flight,
  busiest,
  cpu_busiest,
  cost_hourly,
  false_suspicions,
  congestion_window,
};
inline constexpr std::size_t kMessageCounters =
    static_cast<std::size_t>(MessageCounter::congestion_window) + 1;
constexpr bool is_gauge(MessageCounter c) { return c >= MessageCounter::in_flight; }

/// Measures of the links' transmitters that every run has; slots 0, 1, … of Vocabulary::measures().
enum class NetworkMeasure : std::uint8_t {
  wait,          ///< in a transmitter's queue
  sojourn,       ///< in queue and transmission
  found,         ///< packets that an arriving one found in the transmitter
  bad_run,       ///< packets of a bad run of bursty losses
  head_of_line,  ///< until a stream's message begins to leave, behind those before it on its lane
  cpu_wait,      ///< of an event of a node, until its processor is free
};

class World {
 public:
  virtual ~World() = default;
  /// A field of a layer. Asked only for nodes that are up, and never for a built-in field.
  virtual Value read(NodeId node, FieldRef field) const = 0;
  /// The number of a field that is a flag or a number; 0 for a node that is down. Never for a built-in field.
  virtual std::int64_t number(NodeId node, FieldRef field) const {
    return is_up(node) ? read(node, field).number : 0;
  }
  /// The set of a field of nodes, where it lies until the world changes. Null if it is nowhere as such, or
  /// the node is down: read() makes it.
  virtual const NodeSet* nodes(NodeId, FieldRef) const { return nullptr; }
  virtual bool is_up(NodeId node) const = 0;
  /// Whether a node that is down will start without its durable state.
  virtual bool has_lost_disk(NodeId) const { return false; }
  /// A total since the start of the run, by MessageCounter (in_flight: how many there are now).
  virtual std::int64_t counter(std::size_t index) const = 0;
  /// The object that a layer's population hands out for a node; null while the node or the layer does not run
  /// there. For properties of pairs.
  virtual const void* object(NodeId, LayerId) const { return nullptr; }
  /// The same, but a node that does not run has the state in which it stopped.
  virtual const void* last_object(NodeId node, LayerId layer) const { return object(node, layer); }
  /// The reading of the node's own clock at that time.
  virtual LocalTime local_time(NodeId, SimTime time) const { return LocalTime{time.time_since_epoch()}; }
  /// False if the fault strikes only systems that the expectation does not read.
  virtual bool concerns(FaultId, std::size_t /*expectation*/) const { return true; }
  /// Whether a packet sent now could reach its target as far as cuts and routes go.
  virtual bool reaches(NodeId, NodeId) const { return true; }
  /// Another one whenever reaches() may answer otherwise than before.
  virtual std::uint64_t reach_stamp() const { return 0; }
};

}  // namespace netsplit
