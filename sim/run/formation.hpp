#pragma once
// Finds out whether a run's cluster had formed before its first fault.

#include <map>
#include <memory>
#include <optional>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// Whether the step takes nodes or links away.
bool stops_nodes_or_links(const Verb& verb);

/// Repeats the start of a run without the steps that stop nodes or links, until the cluster has formed.
class Formation {
 public:
  explicit Formation(const Blueprint& blueprint);

  /// The members that have not reached their state yet.
  NodeSet starting() const;
  /// Requires a starting node.
  const ProtocolInfo& protocol() const {
    return *blueprint_.protocols[starting_.begin()->second.layer.index()];
  }
  /// Whether all starting members have their state in this run now.
  bool is_complete_in(const Simulation& simulation) const;

  /// Returns whether the cluster has formed by then. A protocol that crashes counts as formed, because the
  /// repeated run then shows nothing.
  bool run_until(SimTime end);
  /// A round time after the last look, with a margin for other seeds.
  Duration safe_time() const;

 private:
  bool has_formed(const Simulation& simulation, NodeId node, FieldRef field) const;
  void advance(SimTime until);

  const Blueprint& blueprint_;
  std::map<NodeId, FieldRef> starting_;
  std::unique_ptr<Simulation> calm_;
  SimTime now_ = kStart;
};

struct LateCluster {
  /// The fault that came too early. kNoFault: the cluster never forms.
  FaultId fault = kNoFault;
  /// The members that were not ready. Never empty.
  NodeSet nodes;
  const ProtocolInfo* protocol = nullptr;
  /// With a fault: a time at which it would find a formed cluster.
  Duration safe_time{};
};
/// Repeats the start of the run only if the run itself leaves a doubt. Requires a run that is over.
std::optional<LateCluster> late_cluster(const Simulation& simulation);

}  // namespace netsplit
