#pragma once
// The nodes that have a wanted role, and those that decide on it.

#include <string>
#include <utility>
#include <vector>

#include "sim/causes/wanted_states.hpp"
#include "sim/causes/why.hpp"

namespace netsplit::causes {

class RoleHolders {
 public:
  /// All three must outlive this object.
  RoleHolders(const Simulation& simulation, const Story& story, const WantedStates& wanted);

  /// The chain for a node that has a wanted role and is not wanted, and the time at which it took the role.
  /// The role is new if it came with or after `last_step`. The chain is empty if there is no such node.
  std::pair<WhyChain, SimTime> other_holder(SimTime last_step) const;
  /// Empty unless all nodes that could give a wanted state are down.
  WhyChain why_deciders_are_down(const std::vector<FaultId>* to_blame) const;
  /// Whether two nodes have a role of which the claim wants less.
  bool has_two_holders() const;

 private:
  bool runs(NodeId node, const ProtocolInfo& protocol) const;
  bool has_role(NodeId node, const std::string& role, SimTime time) const;
  LaneLog::Change last_change(NodeId node, SimTime time) const;
  NodeSet deciders_of(const std::string& state, const NodeSet& nodes) const;
  const Trouble* trouble_at(NodeId node, SimTime time) const;
  UserText listed(const NodeSet& nodes) const;

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  const WantedStates& wanted_;
};

}  // namespace netsplit::causes
