#pragma once
// Words the events of logs.

#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/logs/event.hpp"

namespace netsplit::logs {

/// The name in JSON: "ignores-gossip".
std::string_view kind_key(Kind kind);

/// A set of nodes that sentences call by one name.
struct Side {
  NodeSet nodes;
  /// "the smaller side"
  Text name;
  bool is_plural = false;
};
using Sides = std::vector<Side>;

/// "a, b and c", or the names of the sides that have exactly these nodes. `names` is indexed by NodeId.
UserText nodes_text(const NodeSet& nodes, const std::vector<std::string>& names, const Sides& sides = {});
/// Names each of up to 100 nodes. An address that follows another one of its /24 network is short: ".12".
UserText all_nodes_text(const NodeSet& nodes, const std::vector<std::string>& names);
/// The number that a verb after nodes_text() agrees with.
std::size_t grammatical_number(const NodeSet& nodes, const Sides& sides);

/// "a and b mark c as unreachable". `writers` have all logged this event.
UserText event_text(const Event& event, const NodeSet& writers, const std::vector<std::string>& names,
                    const Sides& sides = {});

/// "27 s", or "2.5 s" below ten seconds.
UserText span_text(double seconds);

}  // namespace netsplit::logs
