// Churn: nodes that come and go by chance, each by draws of its own.

#include <algorithm>
#include <utility>

#include "sim/base/law.hpp"
#include "sim/run/faults/faults.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kChurnHash = hash_name("churn");

}  // namespace

void Faults::begin_churn(const Parts& parts, FaultId fault) {
  RunState& run = parts.run;
  const Step& step = run.step_of(fault);
  const auto& churn = std::get<verbs::Churn>(step.verb);
  const NodeSet& nodes = run.resolved(fault).nodes;
  // Each time that the fault begins has draws of its own, and so has each node, whoever else is churned.
  const std::uint64_t key = combine(combine(combine(run.blueprint->seed, kChurnHash), hash_name(step.name)),
                                    run.receipts[fault.index()].begun);
  end_churn(parts, fault);  // it begins anew
  std::vector<ChurnedNode>& all = churns_[fault];
  all.assign(nodes.size(), {});
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    all[i].draws = Stream(combine(key, nodes[i].value));
    all[i].next = run.scheduler.schedule(run.scheduler.now() + draw(churn.up, all[i].draws.unit()),
                                         pack(EventKind::churn, 0, kNoLayer), nodes[i], fault.value);
  }
}

/// A node's time is over. It stays down as long as another fault holds it.
void Faults::turn_churn(const Parts& parts, const Event& event) {
  RunState& run = parts.run;
  const FaultId fault{event.data};
  const auto& churn = std::get<verbs::Churn>(run.step_of(fault).verb);
  const NodeSet& nodes = run.resolved(fault).nodes;
  const auto found = churns_.find(fault);
  if (found == churns_.end()) return;
  const auto place = std::lower_bound(nodes.begin(), nodes.end(), event.node);
  ChurnedNode& churned = found->second[static_cast<std::size_t>(place - nodes.begin())];
  if (churned.next != event.id()) return;
  churned.is_down = !churned.is_down;
  const Law& law = churned.is_down ? churn.down : churn.up;
  churned.next = run.scheduler.schedule(run.scheduler.now() + draw(law, churned.draws.unit()),
                                        pack(EventKind::churn, 0, kNoLayer), event.node, fault.value);
  if (churned.is_down) crash(parts, event.node, fault, churn.loses_disk);
  else let_go(parts, Holds::State::down, event.node, fault, fault);
  parts.above.after_event(event.id(), event.node);
}

/// Whoever it holds down comes back.
void Faults::end_churn(const Parts& parts, FaultId fault) {
  RunState& run = parts.run;
  if (churns_.count(fault) == 0) return;
  const EventId event = run.current;
  for (const NodeId node : holds_.nodes_of(fault)) {
    run.current = event;
    let_go(parts, Holds::State::down, node, fault);
  }
  churns_.erase(fault);
  run.current = event;
  ended(run, fault);
}

}  // namespace netsplit
