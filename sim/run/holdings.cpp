#include "sim/run/holdings.hpp"

#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"

namespace netsplit {
namespace {

constexpr std::size_t kMostDoubleHolds = 1000;

std::uint64_t kind_of_things(const RunState& run, LayerId layer, std::uint8_t holding) {
  return combine(run.judge.plan().vocabulary->first_namesake(layer).value, holding);
}

/// Moves one of the totals that belong to a holding.
void move(RunState& run, LayerId layer, std::uint8_t holding, HoldingTotal total, std::int64_t by) {
  const ProtocolInfo& protocol = *run.blueprint->protocols[layer.index()];
  run.judge.on_level(layer, static_cast<std::uint8_t>(protocol.total_of(holding, total)), by);
}

}  // namespace

void Holdings::hold(RunState& run, NodeId node, LayerId layer, std::uint8_t holding, std::int64_t key) {
  const std::uint64_t kind = kind_of_things(run, layer, holding);
  const Held held{layer, holding, {kind, key}};
  if (!held_[node].insert(held).second) return;
  const bool was_known = holders_.contains(held.thing);
  std::set<NodeId>& holders = holders_[held.thing];
  holders.insert(node);
  if (holders.size() == 1) {
    move(run, layer, holding, HoldingTotal::held, 1);
    if (was_known) move(run, layer, holding, HoldingTotal::unheld, -1);
  }
  if (holders.size() == 2) {
    move(run, layer, holding, HoldingTotal::doubles, 1);
    const NodeId other = *holders.begin() == node ? *holders.rbegin() : *holders.begin();
    if (double_holds_.size() < kMostDoubleHolds)
      double_holds_.push_back({run.now(), layer, holding, other, node});
  }
  if (holders.size() > most_[kind]) {
    most_[kind] = holders.size();
    move(run, layer, holding, HoldingTotal::most, 1);
  }
}

void Holdings::let_go(RunState& run, NodeId node, LayerId layer, std::uint8_t holding, std::int64_t key) {
  const Held held{layer, holding, {kind_of_things(run, layer, holding), key}};
  const auto of_node = held_.find(node);
  INVARIANT(of_node != held_.end() && of_node->second.erase(held) == 1,
            Text{"a thing is let go by a node that does not hold it", "un nodo suelta algo que no tiene"});
  end(run, node, held);
}

void Holdings::let_go_all(RunState& run, NodeId node, std::uint16_t from_height) {
  const auto of_node = held_.find(node);
  if (of_node == held_.end()) return;
  for (auto held = of_node->second.begin(); held != of_node->second.end();) {
    if (run.layer(held->layer).height < from_height) {
      ++held;
      continue;
    }
    end(run, node, *held);
    held = of_node->second.erase(held);
  }
}

void Holdings::end(RunState& run, NodeId node, const Held& held) {
  std::set<NodeId>& holders = holders_[held.thing];
  holders.erase(node);
  if (holders.size() == 1) move(run, held.layer, held.holding, HoldingTotal::doubles, -1);
  if (!holders.empty()) return;
  move(run, held.layer, held.holding, HoldingTotal::held, -1);
  move(run, held.layer, held.holding, HoldingTotal::unheld, 1);
}

}  // namespace netsplit
