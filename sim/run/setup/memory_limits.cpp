#include "sim/run/setup/memory_limits.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit {
namespace {

constexpr Text kTooManyNodes{"{0} keeps a table of every pair of nodes: {1} nodes would take {2} GB",
                             "{0} guarda una tabla de cada par de nodos: {1} nodos ocuparían {2} GB"};
constexpr Text kRefused{"{0} of {1}: {2}", "{0} de {1}: {2}"};
constexpr Text kSoManyFit{"at most {0} nodes, with these parameters",
                          "como mucho {0} nodos, con estos parámetros"};

/// The greatest number of nodes whose tables fit. Requires that `nodes` do not.
std::uint32_t most_that_fit(const ProtocolInfo& protocol, const void* config, std::uint32_t nodes) {
  std::uint32_t fits = 0;
  while (nodes - fits > 1) {
    const std::uint32_t middle = fits + (nodes - fits) / 2;
    (protocol.memory(config, {middle, middle}) <= kMostProtocolMemory ? fits : nodes) = middle;
  }
  return fits;
}

}  // namespace

bool ScenarioDeployment::serves(NodeId node, std::string_view port) const {
  return std::ranges::any_of(group_of(node).stack,
                             [&](const StackEntry& entry) { return has_name(entry.protocol->serves, port); });
}

std::vector<NodeId> ScenarioDeployment::groups() const {
  std::vector<NodeId> firsts;
  firsts.reserve(scenario_.groups.size());
  std::set<std::string_view> own_protocols, rivals;
  for (const Group& group : scenario_.groups)
    for (const StackEntry& entry : group.stack)
      if (group.system == system_) own_protocols.insert(entry.protocol->name);
  for (const Group& group : scenario_.groups)
    for (const StackEntry& entry : group.stack)
      if (group.system != system_ && own_protocols.contains(entry.protocol->name))
        rivals.insert(group.system);
  for (const Group& group : scenario_.groups)
    if (!rivals.contains(group.system)) firsts.push_back(group.first);
  return firsts;
}

std::span<const Deployment::Layer> ScenarioDeployment::layers(NodeId node) const {
  const Group& group = group_of(node);
  std::vector<Layer>& known = layers_[group.first];
  if (known.empty())
    for (const StackEntry& entry : group.stack)
      known.push_back(
          {entry.protocol.get(), named_nodes(entry.protocol->parameters, entry.parameters, scenario_.seed)});
  return known;
}

bool ScenarioDeployment::never_starts(NodeId node) const {
  return group_of(node).absent && std::ranges::none_of(scenario_.timeline, [&](const Step& step) {
           const auto* join = std::get_if<verbs::Join>(&step.verb);
           return join != nullptr &&
                  (join->nodes.is_drawn() || contains(join->nodes.resolve(scenario_.seed), node));
         });
}

const void* ScenarioDeployment::parameters(NodeId node, std::string_view protocol) const {
  const Group& group = group_of(node);
  for (std::size_t height = 0; height < group.stack.size(); ++height) {
    const StackEntry& entry = group.stack[height];
    if (entry.protocol->name != protocol) continue;
    std::unique_ptr<Population>& one = made_[{group.first, height}];
    if (!one) one = entry.protocol->make({scenario_.seed, entry.name, group.first, 1, entry.parameters});
    return one->config(0);
  }
  return nullptr;
}

bool ScenarioDeployment::is_replaced(NodeId node, std::string_view protocol, const void* tag) const {
  return std::ranges::any_of(group_of(node).stack, [&](const StackEntry& entry) {
    return entry.protocol->name == protocol && entry.protocol->tag != tag;
  });
}

const Group& ScenarioDeployment::group_of(NodeId node) const {
  return *std::partition_point(scenario_.groups.begin(), scenario_.groups.end(), [node](const Group& group) {
    return group.first.value + group.count <= node.value;
  });
}

Surroundings surroundings_of(const Scenario& scenario, const Group& own, const ProtocolInfo& protocol,
                             const ScenarioDeployment& deployment) {
  deployment.look_from(own);
  const NetworkSpec& network = scenario.network;
  Surroundings around{.has_distances = network.zones || network.topology || !network.links.empty(),
                      .deployment = &deployment,
                      .first = own.first,
                      .count = own.count};
  for (const Group& group : scenario.groups)
    if (group.system == own.system &&
        std::any_of(group.stack.begin(), group.stack.end(),
                    [&](const StackEntry& entry) { return entry.protocol->name == protocol.name; })) {
      around.nodes += group.count;
      around.at_start += group.absent ? 0 : group.count;
    }
  return around;
}

void refuse_layers(const Scenario& scenario, Problems& problems) {
  const ScenarioDeployment deployment(scenario);
  std::set<std::string> seen;  // its groups share the table
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) {
      const ProtocolInfo& protocol = *entry.protocol;
      if (!protocol.memory && !protocol.refuse) continue;
      const auto one = protocol.make({scenario.seed, entry.name, group.first, 1, entry.parameters});
      const Surroundings around = surroundings_of(scenario, group, protocol, deployment);
      const auto add = [&](UserText message, UserText hint) {
        problems.add({.file = scenario.file,
                      .place = entry.place,
                      .pointer = "",
                      .message = std::move(message),
                      .hint = std::move(hint),
                      .severity = Severity::error});
      };
      if (protocol.refuse)
        for (const UserText& why : protocol.refuse(one->config(0), around))
          add(say(kRefused, entry.name, group.name, why), {});
      if (!protocol.memory || !seen.insert(group.system + "/" + entry.name).second) continue;
      const std::uint64_t bytes = protocol.memory(one->config(0), around);
      if (bytes <= kMostProtocolMemory) continue;
      const std::uint32_t most = most_that_fit(protocol, one->config(0), around.nodes);
      add(say(kTooManyNodes, entry.name, count_text(around.nodes),
              count_text(static_cast<std::int64_t>(bytes / 1'000'000'000))),
          say(kSoManyFit, count_text(most)));
    }
}

}  // namespace netsplit
