#pragma once
// The scenario around one fault: a live cluster's members with the arena's layers, clients on both sides, and
// a timeline in which the cluster forms before anything happens to it.

#include <string>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/clusters/modelled_cluster.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::clusters {

/// One step of a timeline, without its time.
struct SplitFault {
  std::string name;
  /// What people read as the name in Spanish; in English that is the name.
  std::string spanish;
  UserText about;
  /// "split", "cut", "crash" or "pause", and what it acts on.
  std::string verb, what;
  /// "60s"; empty: for good. "8s" between the beginnings of `times` of them; empty: once.
  std::string duration, every;
  std::int64_t times = 1;
  /// It is over before anybody should have decided: who is killed is killed for nothing.
  bool is_brief = false;
  /// Whom the clients stand near: in a split that does not name them they go with these.
  std::size_t west = 0, east = 0;
};

/// The parts of a scenario in which the members form their cluster.
struct FormingCluster {
  /// The groups are called "member", or "members-1", "members-2" and so on.
  Json nodes, timeline;
  /// All members are up by then.
  Duration formed{0};
};
FormingCluster forming_cluster(const ModelledCluster& cluster, const Json& stack);

/// The scenario. Members are nodes in the order of their addresses, and come up in that of their ages as far
/// as it is known.
Json split_scenario(const ModelledCluster& cluster, const SplitFault& fault);

}  // namespace netsplit::clusters
