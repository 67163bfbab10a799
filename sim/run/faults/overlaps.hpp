#pragma once
// Which faults keep nodes down, paused, absent or joined. Faults overlap: a node leaves such a state when the
// last of them has ended.

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"

namespace netsplit {

/// A value. Each operation takes O(log n) of what is held.
class Holds {
 public:
  enum class State : std::uint8_t { down, paused, absent, joined };

  /// `fault` holds the node in the state from now on. kNoFault: no fault put it there, so none takes it out.
  void add(State state, NodeId node, FaultId fault);
  /// The same for a node that is in the state already. If no fault put it there, nothing but a step of the
  /// timeline (`restart`, `resume`, `join`, `leave`) takes it out.
  void join(State state, NodeId node, FaultId fault);

  bool holds(State state, NodeId node, FaultId fault) const;
  /// All that hold it, the one that put it there first.
  const std::vector<FaultId>& holders(State state, NodeId node) const;
  /// The nodes that the fault holds in some state.
  NodeSet nodes_of(FaultId fault) const;

  /// Returns whether the fault holds no node any more. Requires holds(state, node, fault).
  bool release(State state, NodeId node, FaultId fault);
  /// The node has left the state. Returns the faults that hold no node any more.
  std::vector<FaultId> release_all(State state, NodeId node);

 private:
  bool lets_go(FaultId fault, NodeId node);

  std::map<std::pair<State, NodeId>, std::vector<FaultId>> holders_;
  std::map<FaultId, std::set<NodeId>> nodes_;
};

}  // namespace netsplit
