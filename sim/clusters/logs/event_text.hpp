#pragma once
// Words the events of logs.

#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/logs/event.hpp"

namespace netsplit::logs {

/// The name in JSON: "ignores-gossip".
std::string_view kind_key(Kind kind);

/// "a, b and c". `names` is indexed by NodeId.
UserText nodes_text(NodeSet nodes, const std::vector<std::string>& names);

/// "a and b mark c as unreachable". `writers` have all logged this event.
UserText event_text(const Event& event, const NodeSet& writers, const std::vector<std::string>& names);

/// "27 s", or "2.5 s" below ten seconds.
UserText span_text(double seconds);

}  // namespace netsplit::logs
