#include "sim/clusters/advice/goal_faults.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kGoalPause{"a member pauses for {} (your longest pause)",
                          "un miembro se queda en pausa {} (su pausa más larga)"},
    kGoalCut{"{{part}} is cut off for {} (your longest cut)",
             "{{part}} queda aislada {} (su corte más largo)"},
    kRoleGoes{"all members with the role {} crash", "caen todos los miembros con el rol {}"};
constexpr Text kRoleCut{"the members with the role {} are cut off",
                        "los miembros con el rol {} quedan aislados"},
    kHostCut{"the host {} is cut off", "la máquina {} queda aislada"},
    kSubnetCut{"the network {}.0/24 is cut off", "la red {}.0/24 queda aislada"};
constexpr std::size_t kMostRoles = 3;
/// An assumption, equal to the rate of half-cut in faults.json.
constexpr double kGroupCutsPerYear = 0.2;

CatalogueEntry loss_of_roles(const std::vector<std::string>& roles, const Cluster& cluster) {
  CatalogueEntry entry;
  entry.fault.role = fmt::to_string(fmt::join(roles, ","));
  entry.fault.name = fmt::format("crash-of-{}", fmt::join(roles, "-"));
  entry.fault.title = say(kRoleGoes, entry.fault.role);
  entry.fault.is_clause = true;
  entry.fault.must_survive = roles == cluster.expendable;
  entry.steps.push_back({{"crash", "{hit}"}});
  for (const std::string& role : roles)
    entry.victims = set_union(entry.victims, cluster.model.with_role(role));
  return entry;
}

std::vector<CatalogueEntry> role_faults(const Cluster& cluster) {
  if (!cluster.expendable.empty()) return {loss_of_roles(cluster.expendable, cluster)};
  std::vector<CatalogueEntry> entries;
  for (const std::string& role : cluster.model.telling_roles())
    if (2 * cluster.model.with_role(role).size() >= cluster.size() && entries.size() < kMostRoles)
      entries.push_back(loss_of_roles({role}, cluster));
  return entries;
}

}  // namespace

std::vector<CatalogueEntry> goal_faults(const Cluster& cluster) {
  std::vector<CatalogueEntry> entries;
  if (!cluster.expendable.empty()) entries = role_faults(cluster);
  for (const auto& [demand, time] : cluster.goal) {
    if (demand == Demand::failover) continue;
    const bool is_pause = demand == Demand::pause;
    CatalogueEntry& entry = entries.emplace_back();
    entry.fault = {.name = std::string(kDemandFlags[static_cast<std::size_t>(demand)]),
                   .title = say(is_pause ? kGoalPause : kGoalCut, duration_text(time)),
                   .kind = is_pause ? FaultKind::pause : FaultKind::network,
                   .cuts_off = CutOff::hit,
                   .demand = demand,
                   .is_clause = true};
    entry.hits = is_pause ? Hits::member : Hits::part;
    entry.steps.push_back(is_pause ? Json{{"pause", "{hit}"}} : Json{{"split", "{hit} | {rest}"}});
    entry.steps.back().add("for", config::time_value(time));
  }
  return entries;
}

void fit_shipped_faults(const Cluster& cluster, Catalogue& catalogue) {
  for (CatalogueEntry& entry : catalogue.entries)
    if (const Json* const shortest = entry.steps.front().at("/for/0");
        entry.fault.is_clause && entry.fault.kind == FaultKind::pause &&
        cluster.goal.contains(Demand::pause) && shortest != nullptr &&
        batch::time_of_label(shortest->text()) >= cluster.longest_pause)
      entry.fault.per_year = 0;
  if (cluster.expendable.empty())
    std::ranges::copy(role_faults(cluster), std::back_inserter(catalogue.entries));
}

std::vector<CatalogueEntry> group_cuts(const Cluster& cluster) {
  std::map<std::string, CatalogueEntry> by_name;
  const auto add = [&](std::string name, UserText title, NodeId member) {
    // The name becomes a file's, and a dot ends it in the name of a scenario.
    std::ranges::replace_if(name, [](char c) { return !is_letter(c) && !is_digit(c) && c != '_'; }, '-');
    CatalogueEntry& entry = by_name[name];
    entry.fault = {.name = name, .title = std::move(title), .kind = FaultKind::network, .is_clause = true};
    entry.fault.per_year = kGroupCutsPerYear;
    entry.steps = {Json{{"split", "{hit} | {rest}"}}};
    insert(entry.victims, member);
  };
  for (const NodeId node : cluster.model.everybody()) {
    const clusters::ModelledMember& member = cluster.model.members[node.index()];
    for (const std::string& role : member.roles) add("role-" + role, say(kRoleCut, role), node);
    add("host-" + member.address.host, say(kHostCut, printable(member.address.host)), node);
    if (const auto subnet = clusters::subnet_of(member.address.host))
      add("subnet-" + *subnet, say(kSubnetCut, *subnet), node);
  }
  std::vector<CatalogueEntry> entries;
  for (auto& [name, entry] : by_name)
    if (entry.victims.size() < cluster.size()) entries.push_back(std::move(entry));
  return entries;
}

std::vector<std::string> lasting_roles(const Cluster& cluster) {
  const std::vector<CatalogueEntry> losses = role_faults(cluster);
  std::vector<std::string> roles = cluster.model.telling_roles();
  std::erase_if(roles, [&](const std::string& role) {
    return std::ranges::none_of(losses, [&](const CatalogueEntry& loss) {
      return set_intersection(loss.victims, cluster.model.with_role(role)).empty();
    });
  });
  std::ranges::stable_sort(roles, std::greater{},
                           [&](const std::string& role) { return cluster.model.with_role(role).size(); });
  roles.resize(std::min(roles.size(), kMostRoles));
  return roles;
}

}  // namespace netsplit::advice
