#include "sim/clusters/advice/study_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/erlang_faults.hpp"
#include "sim/clusters/advice/outcomes.hpp"
#include "sim/clusters/advice/placements.hpp"
#include "sim/protocols/split_brain/any_strategy.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNoSuchSplit{"these members have no split {}", "estos miembros no tienen el corte {}"};
constexpr Text kNoFaultFits{"none of these faults can happen in this cluster",
                            "ninguno de estos fallos puede darse en este clúster"};
constexpr Text kNoFaultFitsHint{"check \"hits\" and \"least-members\", or add --zones",
                                "revise \"hits\" y \"least-members\", o añada --zones"};
constexpr Text kOfMembers{"{0}{1} members", "{0}{1} miembros"};
constexpr Text kInItsZones{"{0} in {1} zones ({2})", "{0} en {1} zonas ({2})"};
constexpr Text kInRollout{"{0}, {1} during a rollout", "{0}, {1} durante un despliegue"};
constexpr Text kLeaseOutside{
    "A lease service, if any, is outside of all zones (--lease-zone).",
    "El servicio de concesiones, si lo hay, está fuera de las zonas (--lease-zone)."};
constexpr Text kAllRolesCount{
    "Unless a strategy names a role, it counts all members: --strategies 'keep-majority(role=NAME)'",
    "Una estrategia cuenta a todos los miembros, salvo que nombre un rol: --strategies 'keep-majority(role=NAME)'"};
constexpr Text kOfFile{"Members: {}.", "Miembros: {}."};

/// "cluster#crash.oldest&nodes=9" has this in place of a file.
constexpr std::string_view kNoFile = "cluster";

bool mentions(const batch::Plan& plan, std::string_view parameter) {
  return std::ranges::any_of(plan.sets,
                             [&](const std::string& set) { return parameter_of(set) == parameter; }) ||
         std::ranges::any_of(plan.axes,
                             [&](const batch::Axis& axis) { return parameter_of(axis.name) == parameter; });
}

/// application.conf has "role=core" where a scenario has the node set "role core".
std::string with_role_set(std::string strategy, const Cluster& cluster) {
  constexpr std::string_view kRole = "role=";
  if (strategy.find(kRole) == std::string::npos) return strategy;
  const std::size_t at = strategy.find(kRole) + kRole.size();
  if (!cluster.model.with_role(strategy.substr(at, strategy.find_first_of(",)", at) - at)).empty())
    strategy.insert(at, "role ");
  return strategy;
}

/// Expands "all" to the strategies that need no further settings, and makes the oldest member the referee.
std::vector<std::string> strategy_values(const Cluster& cluster, const std::vector<std::string>& asked) {
  std::vector<std::string> values;
  for (const std::string& value : asked) {
    if (value != batch::kAllAlternativesWord && value != batch::kAllAlternatives) {
      values.push_back(with_role_set(value, cluster));
      continue;
    }
    for (const std::string& name : clusters::strategy_choices(cluster.programs)) {
      Problems needs;
      if (std::ranges::count(clusters::strategy_names(cluster.programs), name) > 0)
        clusters::choose_strategy(name, {}, cluster.model.live, needs, cluster.programs);
      if (!needs.has_errors()) values.push_back(name);
    }
  }
  std::ranges::replace(
      values, std::string("keep-referee"),
      fmt::format("keep-referee(address={})", cluster.model.members[cluster.model.oldest].name));
  return values;
}

/// Whether every zone has fewer than half of these members.
bool is_spread(const NodeSet& members, const Cluster& cluster) {
  return std::ranges::all_of(cluster.zones, [&](const Zone& zone) {
    return 2 * set_difference(members, zone.members).size() > members.size();
  });
}

/// The strategies of Pekko, and the program's own ones. If a zone is too large, a role may be spread better.
std::vector<std::string> current_strategies(const Cluster& cluster) {
  std::vector<std::string> values = strategy_values(cluster, {"all"});
  for (const AnyStrategy& strategy : resolver_choices(cluster.programs))
    if (strategy.about().is_historical || !strategy.decide())
      std::erase_if(values, [&](const std::string& value) {
        return value.substr(0, value.find('(')) == strategy.name();
      });
  const std::vector<std::string> roles = cluster.model.telling_roles();
  const auto spread = std::ranges::find_if(
      roles, [&](const std::string& role) { return is_spread(cluster.model.with_role(role), cluster); });
  if (spread != roles.end() && !is_spread(cluster.model.everybody(), cluster))
    values.push_back(fmt::format("keep-majority(role=role {})", *spread));
  return values;
}

/// The default, a longer value, and the shortest one that the manual and the pauses allow.
std::vector<std::string> stable_after_values(const Cluster& cluster) {
  using std::chrono::seconds;
  const std::int64_t least =
      least_stable_after(static_cast<std::uint32_t>(cluster.size() + cluster.surge)) / seconds{1};
  // A second singleton starts after detection, stable-after and an equal margin. Detection takes 3 s or more.
  const std::int64_t for_pause = (safe_pause(cluster.longest_pause) / seconds{1} - 3 + 9) / 10 * 5;
  std::set<std::int64_t> times{for_pause > 20 ? std::max(for_pause, least) : least, 20, 45};
  // One value is long enough to keep the paused member.
  if (cluster.longest_pause > seconds{45}) times.insert((cluster.longest_pause / seconds{1} + 4) / 5 * 5);
  std::vector<std::string> values;
  values.reserve(times.size());
  for (const std::int64_t time : times) values.push_back(fmt::format("{}s", time));
  return values;
}

UserText cluster_title(const Cluster& cluster, const Study& study) {
  UserText title =
      say(kOfMembers, cluster.name.empty() ? "" : cut_short(cluster.name, 40) + ": ", cluster.size());
  if (study.zones.size() > 1)
    title = say(kInItsZones, title, study.zones.size(),
                cut_short(fmt::format("{}", fmt::join(study.zones, "+")), 24));
  const bool has_rollout = std::ranges::count(study.faults, FaultKind::rollout, &Fault::kind) > 0;
  return has_rollout ? say(kInRollout, title, cluster.size() + cluster.surge) : title;
}

Study describe_study(const Campaign& campaign) {
  const Cluster& cluster = campaign.cluster;
  Study study;
  for (const PlacedFault& placed : campaign.faults) {
    for (const TrialScenario& one : placed.trials)
      study.trials.emplace_back(one.trial).fault = study.faults.size();
    study.faults.push_back(placed.fault);
  }
  for (const CatalogueEntry& entry : read_catalogue("").entries) {
    if (std::ranges::count(study.faults, entry.fault.name, &Fault::name) > 0) continue;
    const bool can_happen = !placements_of(entry, cluster).empty();
    study.is_partial = study.is_partial || can_happen;
    if (can_happen || entry.hits == Hits::zone || entry.fault.kind == FaultKind::rollout)
      study.not_run.push_back(entry.fault.name);
  }
  for (const Zone& zone : cluster.zones) study.zones.push_back(zone.members.size());
  study.title = cluster_title(cluster, study);
  study.system = cluster.system;
  study.has_lease = study.is_lease_in_zone = cluster.lease_zone.has_value();
  study.times = campaign.times;
  // The user who chooses the pause of 45 s wants to be safe in it.
  const bool has_long_pause = clusters::find_split(campaign.splits, "long-pause") != nullptr &&
                              !campaign.request.value("longest-pause");
  study.longest_pause = has_long_pause ? std::chrono::seconds{30} : cluster.longest_pause;
  study.assumed = cluster.assumed;
  if (!cluster.lease_zone && cluster.zones.size() > 1) study.assumed.push_back(say(kLeaseOutside));
  if (!cluster.model.telling_roles().empty()) study.assumed.push_back(say(kAllRolesCount));
  for (const UserText& text : cluster.model.assumed) study.assumed.push_back(say(kOfFile, text));
  return study;
}

void add_scenarios(const Campaign& campaign, const std::string& folder, batch::Plan& plan) {
  const ClusterRequest& request = campaign.request;
  std::string flags;
  for (const auto& [flag, value] : request.flags) flags += fmt::format("&{}={}", flag, value);
  for (const PlacedFault& placed : campaign.faults)
    for (const TrialScenario& one : placed.trials)
      plan.scenarios.push_back(
          {folder.empty()
               ? fmt::format("{}#{}{}", request.members.empty() ? kNoFile : request.members, one.name, flags)
               : fmt::format("{}/{}.json", folder, one.name),
           to_pretty_json(one.scenario) + "\n"});
}

void add_strategies(const Cluster& cluster, const std::vector<std::string>& unless_given, batch::Plan& plan) {
  if (!mentions(plan, kStrategyParameter))
    plan.axes.push_back({std::string(kStrategyParameter), unless_given});
  for (batch::Axis& axis : plan.axes)
    if (axis.name == kStrategyParameter) axis.values = strategy_values(cluster, axis.values);
}

/// A fixed split has one scenario, so it needs more seeds than a fault of the catalogue.
std::uint64_t seeds_for(const Campaign& campaign) {
  const std::size_t members = campaign.cluster.size();
  if (campaign.splits.size() == campaign.faults.size()) return std::clamp<std::size_t>(60 / members, 2, 20);
  return members <= 12 ? 3 : members <= 24 ? 2 : 1;
}

/// Removes "&FLAG=VALUE" from the end of a name, as often as it is there.
ClusterRequest take_flags(std::string& name) {
  ClusterRequest request;
  for (std::size_t at = name.size(); at-- > 0;)
    for (const std::string_view flag : kClusterFlags)
      if (name.compare(at, flag.size() + 2, fmt::format("&{}=", flag)) == 0) {
        request.flags.emplace(request.flags.begin(), flag, name.substr(at + flag.size() + 2));
        name.resize(at);
      }
  return request;
}

}  // namespace

Campaign campaign_for(const ClusterRequest& request, const Cluster& cluster,
                      const std::vector<std::string>& names) {
  Catalogue catalogue = read_catalogue(request.value("faults").value_or(""));
  // A user who names the longest pause gets it tested, whatever the other faults are.
  const auto tests_pause = [&](const CatalogueEntry& entry) {
    return entry.fault.name == kSafetyPause && request.value("longest-pause");
  };
  if (std::ranges::none_of(catalogue.entries, tests_pause))
    std::ranges::copy_if(read_catalogue("").entries, std::back_inserter(catalogue.entries), tests_pause);
  Campaign campaign{request, cluster, catalogue.times};
  std::vector<std::string> known;
  for (const CatalogueEntry& entry : catalogue.entries) {
    PlacedFault placed = place_fault(entry, cluster);
    if (placed.trials.empty()) continue;
    known.push_back(entry.fault.name);
    if (names.empty() || std::ranges::count(names, entry.fault.name) > 0 || tests_pause(entry))
      campaign.faults.push_back(std::move(placed));
  }
  const std::vector<clusters::UsualSplit> splits = clusters::usual_splits(cluster.model);
  for (const std::string& name : names) {
    if (std::ranges::count(known, name) > 0 || clusters::find_split(campaign.splits, name) != nullptr)
      continue;
    const clusters::UsualSplit* const split = clusters::find_split(splits, name);
    if (split == nullptr) {
      for (const clusters::UsualSplit& other : splits) {
        known.push_back(other.name);
        known.insert(known.end(), other.other_names.begin(), other.other_names.end());
      }
      throw BadInput("--splits", say(kNoSuchSplit, shown(name)), names_of_faults(name, known));
    }
    campaign.splits.push_back(*split);
    campaign.faults.push_back(place_fault(*split, cluster));
  }
  if (campaign.faults.empty()) throw BadInput("--faults", say(kNoFaultFits), say(kNoFaultFitsHint));
  return campaign;
}

void add_former_plan(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan) {
  add_scenarios(campaign, options.folder, plan);
  if (!options.keeps_seeds) plan.seeds = {1, seeds_for(campaign)};
  add_strategies(campaign.cluster, {"all"}, plan);
}

void add_study(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan) {
  const Cluster& cluster = campaign.cluster;
  Study study = describe_study(campaign);
  if (!mentions(plan, kTransportParameter) && !mentions(plan, "membership.lane"))
    study.transport = say(kAssumedTransport);
  // Without the pause, the shortest timeout would win untested.
  study.has_own_timeouts = std::ranges::count(study.faults, kSafetyPause, &Fault::name) > 0 &&
                           !mentions(plan, kStableAfterParameter);
  // The length of a fixed split suits only the default timeouts.
  if (!campaign.splits.empty() &&
      plan.sets.size() + plan.axes.size() > (mentions(plan, kStrategyParameter) ? 1U : 0U))
    plan.sets.insert(plan.sets.begin(), "/settle=true");
  add_strategies(cluster, current_strategies(cluster), plan);
  add_former_plan(campaign, options, plan);
  if (plan.scenarios.size() == 1) return;
  // The quorum does not grow in a rollout.
  for (batch::Axis& axis : plan.axes)
    if (parameter_of(axis.name) == kStrategyParameter)
      std::ranges::replace(axis.values, std::string("static-quorum"),
                           fmt::format("static-quorum(quorum-size={})", cluster.size() / 2 + 1));
  if (study.has_own_timeouts) plan.axes.push_back({"stable-after", stable_after_values(cluster)});
  for (const std::string& measure : measures_of(study)) plan.measures.push_back(measure);
  plan.study = to_json(study);
}

void add_present_settings(const std::vector<std::string>& sets, const std::vector<std::string>& kept,
                          batch::Plan& plan) {
  std::vector<std::string> present;
  bool is_overridden = false;
  for (const std::string& set : sets) {
    const std::string parameter = parameter_of(set), value = set.substr(set.find('=') + 1);
    const auto axis = std::ranges::find(plan.axes, parameter,
                                        [](const batch::Axis& one) { return parameter_of(one.name); });
    if (axis == plan.axes.end()) {
      if (mentions(plan, parameter)) is_overridden = true;
      else plan.sets.push_back(set);
      continue;
    }
    present.push_back(set);
    if (std::ranges::count(kept, parameter, parameter_of) > 0 || std::ranges::count(axis->values, value) > 0)
      continue;
    axis->values.push_back(value);
    std::ranges::stable_sort(axis->values, {}, batch::time_of_label);
  }
  if (auto study = study_of(plan); study && !is_overridden && present.size() == plan.axes.size()) {
    study->present = std::move(present);
    plan.study = to_json(*study);
  }
}

std::optional<Json> named_scenario(const std::string& path) {
  std::string name = path;
  ClusterRequest request = take_flags(name);
  const std::size_t hash = name.rfind('#');
  std::error_code none;
  if (hash == std::string::npos || hash == 0 || std::filesystem::exists(path, none)) return {};
  if (!request.value("nodes")) request.members = name.substr(0, hash);
  for (const ErlangFault& fault : erlang_faults())
    if (name == fmt::format("{}#{}", kErlangFile, fault.name) && request.members.empty()) {
      const Cluster cluster = read_cluster(request);
      return erlang_scenario(fault, cluster.size(), cluster.longest_pause);
    }
  name.erase(0, hash + 1);
  Campaign campaign = campaign_for(request, read_cluster(request), {name.substr(0, name.find('.'))});
  if (campaign.faults.size() > 1)
    std::erase_if(campaign.faults,
                  [](const PlacedFault& placed) { return placed.fault.name == kSafetyPause; });
  std::vector<std::string> known;
  for (const TrialScenario& one : campaign.faults.front().trials) {
    // "pause" and "pause.other" name the first scenario that begins so.
    if (name.find('.') == std::string::npos || (one.name + ".").starts_with(name + ".")) return one.scenario;
    known.push_back(one.name);
  }
  throw BadInput(printable(path), say(kNoSuchSplit, shown(name)), names_of_faults(name, known));
}

}  // namespace netsplit::advice
