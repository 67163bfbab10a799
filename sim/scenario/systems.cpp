#include "sim/scenario/systems.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

namespace netsplit {
namespace {

/// Disjoint sets of groups. The root of a set is its first group.
class GroupSets {
 public:
  explicit GroupSets(const Scenario& scenario) : groups_(scenario.groups), parents_(groups_.size()) {
    std::iota(parents_.begin(), parents_.end(), std::size_t{0});
  }

  void unite(std::size_t a, std::size_t b) {
    const std::size_t of_a = root(a), of_b = root(b);
    parents_[std::max(of_a, of_b)] = std::min(of_a, of_b);
  }
  void unite(std::size_t group, const NodeRanges& nodes) {
    for (const NodeRange& range : nodes) {
      auto other = std::ranges::partition_point(
          groups_, [&](const Group& one) { return one.nodes().end() <= range.first.value; });
      for (; other != groups_.end() && other->first.value < range.end(); ++other)
        unite(group, static_cast<std::size_t>(other - groups_.begin()));
    }
  }
  std::vector<std::size_t> roots() {
    for (std::size_t group = 0; group < parents_.size(); ++group) parents_[group] = root(group);
    return parents_;
  }

 private:
  std::size_t root(std::size_t group) {
    while (parents_[group] != group) group = parents_[group] = parents_[parents_[group]];
    return group;
  }

  const std::vector<Group>& groups_;
  std::vector<std::size_t> parents_;
};

bool has_targets(const ProtocolInfo& protocol) {
  return std::ranges::any_of(protocol.parameters, [](const FieldInfo& field) { return !field.port.empty(); });
}

/// Null if the file leaves the parameter at its default.
const FieldValue* given_value(const StackEntry& entry, const FieldInfo& field) {
  for (const auto& [place, value] : entry.parameters)
    if (&entry.protocol->parameters[place] == &field) return &value;
  return nullptr;
}

/// The nodes that a parameter can name with any seed.
NodeRanges reach_of_value(const FieldValue* value) {
  const auto* const nodes = value == nullptr ? nullptr : std::get_if<NodeSelection>(value);
  return nodes == nullptr ? NodeRanges{} : nodes->reach();
}

/// Null if the protocol has no such parameter of that type.
const FieldInfo* separating_field(const StackEntry& entry, FieldType type) {
  const auto found = std::ranges::find_if(entry.protocol->parameters, [&](const FieldInfo& field) {
    return field.tells_systems_apart && field.type == type;
  });
  return found == entry.protocol->parameters.end() ? nullptr : &*found;
}

bool share_host(const Group& a, const Group& b) {
  return std::ranges::find_first_of(a.hosts, b.hosts) != a.hosts.end();
}

/// Gives a group without a system the only system of the groups that `is_tied` selects.
template <class IsTied>
void adopt_system(Group& group, const std::vector<Group>& all, IsTied is_tied) {
  if (!group.system.empty()) return;
  std::set<std::string> systems;
  for (const Group& other : all)
    if (&other != &group && is_tied(other)) systems.insert(other.system);
  if (systems.size() == 1) group.system = *systems.begin();
}

/// A Redis cannot replicate an SQL database. Each engine becomes a system, with the agents on its hosts.
void separate_by_words(Scenario& scenario) {
  std::map<std::string, std::map<std::size_t, std::vector<Group*>>> by_word;
  for (Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (const FieldInfo* field = separating_field(entry, FieldType::word);
          field != nullptr && group.system.empty()) {
        const auto one = entry.protocol->make({scenario.seed, entry.name, group.first, 1, entry.parameters});
        by_word[entry.protocol->name][std::get<std::size_t>(field->get(one->config(0)))].push_back(&group);
      }
  std::set<std::string> separated;
  for (const auto& [protocol, words] : by_word)
    for (const auto& [word, groups] : words)
      for (Group* group : words.size() > 1 ? groups : std::vector<Group*>{}) {
        group->system = groups.front()->name;
        separated.insert(group->name);
      }
  if (separated.empty()) return;
  for (Group& group : scenario.groups)
    adopt_system(group, scenario.groups, [&](const Group& other) {
      return separated.contains(other.name) && share_host(group, other);
    });
}

/// A client joins the system of its servers, so that these know it as a listener.
void attach_clients(Scenario& scenario) {
  if (std::ranges::all_of(scenario.groups, [](const Group& group) { return group.system.empty(); })) return;
  for (Group& group : scenario.groups) {
    NodeRanges targets;
    bool is_client = true;
    for (const StackEntry& entry : group.stack) {
      is_client = is_client && entry.protocol->appearance.role == NodeRole::client;
      for (const FieldInfo& field : entry.protocol->parameters)
        if (!field.port.empty()) targets = ranges_union(targets, reach_of_value(given_value(entry, field)));
    }
    if (is_client)
      adopt_system(group, scenario.groups, [&](const Group& other) {
        return !ranges_intersection(targets, {other.nodes()}).empty();
      });
  }
}

/// For each group: the first group of its cluster, by a parameter such as Raft's voters. A layer that names
/// no members may join any cluster, so then there is only one.
std::vector<std::size_t> clusters_by_members(const Scenario& scenario, const ProtocolInfo& protocol,
                                             const std::string& system) {
  GroupSets sets(scenario);
  for (std::size_t g = 0; g < scenario.groups.size(); ++g)
    for (const StackEntry& entry : scenario.groups[g].stack) {
      if (entry.protocol.get() != &protocol || scenario.groups[g].system != system) continue;
      const NodeRanges members =
          reach_of_value(given_value(entry, *separating_field(entry, FieldType::nodes)));
      if (members.empty()) return std::vector<std::size_t>(scenario.groups.size());
      sets.unite(g, members);
    }
  return sets.roots();
}

bool uses_service_of(const ProtocolInfo& user, const ProtocolInfo& provider) {
  return std::ranges::any_of(
      user.uses, [&](const ServiceInfo& service) { return has_name(provider.provides, service.name); });
}

/// Invariant: two layers have the same instance only if they have the same protocol.
void number_instances(Scenario& scenario) {
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> clusters;
  std::map<std::tuple<std::string, std::string, std::size_t>, LayerId> firsts;
  std::uint16_t layer = 0;
  for (std::size_t g = 0; g < scenario.groups.size(); ++g) {
    Group& group = scenario.groups[g];
    const ProtocolInfo* consensus = nullptr;
    for (StackEntry& entry : group.stack) {
      if (separating_field(entry, FieldType::nodes) != nullptr) consensus = entry.protocol.get();
      std::size_t cluster = 0;
      if (consensus != nullptr && !entry.protocol->has_check &&
          (consensus == entry.protocol.get() || uses_service_of(*entry.protocol, *consensus))) {
        const auto [known, is_new] = clusters.try_emplace({consensus->name, group.system});
        if (is_new) known->second = clusters_by_members(scenario, *consensus, group.system);
        cluster = known->second[g];
      }
      const std::string system = entry.protocol->has_check ? "" : group.system;
      entry.instance =
          firsts.try_emplace({entry.protocol->name, system, cluster}, LayerId{layer}).first->second;
      ++layer;
    }
  }
}

/// Unites groups along their requests.
class GroupConnections {
 public:
  GroupConnections(const Scenario& scenario, bool is_stateful)
      : scenario_(scenario), is_stateful_(is_stateful), sets_(scenario) {
    for (std::size_t g = 0; g < scenario.groups.size(); ++g)
      for (const StackEntry& entry : scenario.groups[g].stack)
        for (const PortInfo& port : entry.protocol->serves)
          servers_[port.name].push_back({g, has_targets(*entry.protocol)});
    for (std::size_t g = 0; g < scenario.groups.size(); ++g)
      for (const StackEntry& entry : scenario.groups[g].stack) follow_requests(g, entry);
    for (const Step& step : scenario.timeline)
      if (const auto* set = std::get_if<verbs::Set>(&step.verb)) follow_new_targets(*set);
  }

  /// Whether some parameter sends requests to a port of this protocol.
  bool is_target(const ProtocolInfo& protocol) const {
    return std::ranges::any_of(protocol.serves,
                               [&](const PortInfo& port) { return targeted_.contains(port.name); });
  }

  /// Also unites the groups of each instance whose protocol is selected.
  template <class HasSharedState>
  GroupSets& with_instances(HasSharedState has_shared_state) {
    std::map<LayerId, std::size_t> first_groups;
    for (std::size_t g = 0; g < scenario_.groups.size(); ++g)
      for (const StackEntry& entry : scenario_.groups[g].stack)
        if (has_shared_state(*entry.protocol))
          sets_.unite(g, first_groups.try_emplace(entry.instance, g).first->second);
    return sets_;
  }

 private:
  struct Server {
    std::size_t group = 0;
    bool has_targets = false;
  };

  void follow_requests(std::size_t group, const StackEntry& entry) {
    const ProtocolInfo& protocol = *entry.protocol;
    for (const FieldInfo& field : protocol.parameters) {
      if (field.port.empty()) continue;
      targeted_.emplace(field.port);
      const NodeRanges named = reach_of_value(given_value(entry, field));
      sets_.unite(group, named);
      // A server without dependencies calls nobody.
      if (named.empty() && (is_stateful_ || !has_name(protocol.serves, field.port)))
        unite_with_servers(group, field.port, true);
    }
    if (has_targets(protocol)) return;
    for (const PortInfo& port : protocol.calls)
      if (!has_name(protocol.serves, port.name)) unite_with_servers(group, port.name, false);
  }

  /// Without `takes_clients`, it leaves out those that only get replies on this port.
  void unite_with_servers(std::size_t group, std::string_view port, bool takes_clients) {
    const std::string& system = scenario_.groups[group].system;
    const auto [first, is_new] = callees_.try_emplace({std::string(port), system, takes_clients}, kNoCallee);
    if (is_new) {
      const std::vector<Server>& all = servers_[std::string(port)];
      const auto is_own = [&](const Server& server) {
        return scenario_.groups[server.group].system == system;
      };
      const bool has_own = std::ranges::any_of(all, is_own);
      for (const Server& server : all) {
        if ((has_own && !is_own(server)) || (server.has_targets && !takes_clients)) continue;
        sets_.unite(group, server.group);
        first->second = server.group;
      }
    }
    if (first->second != kNoCallee) sets_.unite(group, first->second);
  }

  void follow_new_targets(const verbs::Set& set) {
    const NodeRanges targets = reach_of_value(&set.value);
    for (std::size_t g = 0; g < scenario_.groups.size() && !targets.empty(); ++g)
      if (!ranges_intersection(set.nodes.reach(), {scenario_.groups[g].nodes()}).empty())
        sets_.unite(g, targets);
  }

  static constexpr std::size_t kNoCallee = ~std::size_t{0};

  const Scenario& scenario_;
  bool is_stateful_;
  GroupSets sets_;
  std::map<std::string, std::vector<Server>> servers_;
  std::set<std::string, std::less<>> targeted_;
  /// By port, system and `takes_clients`: one of the servers, which are united already.
  std::map<std::tuple<std::string, std::string, bool>, std::size_t> callees_;
};

}  // namespace

void find_systems(Scenario& scenario) {
  for (const Group& group : scenario.groups)
    if (std::ranges::any_of(group.stack, [](const StackEntry& entry) { return entry.protocol == nullptr; }))
      return;
  separate_by_words(scenario);
  attach_clients(scenario);
  number_instances(scenario);
}

std::vector<std::size_t> connected_groups(const Scenario& scenario) {
  GroupConnections connections(scenario, true);
  GroupSets& sets = connections.with_instances(
      [](const ProtocolInfo& protocol) { return protocol.appearance.role != NodeRole::client; });
  std::map<std::string_view, std::size_t> first_on_host;
  for (std::size_t g = 0; g < scenario.groups.size(); ++g)
    for (const std::string& host : scenario.groups[g].hosts)
      sets.unite(g, first_on_host.try_emplace(host, g).first->second);
  return sets.roots();
}

std::vector<std::size_t> groups_sharing_history(const Scenario& scenario, const HistoryKind& kind) {
  GroupConnections connections(scenario, !kind.is_stateless);
  return connections
      .with_instances([&](const ProtocolInfo& protocol) {
        return (protocol.history == kind.name && !has_targets(protocol)) ||
               (!kind.is_stateless && connections.is_target(protocol));
      })
      .roots();
}

}  // namespace netsplit
