#pragma once
// The groups that only support others, as etcd supports Patroni.

#include <algorithm>

#include "sim/scenario/scenario.hpp"

namespace netsplit {

inline bool is_supporting(const Group& group) {
  return std::ranges::any_of(group.stack,
                             [](const StackEntry& entry) { return entry.protocol->is_supporting; });
}

/// Whether only supporting groups run the protocol.
inline bool only_supports(const ProtocolInfo& protocol, const Scenario& scenario) {
  const auto is_it = [&](const StackEntry& entry) { return entry.protocol->name == protocol.name; };
  return std::ranges::all_of(scenario.groups, [&](const Group& group) {
    return is_supporting(group) || std::ranges::none_of(group.stack, is_it);
  });
}

}  // namespace netsplit
