#pragma once
// What a node can know of the network around it: who is linked to it, how far the others are, and whether it
// is connected with them.

#include <optional>
#include <span>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/connection.hpp"

namespace netsplit {

class Vicinity {
 public:
  /// Ascending; nothing where every two nodes are linked.
  virtual std::optional<std::span<const NodeId>> neighbours(NodeId node) const = 0;
  /// The mean of the time that a datagram takes, without queues, as links and faults are now; kForever's if
  /// there is no way.
  virtual Duration distance(NodeId from, NodeId to) const = 0;
  /// Whether cuts leave no way out of the node: its own system refuses what it sends.
  virtual bool is_cut_off(NodeId /*node*/) const { return false; }
  /// Whether the host kept running when the process before that incarnation ended.
  virtual bool has_host_survived(NodeId /*node*/, std::uint32_t /*incarnation*/) const { return false; }
  /// Whether a protocol of the node has turned remoting on.
  virtual bool has_remoting(NodeId /*node*/) const { return false; }
  /// The node's `zone` in the scenario. Empty if it has none.
  virtual std::string_view zone_of(NodeId /*node*/) const { return {}; }
  /// What the node knows of its end of a connection.
  virtual ConnectionState connection(NodeId node, LayerId layer, NodeId peer, Lane lane) const = 0;

 protected:
  ~Vicinity() = default;
};

}  // namespace netsplit
