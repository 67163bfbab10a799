#pragma once
// Counts the nodes that run a protocol, and checks that their tables about each other fit in memory.

#include <cstdint>
#include <map>
#include <memory>

#include "sim/node/advice.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {

/// The limit on the memory that a protocol declares, in bytes. A scenario that exceeds it is rejected.
inline constexpr std::uint64_t kMostProtocolMemory = 16'000'000'000;

/// Makes the parameters of a layer when they are first asked for. The scenario must outlive it.
class ScenarioDeployment final : public Deployment {
 public:
  explicit ScenarioDeployment(const Scenario& scenario) : scenario_(scenario) {}

  /// From now on, groups() leaves out the other systems that share a protocol with this group's system.
  void look_from(const Group& group) const { system_ = group.system; }

  bool serves(NodeId node, std::string_view port) const override;
  const std::string& name(NodeId node) const override { return scenario_.node_names[node.index()]; }
  const std::vector<std::string>& hosts(NodeId node) const override { return group_of(node).hosts; }
  std::vector<NodeId> groups() const override;
  std::span<const Layer> layers(NodeId node) const override;
  bool never_starts(NodeId node) const override;
  std::size_t nodes_serving(std::string_view port) const override {
    std::size_t nodes = 0;
    for (const Group& group : scenario_.groups)
      if (group.count != 0 && serves(group.first, port)) nodes += group.count;
    return nodes;
  }

 private:
  const void* parameters(NodeId node, std::string_view protocol) const override;
  bool is_replaced(NodeId node, std::string_view protocol, const void* tag) const override;
  const Group& group_of(NodeId node) const;

  const Scenario& scenario_;
  mutable std::string_view system_;
  mutable std::map<std::pair<NodeId, std::size_t>, std::unique_ptr<Population>> made_;
  mutable std::map<NodeId, std::vector<Layer>> layers_;
};

/// Describes the place of a layer of `own`. Counts the nodes of its system that have the protocol.
Surroundings surroundings_of(const Scenario& scenario, const Group& own, const ProtocolInfo& protocol,
                             const ScenarioDeployment& deployment);

/// Adds an error for each layer whose parameters cannot work, and for each whose tables need more than
/// kMostProtocolMemory. The second error gives the number of nodes that would fit.
void refuse_layers(const Scenario& scenario, Problems& problems);

}  // namespace netsplit
