#pragma once
// Compares the replicated logs of all nodes, so that scenes can draw them as bars of one scale.

#include <cstdint>
#include <map>
#include <optional>

#include "sim/node/badge.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

/// Holds: everywhere <= length - only_here, and length <= longest.
struct WritesLook {
  bool is_source = false;
  /// Its writes; those that all nodes have; those that no other node has; and the most that any node shows.
  std::uint64_t length = 0, everywhere = 0, only_here = 0, longest = 0;
  /// The writes of the node `ahead` that it lacks.
  std::uint64_t missing = 0;
  NodeId ahead = kNobody;
  /// No running node with such a log can hear it.
  bool is_alone = false;
  /// As in BadgeWrites::Drop. `dropped` is 0 if the node has dropped nothing.
  std::uint64_t dropped_after = 0, dropped = 0, confirmed = 0;
  /// The drop is so recent that the bar shows it in place of the later writes.
  bool is_dropping = false;
  friend bool operator==(const WritesLook&, const WritesLook&) = default;
};

/// `logs` has the badge of each node that declares writes. O(nodes²).
std::map<NodeId, WritesLook> compare_writes(const std::map<NodeId, const Badge*>& logs,
                                            const Simulation& simulation);

}  // namespace netsplit::gui
