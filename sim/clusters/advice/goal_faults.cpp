#include "sim/clusters/advice/goal_faults.hpp"

#include <fmt/ranges.h>

#include <algorithm>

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
constexpr std::size_t kMostRoles = 3;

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
        entry.fault.kind == FaultKind::pause && cluster.goal.contains(Demand::pause) && shortest != nullptr &&
        batch::time_of_label(shortest->text()) >= cluster.longest_pause)
      entry.fault.per_year = 0;
  if (cluster.expendable.empty())
    std::ranges::copy(role_faults(cluster), std::back_inserter(catalogue.entries));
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
