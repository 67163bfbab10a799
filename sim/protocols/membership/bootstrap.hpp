#pragma once
// Cluster Bootstrap of Pekko Management: a starting node finds its cluster through a list of contact points.
// Source: apache/pekko-management, BootstrapCoordinator.scala and LowestAddressJoinDecider.scala.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "sim/base/node_set.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::membership {

struct FixedSeeds {
  static constexpr std::string_view name = "seed-nodes";
  static constexpr Text help{"joins through the fixed seed-nodes", "entra por los seed-nodes fijos"};
};

struct BootstrapSettings {
  static constexpr std::string_view name = "bootstrap";
  static constexpr Text help{"Cluster Bootstrap: asks the pods that its deployment lists",
                             "Cluster Bootstrap: pregunta a los pods que enumera su deployment"};
  std::uint32_t required_contact_point_nr = 2;
  Duration stable_margin = std::chrono::seconds{5};
  bool contact_with_all_contact_points = true, new_cluster_enabled = true, ready_only = false;
  static void fields(Fields<BootstrapSettings>& f);
};

struct AskSeedNodes {
  static constexpr std::string_view name = "ask-seed-nodes";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish =
      "una pregunta por los nodos semilla|preguntas por los nodos semilla";
};
/// Up to five members of the sender's cluster. Empty if it has none.
struct SeedNodesAre {
  static constexpr std::string_view name = "seed-nodes-are";
  static constexpr std::string_view spanish = "una lista de nodos semilla|listas de nodos semilla";
  static constexpr std::string_view answers = "ask-seed-nodes";
  NodeSet members;
  std::size_t wire_bytes() const { return 8 + 4 * members.size(); }
};
struct ContactPoint {
  static constexpr std::string_view name = "contact-point";
  using Messages = List<AskSeedNodes, SeedNodesAre>;
};

/// The first condition for founding a cluster that a node does not meet.
enum class FoundingObstacle : std::uint8_t {
  none,
  no_list,
  too_few,
  unstable,
  not_all,
  disabled,
  not_lowest
};

/// Mark: a starting node has neither joined nor founded a cluster for a while.
struct BootstrapWaits {
  static constexpr std::string_view name = "bootstrap-waits";
  static constexpr std::string_view spanish = "no halla clúster";
  static constexpr std::string_view withholds =
      "node.status, node.serves, node.pod, peers.members, peers.up-members, updated-replicas, rolled-out";
  static constexpr Text says{"{node} finds no cluster", "{node} no encuentra ningún clúster"};
};

/// The state of a node that looks for its cluster.
struct Bootstrapping {
  LocalTime began{};
  /// Nothing before the first look-up, and after one that failed.
  std::optional<NodeSet> contact_points{};
  LocalTime changed{};
  /// The wait before the next look-up.
  Duration interval{0};
  /// When each contact point last answered that it has no cluster.
  std::map<NodeId, LocalTime> answers{};
  FoundingObstacle reported = FoundingObstacle::none;
};

}  // namespace netsplit::membership
