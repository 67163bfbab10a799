#include "sim/clusters/advice/study_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/goal_faults.hpp"
#include "sim/clusters/advice/outcomes.hpp"
#include "sim/clusters/advice/placements.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNoSuchSplit{"this cluster has no fault {}", "este clúster no tiene el fallo {}"};
constexpr Text kNoFaultFits{"none of these faults can happen in this cluster",
                            "ninguno de estos fallos puede darse en este clúster"};
constexpr Text kNoFaultFitsHint{"check \"hits\" and \"least-members\", or add --zones",
                                "revise \"hits\" y \"least-members\", o añada --zones"};
constexpr Text kOfMembers{"{0}{1} members", "{0}{1} miembros"};
constexpr Text kOfSizes{"{} or {} members", "{} o {} miembros"},
    kInSomeZones{"{} in {} zones", "{} en {} zonas"};
constexpr Text kInItsZones{"{0} in {1} zones ({2})", "{0} en {1} zonas ({2})"};
constexpr Text kInRollout{"{0}, {1} during a rollout", "{0}, {1} durante un despliegue"};
constexpr Text kLeaseOutside{"A lease service, if any, is outside of all zones",
                             "El servicio de concesiones, si lo hay, está fuera de las zonas"};
constexpr Text kAllRolesCount{
    "Unless a strategy names a role, it counts all members: --strategies 'keep-majority(role=NAME)'",
    "Una estrategia cuenta a todos los miembros, salvo que nombre un rol: --strategies 'keep-majority(role=NAME)'"};
constexpr Text kOfFile{"Members: {}.", "Miembros: {}."};

/// "cluster#crash.oldest&nodes=9" has this in place of a file. Rules::names_scenarios puts the system there.
constexpr std::string_view kNoFile = "cluster";

UserText cluster_title(const Cluster& cluster, const Study& study) {
  std::set<std::size_t> sizes;
  for (const Trial& trial : study.trials) sizes.insert(trial.size);
  if (sizes.size() > 1) {
    const UserText range =
        say(kOfSizes, fmt::to_string(fmt::join(sizes.begin(), std::prev(sizes.end()), ", ")), cluster.size());
    return study.zones.size() > 1 ? say(kInSomeZones, range, study.zones.size()) : range;
  }
  UserText title =
      say(kOfMembers, cluster.name.empty() ? "" : cut_short(cluster.name, 40) + ": ", cluster.size());
  if (study.zones.size() > 1)
    title = say(kInItsZones, title, study.zones.size(),
                cut_short(fmt::format("{}", fmt::join(study.zones, "+")), 24));
  const bool has_rollout = std::ranges::contains(study.faults, FaultKind::rollout, &Fault::kind);
  return has_rollout ? say(kInRollout, title, cluster.size() + cluster.surge) : title;
}

Study describe_study(const Campaign& campaign) {
  const Cluster& cluster = campaign.cluster;
  Study study;
  for (const PlacedFault& placed : campaign.faults) {
    for (const TrialScenario& one : placed.trials)
      study.trials.emplace_back(one.trial).fault = study.faults.next_id();
    study.faults.push_back(placed.fault);
  }
  for (const CatalogueEntry& entry : read_catalogue("", cluster.system).entries) {
    if (std::ranges::contains(study.faults, entry.fault.name, &Fault::name) || entry.fault.is_aside) continue;
    const bool can_happen = !subject_of(cluster.system).placements(entry, cluster).empty();
    study.is_partial = study.is_partial || can_happen;
    if (can_happen || entry.hits == Hits::zone || entry.fault.kind == FaultKind::rollout)
      study.not_run.push_back(entry.fault.name);
  }
  for (const Zone& zone : cluster.zones) study.zones.push_back(zone.members.size());
  study.title = cluster_title(cluster, study);
  study.system = cluster.system;
  study.has_sharding = cluster.has_sharding;
  study.hosts = hosts_in(cluster);
  study.is_lease_in_zone = cluster.lease_zone.has_value();
  study.has_lease = study.is_lease_in_zone || campaign.request.has_lease;
  study.times = campaign.times;
  study.goal = cluster.goal;
  study.restarts = cluster.restarts;
  study.lasting_roles = lasting_roles(cluster);
  study.longest_pause = cluster.longest_pause;
  study.assumed = cluster.assumed;
  if (rules_of(study).takes(Field::lease_zone) && !cluster.lease_zone && cluster.zones.size() > 1)
    study.assumed.push_back(campaign.request.names.sentence(say(kLeaseOutside), Field::lease_zone));
  if (!cluster.model.telling_roles().empty()) study.assumed.push_back(say(kAllRolesCount));
  for (const UserText& text : cluster.model.assumed) study.assumed.push_back(say(kOfFile, text));
  return study;
}

/// Large clusters get fewer seeds. An interval needs at least two.
std::uint64_t seeds_for(const Campaign& campaign, const StudyOptions& options) {
  constexpr std::size_t kSmall = 12, kMedium = 24;
  const std::size_t members = campaign.cluster.size();
  if (members <= kSmall) return 3;
  return (members <= kMedium ? 2U : 1U) + (options.has_one_setting ? 0U : 1U);
}

/// Removes each "&KEY=VALUE" from the end of a name, and returns these fields.
TypedFields take_fields(std::string& name) {
  TypedFields typed;
  for (std::size_t at = name.size(); at-- > 0;) {
    const std::size_t equals = name[at] == '&' ? name.find('=', at) : std::string::npos;
    if (equals == std::string::npos) continue;
    const auto field = config::field_with_key(std::string_view(name).substr(at + 1, equals - at - 1));
    if (!field || *field > kLastScenarioField) continue;
    typed.emplace(typed.begin(), *field, name.substr(equals + 1));
    name.resize(at);
  }
  return typed;
}

/// When a fault is tested.
enum class Tested : std::uint8_t { always, by_default, if_named };

/// The faults that can happen in the cluster. The cuts of groups come only with `has_names`.
std::vector<std::pair<PlacedFault, Tested>> possible_faults(Catalogue catalogue, const Cluster& cluster,
                                                            bool has_names) {
  if (catalogue.has_shipped) fit_shipped_faults(cluster, catalogue);
  std::vector<CatalogueEntry> required;
  if (subject_of(cluster.system).rules().has_resolver) required = goal_faults(cluster);
  for (const CatalogueEntry& entry : read_catalogue("", cluster.system).entries)
    if (entry.fault.name == kSafetyPause) {
      required.insert(required.begin(), entry);
      // The verdict on safety must not depend on the user's file.
      std::ranges::replace_if(
          catalogue.entries, [](const CatalogueEntry& own) { return own.fault.name == kSafetyPause; }, entry);
    }
  const auto name_of = [](const CatalogueEntry& entry) { return std::string_view(entry.fault.name); };
  for (const CatalogueEntry& entry : required)
    if (!std::ranges::contains(catalogue.entries, entry.fault.name, name_of))
      catalogue.entries.push_back(entry);
  std::vector<std::pair<PlacedFault, Tested>> faults;
  const auto add = [&](const CatalogueEntry& entry, Tested tested) {
    if (PlacedFault placed = place_fault(entry, cluster); !placed.trials.empty())
      faults.emplace_back(std::move(placed), tested);
  };
  for (const CatalogueEntry& entry : catalogue.entries) {
    // Other discoveries are of interest only while that of the cluster is unknown.
    const bool is_usual =
        !entry.fault.is_clause || !entry.fault.is_aside || cluster.restarts.discovery.empty();
    if (std::ranges::contains(required, entry.fault.name, name_of)) add(entry, Tested::always);
    else add(entry, is_usual ? Tested::by_default : Tested::if_named);
  }
  if (has_names && subject_of(cluster.system).rules().has_membership)
    for (const CatalogueEntry& entry : group_cuts(cluster))
      if (!std::ranges::contains(catalogue.entries, entry.fault.name, name_of)) add(entry, Tested::if_named);
  return faults;
}

/// Adds the trials of the smaller sizes of a range. Each size that has a fault gets an equal share of it.
void add_smaller_sizes(const Catalogue& catalogue, bool has_names, Campaign& campaign) {
  const std::vector<ClusterRequest> sizes = requests_by_size(campaign.request);
  if (sizes.size() == 1) return;
  for (PlacedFault& placed : campaign.faults) {
    placed.trials.clear();
    placed.fault.per_year = 0;
  }
  for (const ClusterRequest& request : sizes) {
    const Cluster cluster = read_cluster(request);
    for (auto& [own, tested] : possible_faults(catalogue, cluster, has_names)) {
      const auto all = std::ranges::find(campaign.faults, own.fault.name,
                                         [](const PlacedFault& placed) { return placed.fault.name; });
      if (all == campaign.faults.end()) continue;
      all->fault.per_year += own.fault.per_year / static_cast<double>(sizes.size());
      for (TrialScenario& one : own.trials) {
        one.fields = request.spelled();
        one.trial.size = cluster.size();
        all->trials.push_back(std::move(one));
      }
    }
  }
  for (PlacedFault& placed : campaign.faults) {
    double sum = 0;
    for (const TrialScenario& one : placed.trials) sum += one.trial.share;
    for (TrialScenario& one : placed.trials) one.trial.share /= sum;
  }
}

}  // namespace

Campaign campaign_for(const ClusterRequest& request, const Cluster& cluster,
                      const std::vector<std::string>& names) {
  const Catalogue catalogue = read_catalogue(request.faults, cluster.system);
  Campaign campaign{request, cluster, catalogue.times};
  std::vector<std::string> known;
  for (auto& [placed, tested] : possible_faults(catalogue, cluster, !names.empty())) {
    known.push_back(placed.fault.name);
    const bool is_chosen =
        names.empty() ? tested == Tested::by_default : std::ranges::contains(names, placed.fault.name);
    if (tested == Tested::always || is_chosen) campaign.faults.push_back(std::move(placed));
  }
  for (const std::string& name : names)
    if (!std::ranges::contains(known, name))
      throw BadInput("--splits", say(kNoSuchSplit, shown(name)), names_of_faults(name, known));
  const auto is_safety_pause = [](const PlacedFault& placed) { return placed.fault.name == kSafetyPause; };
  if (!std::ranges::contains(names, kSafetyPause) && std::ranges::all_of(campaign.faults, is_safety_pause))
    throw BadInput("--faults", say(kNoFaultFits), say(kNoFaultFitsHint));
  add_smaller_sizes(catalogue, !names.empty(), campaign);
  return campaign;
}

void add_scenarios(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan) {
  const ClusterRequest& request = campaign.request;
  const bool is_named = subject_of(request.system).rules().names_scenarios;
  std::string_view source = request.members.empty() ? kNoFile : request.members;
  if (is_named) source = request.system;
  for (const PlacedFault& placed : campaign.faults)
    for (const TrialScenario& one : placed.trials) {
      std::string path = fmt::format("{}#{}", source, one.name);
      for (const auto& [field, value] : one.fields.empty() ? request.spelled() : one.fields)
        if (field != Field::failover && (field != Field::system || !is_named))
          path += fmt::format("&{}={}", key_of(field), value);
      if (!options.folder.empty())
        path = fmt::format("{}/{}{}.json", options.folder, one.name,
                           one.fields.empty() ? "" : fmt::format(".of-{}", one.trial.size));
      plan.scenarios.push_back({path, to_pretty_json(one.scenario) + "\n"});
    }
  if (!options.keeps_seeds) plan.seeds = {1, seeds_for(campaign, options)};
}

Study add_study(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan) {
  const Cluster& cluster = campaign.cluster;
  Study study = describe_study(campaign);
  add_scenarios(campaign, options, plan);
  subject_of(study.system).add_axes(cluster, study, plan);
  study.seeds = static_cast<std::size_t>(plan.seeds.count());
  for (const std::string& measure : measures_of(study)) plan.measures.push_back(measure);
  plan.study = to_json(study);
  study.names = campaign.request.names;
  return study;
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
    if (std::ranges::contains(kept, parameter, parameter_of) || std::ranges::contains(axis->values, value))
      continue;
    axis->values.push_back(value);
    std::ranges::stable_sort(axis->values, {}, batch::time_of_label);
  }
  if (auto study = study_of(plan); study && !is_overridden && present.size() == plan.axes.size()) {
    study->present = std::move(present);
    plan.study = to_json(*study);
  }
}

std::optional<Json> named_scenario(const std::string& path, bool has_display_names) {
  std::string name = path;
  const TypedFields typed = take_fields(name);
  const std::size_t hash = name.rfind('#');
  std::error_code none;
  if (hash == std::string::npos || hash == 0 || std::filesystem::exists(path, none)) return {};
  ClusterRequest request = cluster_request(typed);
  const std::string source = name.substr(0, hash);
  if (!request.nodes) request.members = source;
  else if (subject_of(source).rules().names_scenarios) request.system = source;
  name.erase(0, hash + 1);
  const std::string fault = name.substr(0, name.find('.'));
  Campaign campaign = campaign_for(request, read_cluster(request), {fault});
  std::erase_if(campaign.faults, [&](const PlacedFault& placed) { return placed.fault.name != fault; });
  std::vector<std::string> known;
  for (const TrialScenario& one : campaign.faults.back().trials) {
    // "pause" and "pause.other" name the first scenario that begins so.
    if (!name.contains('.') || (one.name + ".").starts_with(name + ".")) {
      if (!has_display_names) return one.scenario;
      const UserText& title = campaign.faults.back().fault.title;
      Json scenario = one.scenario;
      if (!title.empty())
        scenario["title"] = {{"en", title.in(Language::english)}, {"es", title.in(Language::spanish)}};
      if (scenario.at("/nodes/lease/stack/1/deployment") != nullptr)
        scenario["words"] = Json::object().add("lease1", "Kubernetes");
      return scenario;
    }
    known.push_back(one.name);
  }
  throw BadInput(printable(path), say(kNoSuchSplit, shown(name)), names_of_faults(name, known));
}

}  // namespace netsplit::advice
