#include "sim/run/faults/overlaps.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"

namespace netsplit {

void Holds::add(State state, NodeId node, FaultId fault) {
  std::vector<FaultId>& all = holders_[{state, node}];
  if (std::ranges::contains(all, fault)) return;
  all.push_back(fault);
  if (fault != kNoFault) nodes_[fault].insert(node);
}

void Holds::join(State state, NodeId node, FaultId fault) {
  if (holders(state, node).empty()) add(state, node, kNoFault);
  add(state, node, fault);
}

bool Holds::holds(State state, NodeId node, FaultId fault) const {
  const std::vector<FaultId>& all = holders(state, node);
  return std::ranges::contains(all, fault);
}

const std::vector<FaultId>& Holds::holders(State state, NodeId node) const {
  static const std::vector<FaultId> none;
  const auto found = holders_.find({state, node});
  return found == holders_.end() ? none : found->second;
}

NodeSet Holds::nodes_of(FaultId fault) const {
  const auto found = nodes_.find(fault);
  return found == nodes_.end() ? NodeSet{} : NodeSet(found->second.begin(), found->second.end());
}

bool Holds::release(State state, NodeId node, FaultId fault) {
  const auto held = holders_.find({state, node});
  INVARIANT(held != holders_.end(), "nothing holds this node");
  std::vector<FaultId>& all = held->second;
  all.erase(std::remove(all.begin(), all.end(), fault), all.end());
  if (all.empty()) holders_.erase(held);
  return lets_go(fault, node);
}

std::vector<FaultId> Holds::release_all(State state, NodeId node) {
  const auto held = holders_.find({state, node});
  if (held == holders_.end()) return {};
  std::vector<FaultId> over = std::move(held->second);
  holders_.erase(held);
  over.erase(std::remove_if(over.begin(), over.end(), [&](FaultId fault) { return !lets_go(fault, node); }),
             over.end());
  return over;
}

/// Returns whether the fault holds no other node.
bool Holds::lets_go(FaultId fault, NodeId node) {
  const auto found = nodes_.find(fault);
  if (found == nodes_.end()) return false;
  found->second.erase(node);
  if (!found->second.empty()) return false;
  nodes_.erase(found);
  return true;
}

}  // namespace netsplit
