#pragma once
// Tracks which faults keep nodes down, paused, absent or joined. Faults can overlap: a node leaves such a
// state when the last of them has ended.

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"

namespace netsplit {

/// Has value semantics. Each operation takes O(log n) for n holds.
class Holds {
 public:
  enum class State : std::uint8_t { down, paused, absent, joined };

  /// `fault` holds the node in the state from now on. With kNoFault, the end of a fault never releases the
  /// node.
  void add(State state, NodeId node, FaultId fault);
  /// Like add(), for a node that is already in the state. If no fault put it there, only a timeline step
  /// (`restart`, `resume`, `join`, `leave`) releases it.
  void join(State state, NodeId node, FaultId fault);

  bool holds(State state, NodeId node, FaultId fault) const;
  /// The faults that hold the node in the state, the earliest first.
  const std::vector<FaultId>& holders(State state, NodeId node) const;
  /// The nodes that the fault holds in some state.
  NodeSet nodes_of(FaultId fault) const;

  /// Removes one hold. Returns whether the fault now holds no node. Requires holds(state, node, fault).
  bool release(State state, NodeId node, FaultId fault);
  /// Removes all holds of a node that has left the state. Returns the faults that now hold no node.
  std::vector<FaultId> release_all(State state, NodeId node);

 private:
  bool lets_go(FaultId fault, NodeId node);

  std::map<std::pair<State, NodeId>, std::vector<FaultId>> holders_;
  std::map<FaultId, std::set<NodeId>> nodes_;
};

}  // namespace netsplit
