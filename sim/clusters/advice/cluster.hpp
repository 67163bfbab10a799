#pragma once
// The user's cluster: its members, zones and lease service, from a members file or from a request alone.

#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/request.hpp"
#include "sim/clusters/modelled_cluster.hpp"

namespace netsplit::advice {

struct Zone {
  std::string name;
  NodeSet members;
};

/// A member of etcd, a sentinel or a witness.
struct Arbiter {
  std::string zone;
  /// The members are the first hosts. A further one has no server.
  NodeId host;
};

struct Cluster {
  clusters::ModelledCluster model;
  /// The name of the actor system, which may be empty, and Study::system.
  std::string name{}, system = "pekko";
  /// At least one. Each member is in exactly one.
  std::vector<Zone> zones{};
  /// The further members during a rollout.
  std::size_t surge = 0;
  /// Position in `zones`. Nothing if the lease service is outside of all zones.
  std::optional<std::size_t> lease_zone{};
  Duration longest_pause = kUsualLongestPause;
  std::vector<UserText> assumed{};
  /// Their strategies compete with the shipped ones.
  LoadedPrograms programs{};
  Goal goal{};
  Restarts restarts{};
  /// So many members with the lowest addresses are seed nodes.
  std::size_t seed_nodes = clusters::kMostModelled;
  Duration min_ready{0};
  /// The members with these roles may all go at once.
  std::vector<std::string> expendable{};
  /// Only for a database, as in Study.
  std::optional<Duration> may_lose{};
  std::vector<Arbiter> arbiters{};
  bool are_arbiters_assumed = false;
  std::string product{};
  /// The hosts of the scenarios that are one machine. Each server has a host of its own, because a failover
  /// manager finds its server by that. The machines with servers are first.
  std::vector<NodeSet> machines{};
  bool has_sharding = false;

  std::size_t size() const { return model.members.size(); }
};

/// The processes on each of Cluster::machines.
config::Hosts hosts_in(const Cluster& cluster);

/// Returns the largest cluster of a range. Throws BadInput, with the remedy.
Cluster read_cluster(const ClusterRequest& request);

}  // namespace netsplit::advice
