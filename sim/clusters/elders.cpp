// Who may be the oldest member of a live cluster. A node's answer names the oldest of those that are up; its
// resolver also counts those that leave or prepare for shutdown. Sources: apache/pekko-management,
// ClusterHttpManagementRoutes.scala, routeGetMembers; apache/pekko, cluster/sbr/DowningStrategy.scala,
// members.

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/clusters/decide.hpp"

namespace netsplit::clusters {
namespace {

/// Whether resolvers count members of that status, and look for the oldest among them.
bool counts_in_resolvers(MemberStatus status) {
  return status == MemberStatus::up || status == MemberStatus::leaving ||
         status == MemberStatus::preparing_for_shutdown || status == MemberStatus::ready_for_shutdown;
}

}  // namespace

Elders first_of(const ElderChoices& choices) {
  Elders elders;
  for (const NodeSet& nodes : choices) elders.push_back(nodes.front());
  return elders;
}

bool LiveCluster::has_role(NodeId node, std::string_view role) const {
  const auto& roles = nodes_[node.index()].roles;
  return role.empty() || std::ranges::contains(roles, role);
}

NodeSet LiveCluster::around(std::string_view role) const {
  const std::string& dc = data_centre(0);
  const auto counts = [&](NodeId node) {
    for (std::size_t i = 0; i < accounts_.size(); ++i)
      if (const auto here = status(i, node); here && data_centre(i) == dc && counts_in_resolvers(*here))
        return true;
    return false;
  };
  NodeSet nodes;
  for (std::uint32_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i].dc == dc && has_role(NodeId{i}, role) && counts(NodeId{i})) nodes.push_back(NodeId{i});
  return nodes;
}

std::optional<NodeId> LiveCluster::oldest() const {
  for (std::size_t i = 0; i < answers_.size(); ++i)
    if (const auto oldest = oldest_up(i, "")) return oldest;
  return {};
}

std::optional<NodeId> LiveCluster::oldest_up(std::size_t position, std::string_view role) const {
  const MembersAnswer& answer = answers_[position];
  // Everybody there has the role that names the data centre.
  const auto of_role = answer.oldest_per_role.find(role.empty() ? data_centre(position) : role);
  if (role.empty() && answer.oldest) return number(*answer.oldest);
  if (of_role != answer.oldest_per_role.end()) return number(of_role->second);
  // The oldest of all is also the oldest of its roles.
  if (answer.oldest && has_role(number(*answer.oldest), role)) return number(*answer.oldest);
  return {};
}

NodeSet LiveCluster::of_unknown_age(std::string_view role) const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < nodes_.size(); ++n) {
    if (!has_role(NodeId{n}, role)) continue;
    for (std::size_t i = 0; i < accounts_.size(); ++i) {
      const auto here = status(i, NodeId{n});
      if (!here || nodes_[n].dc != data_centre(i) || !counts_in_resolvers(*here) || *here == MemberStatus::up)
        continue;
      nodes.push_back(NodeId{n});
      break;
    }
  }
  return nodes;
}

/// Whether some answer names another oldest than these would be.
bool LiveCluster::contradicts(const Elders& elders, const std::string& dc, std::string_view role) const {
  for (std::size_t i = 0; i < answers_.size(); ++i) {
    const auto oldest = oldest_up(i, role);
    if (data_centre(i) != dc || !oldest) continue;
    const auto first = std::find_if(elders.begin(), elders.end(),
                                    [&](NodeId node) { return status(i, node) == MemberStatus::up; });
    if (first != elders.end() && *first != *oldest) return true;
  }
  return false;
}

std::vector<std::string> LiveCluster::descriptions(std::string_view role) const {
  std::vector<std::string> all(nodes_.size());
  for (std::size_t i = 0; i < accounts_.size(); ++i) {
    const ResolverView view = this->view(i, role), rest = view.without_indirect();
    const AddressSet indirect = view.indirectly_connected();
    const auto oldest = oldest_up(i, role);
    for (const Member& m : view.all()) {
      const bool traits[] = {m.id == view.self(), oldest == m.id.node, view.is_unreachable(m),
                             rest.is_unreachable(m), contains(indirect, m.id)};
      std::string& text = all[m.id.node.index()];
      text += fmt::format("{}{}", i, word_of(m.status));
      for (const bool trait : traits) text += trait ? '+' : '-';
    }
  }
  return all;
}

std::vector<ElderChoices> LiveCluster::possible_elders(const std::string& dc, std::string_view role,
                                                       const std::vector<std::string>& descriptions) const {
  // Those who may be the oldest, the likeliest first, and whether they may also be if leaving ones are not
  // counted.
  struct Alike {
    NodeSet nodes;
    bool counts = false, stays = true;
  };
  std::vector<Alike> all;
  std::map<std::string_view, std::size_t> known;
  const auto add = [&](NodeId node) {
    const auto [place, is_new] = known.emplace(descriptions[node.index()], all.size());
    if (!is_new) return insert(all[place->second].nodes, node);
    Alike alike{.nodes = {node}};
    for (std::size_t i = 0; i < accounts_.size(); ++i) {
      if (data_centre(i) != dc) continue;
      const auto here = status(i, node);
      const bool counts = here && counts_in_resolvers(*here);
      alike.counts = alike.counts || counts;
      alike.stays = alike.stays && counts && *here != MemberStatus::leaving;
    }
    all.push_back(std::move(alike));
  };
  for (std::size_t i = 0; i < accounts_.size(); ++i)
    if (const auto oldest = oldest_up(i, role); oldest && data_centre(i) == dc) add(*oldest);
  for (std::uint32_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i].dc == dc && has_role(NodeId{i}, role)) add(NodeId{i});
  std::erase_if(all, [](const Alike& alike) { return !alike.counts; });
  const bool some_stay = std::any_of(all.begin(), all.end(), [](const Alike& alike) { return alike.stays; });
  std::vector<ElderChoices> possible;
  const auto try_out = [&](ElderChoices choices) {
    if (!contradicts(first_of(choices), dc, role)) possible.push_back(std::move(choices));
  };
  for (const Alike& first : all) {
    if (first.stays || !some_stay) try_out({first.nodes});
    else
      for (const Alike& next : all)
        if (next.stays) try_out({first.nodes, next.nodes});
  }
  // Answers that contradict each other are taken each by itself.
  if (possible.empty()) possible.emplace_back();
  return possible;
}

std::vector<ElderChoices> LiveCluster::possible_elders(std::string_view role) const {
  const std::vector<std::string> descriptions = this->descriptions(role);
  std::set<std::string> centres;
  for (std::size_t i = 0; i < answers_.size(); ++i) centres.insert(data_centre(i));
  std::vector<ElderChoices> possible{{}};
  for (const std::string& dc : centres) {
    const std::vector<ElderChoices> here = possible_elders(dc, role, descriptions);
    std::vector<ElderChoices> together;
    for (const ElderChoices& some : possible)
      for (const ElderChoices& more : here) {
        together.push_back(some);
        together.back().append_range(more);
      }
    possible = std::move(together);
  }
  return possible;
}

}  // namespace netsplit::clusters
