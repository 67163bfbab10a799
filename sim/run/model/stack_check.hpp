#pragma once
// The rules of the model check for one configuration of all stacks.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/setup/blueprint.hpp"
#include "sim/run/setup/memory_limits.hpp"

namespace netsplit {

class StackCheck {
 public:
  /// `scenario` is that of the blueprint, possibly with other parameters. Both must outlive the check.
  StackCheck(const Blueprint& blueprint, const Scenario& scenario);

  /// Requires a layer of the scenario.
  std::vector<Mismatch> mismatches(const Group& group, const StackEntry& entry) const;
  /// Returns the protocol's advice, and the timeouts below a round trip.
  std::vector<Mismatch> risks(const Group& group, const StackEntry& entry) const;
  /// Returns the messages of `function`, which is the protocol's `advise` or `refuse` and may be empty.
  std::vector<Mismatch> sentences(const Group& group, const StackEntry& entry,
                                  const decltype(ProtocolInfo::refuse)& function) const;
  /// Returns a mismatch if the nodes named in a parameter or command cannot fill their role.
  std::optional<Mismatch> wrong_nodes(const ProtocolInfo& protocol, const NamedNodes& named) const;

 private:
  static std::optional<Mismatch> wrong_order(const Group& group, const StackEntry& entry,
                                             const std::string& service);
  std::optional<Mismatch> other_provider(const Group& group, const StackEntry& entry,
                                         const std::string& service) const;
  std::optional<Mismatch> wrong_target(const NamedNodes& named) const;
  std::optional<Mismatch> circle(const Group& group, const NamedNodes& named) const;
  std::optional<Mismatch> bypass(const Group& group, const NamedNodes& named) const;
  std::optional<Mismatch> two_systems(const Group& group, const StackEntry& entry) const;
  std::optional<Mismatch> short_timeout(const Group& group, const StackEntry& entry,
                                        const FieldInfo& field) const;
  /// The nodes that answer the layer: its targets, or else those that its needs imply.
  NodeSet partners(const Group& group, const StackEntry& entry) const;
  std::optional<Mismatch> unmet(const Group& group, const StackEntry& entry, const Need& need) const;
  struct Hop {
    const Group* group = nullptr;
    const Group* via = nullptr;  ///< The group that forwards to `group`, if any.
  };
  /// The groups that requests on the port reach from these nodes, by their first node.
  std::map<NodeId, Hop> reached_from(const NodeSet& nodes, std::string_view port) const;
  std::vector<const Group*> groups_of(const NodeSet& nodes) const;
  const std::vector<const Group*>& running(std::string_view protocol) const;
  static UserText how_to_serve(std::string_view port, const Group& group);
  Surroundings surroundings(const Group& group, const ProtocolInfo& protocol) const;

  const Blueprint& blueprint_;
  const Scenario& scenario_;
  ScenarioDeployment deployment_;
  /// The groups of each protocol. Looking up a protocol adds it.
  mutable std::map<std::string_view, std::vector<const Group*>> running_;
};

}  // namespace netsplit
