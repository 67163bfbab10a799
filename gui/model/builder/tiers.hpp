#pragma once
// Edits the nodes, groups and zones of a scenario. All edits take the tree and the blueprint made of it.

#include <cstddef>
#include <string>
#include <vector>

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

/// Equal nodes. A file needs a group for each of their zones; the builder shows these groups as one.
struct Tier {
  std::string name;
  /// The groups' names, in the order of the file.
  std::vector<std::string> groups;
  NodeSet nodes;
  std::vector<StackEntry> stack;
  bool is_client = false;
};

std::vector<Tier> tiers_of(const Json& tree, const Scenario& scenario);
/// The largest tier that is not one of clients.
Tier main_tier(const Json& tree, const Scenario& scenario);
std::vector<std::string> names_of(const NodeSet& nodes, const Scenario& scenario);

struct TierSize {
  std::size_t nodes = 1, zones = 1;
};
/// Each edit runs all alternatives, so the forms stop here.
inline constexpr std::size_t kMostTierNodes = 200;
/// Reads a number of nodes or zones. Throws BadInput unless it is in [1, most].
std::size_t typed_count(const std::string& text, std::size_t most);

/// Deals the nodes to at most that many zones. Faults and derived parameters, such as a quorum, follow.
void resize_tier(Json& tree, const Blueprint& before, const Tier& tier, TierSize size);
void remove_tier(Json& tree, const Blueprint& before, const Tier& tier);
/// Whether the only node runs nothing.
bool is_empty_system(const Scenario& scenario);
/// Removes that node, if there is one. The caller must add a group.
void leave_empty_system(Json& tree, const Scenario& before);
/// Adds a group that runs the protocol and the protocols that it needs: three peers, or one other node.
void add_tier(Json& tree, const Blueprint& before, const std::string& protocol);

/// These two also change the steps, rules and expectations that use the name. They throw BadInput if the new
/// name is empty or is a list.
void rename_node(Json& tree, const Blueprint& before, NodeId node, const std::string& name);
void rename_zone(Json& tree, const Blueprint& before, const std::string& zone, const std::string& name);

}  // namespace netsplit::gui::builder
