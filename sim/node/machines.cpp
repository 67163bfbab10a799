#include "sim/node/machines.hpp"

#include <algorithm>

#include "sim/base/law.hpp"

namespace netsplit {

void Machines::equip(NodeId node, const Machine& machine) {
  if (by_node_.size() <= node.index()) by_node_.resize(node.index() + 1);
  by_node_[node.index()] = machine;
}

void Machines::set_up(NodeId node, bool is_up) {
  const Machine* const machine = find(node);
  if (machine == nullptr) return;
  up_ = is_up ? up_ + 1 : up_ - 1;
  an_hour_.micro_usd += is_up ? machine->an_hour.micro_usd : -machine->an_hour.micro_usd;
}

Duration Machines::scaled(NodeId node, Duration on_one_core) const {
  const Machine* const machine = find(node);
  if (machine == nullptr || machine->cores == 1) return on_one_core;
  const double cores = machine->cores;
  const double serial = machine->scalability.serial.value;
  const double share = serial + (1 - serial) / cores + machine->scalability.crosstalk.value * (cores - 1);
  const double takes = static_cast<double>(on_one_core.count()) * share + 0.5;
  return Duration{static_cast<std::int64_t>(std::min(takes, static_cast<double>(kLongestDraw.count())))};
}

const Machines::Machine* Machines::find(NodeId node) const {
  return node.index() < by_node_.size() && by_node_[node.index()].cores != 0 ? &by_node_[node.index()]
                                                                             : nullptr;
}

}  // namespace netsplit
