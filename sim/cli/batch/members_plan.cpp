#include "sim/cli/batch/members_plan.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "sim/base/comma_list.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/cluster/config_flags.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kMembersHead{"{0} {0:member|members}: {1}. Oldest: {2}. Lowest address: {3}.\n",
                            "{0} {0:miembro|miembros}: {1}. El más antiguo: {2}. Dirección más baja: {3}.\n"};
constexpr Text kMembersNeeded{
    "this flag describes a cluster, so it needs --members FILE or --nodes N",
    "esta opción describe un clúster, así que necesita --members ARCHIVO o --nodes N"};
constexpr Text kStudyNeeded{
    "this flag needs the study of a cluster. Use review --nodes N, or name the results of review -o",
    "esta opción necesita el estudio de un clúster. Use review --nodes N, o indique los resultados de review -o"};
constexpr Text kMembersAndNodes{"--members already gives the number of nodes. Leave out one of the two",
                                "--members ya da el número de nodos. Quite una de las dos opciones"};
constexpr Text kNodesWithFiles{"--nodes makes the scenarios, so {} is not allowed here",
                               "--nodes crea los escenarios, así que aquí no se admite {}"};
constexpr Text kLeaseWasInZone{
    "these runs have the lease service in a zone. To move it, repeat the batch without --lease-zone",
    "en estas ejecuciones el servicio de concesiones está en una zona. Para trasladarlo, repita el lote sin --lease-zone"};
constexpr Text kReviewsDatabase{"to test your own settings, use review FILE or --set",
                                "para probar sus propios ajustes, use review ARCHIVO o --set"};
constexpr Text kProductOfSystem{
    "without --config, this flag names the version of a database's --system, as in --system postgres --product patroni-3.0",
    "sin --config, esta opción indica la versión de la base de datos de --system, como en --system postgres --product patroni-3.0"};
constexpr Text kMembersZones{"zones", "zonas"};
constexpr Text kMembersNames{"names", "nombres"};
constexpr Text kMembersRoles{"roles", "roles"};

advice::TypedFields scenario_fields(const Arguments& arguments) {
  return typed_fields(arguments, config::Field::nodes, advice::kLastScenarioField);
}

std::string members_line(const clusters::ModelledCluster& cluster, Language language) {
  std::string names;
  for (const auto& m : cluster.members) names += (names.empty() ? "" : " ") + m.name;
  constexpr std::size_t kShown = 12;
  if (cluster.members.size() > kShown) names = cluster.set_text(cluster.everybody());
  return format(language, kMembersHead, cluster.members.size(), names, cluster.members[cluster.oldest].name,
                cluster.members.front().name);
}

std::string legend(const clusters::ModelledCluster& cluster) {
  std::string text;
  for (const auto& m : cluster.members)
    text += fmt::format("{}{}={}:{}", text.empty() ? "" : ", ", m.name, printable(m.address.host),
                        m.address.port);
  return text;
}

}  // namespace

advice::TypedFields typed_fields(const Arguments& arguments, config::Field first, config::Field last) {
  advice::TypedFields typed;
  for (auto number = static_cast<int>(first); number <= static_cast<int>(last); ++number) {
    const auto field = static_cast<config::Field>(number);
    const std::string flag = fmt::format("--{}", key_of(field));
    const std::vector<std::string> values = arguments.values(flag);
    for (const std::string& value : values) typed.emplace_back(field, value);
    if (values.empty() && arguments.has(flag)) typed.emplace_back(field, "");
  }
  return typed;
}

bool describes_members(const Arguments& arguments) {
  if (arguments.has("--members") || arguments.has("--nodes")) return true;
  return arguments.words().empty() && advice::cluster_request(scenario_fields(arguments)).nodes.has_value();
}

std::optional<MembersPlan> members_plan(const Arguments& arguments, const Terminal& terminal) {
  const bool has_file = arguments.has("--members"), has_nodes = arguments.has("--nodes");
  if (!describes_members(arguments)) {
    if (arguments.has("--splits")) throw BadInput("--splits", say(kMembersNeeded));
    if (const auto typed = scenario_fields(arguments); !typed.empty())
      throw config::FieldNames{}.error(typed.front().first, say(kMembersNeeded));
    return {};
  }
  if (has_file && has_nodes) throw BadInput("--nodes", say(kMembersAndNodes));
  if (!arguments.words().empty())
    throw BadInput(
        has_file ? "--members" : "--nodes",
        say(has_file ? sentence::members_with_files : kNodesWithFiles, shown(arguments.words().front())));
  advice::ClusterRequest request =
      advice::cluster_request(typed_fields(arguments, config::Field::nodes, config::Field::lease));
  for (const char* flag : {"--config", "--strategies", "--lease"}) {
    if (!arguments.has(flag) || !arguments.has("--system")) continue;
    const advice::Rules& rules = advice::subject_of(advice::read_cluster(request).system).rules();
    if (!rules.has_membership) throw BadInput(flag, say(rules.refusal), say(kReviewsDatabase));
  }
  const auto settings = configured(arguments, terminal);
  if (settings) request.add_facts_of(*settings);
  advice::Cluster cluster = advice::read_cluster(request);
  cluster.programs = terminal.programs;
  if (const auto name = arguments.value("--product"); name && !settings) {
    const config::Product product = config::read_product(*name);
    if (!product.is_database() ||
        advice::system_called(config::Product{product.family}.name()) != cluster.system)
      throw BadInput("--product", say(kProductOfSystem));
    cluster.product = product.name();
  }
  std::vector<std::string> names;
  if (const auto chosen = arguments.value("--splits")) {
    for (const std::string_view name : split_at_commas(*chosen))
      if (!name.empty()) names.emplace_back(name);
    if (names.empty()) names.push_back(*chosen);
  }
  return MembersPlan{advice::campaign_for(request, cluster, names), settings};
}

void add_members(const MembersPlan& members, const Arguments& arguments, const std::string& folder,
                 batch::Plan& plan) {
  const advice::StudyOptions options{folder, arguments.has("--seeds") || arguments.has("--plan")};
  advice::add_study(members.campaign, options, plan);
}

void revise_study(const Arguments& arguments, batch::Plan& plan) {
  auto study = advice::study_of(plan);
  if (!arguments.has("--rates") && !arguments.has("--lease")) return;
  if (!study) throw BadInput(arguments.has("--rates") ? "--rates" : "--lease", say(kStudyNeeded));
  if (const auto rates = arguments.value("--rates")) advice::apply_rates(*rates, *study);
  if (study->is_lease_in_zone && arguments.has("--lease") && !arguments.has("--lease-zone"))
    throw BadInput("--lease", say(kLeaseWasInZone));
  study->has_lease = study->has_lease || arguments.has("--lease");
  plan.study = to_json(*study);
}

std::string preface(const MembersPlan& members, Language language) {
  const clusters::ModelledCluster& cluster = members.campaign.cluster.model;
  if (!advice::subject_of(members.campaign.cluster.system).rules().has_membership) return "";
  Rows head;
  const auto row = [&](const Text& label, std::string text) {
    head.push_back({std::string(label.in(language)), std::move(text)});
  };
  if (cluster.needs_legend && !members.campaign.request.members.empty()) row(kMembersNames, legend(cluster));
  const auto roles = cluster.telling_roles();
  std::string of_roles;
  for (const std::string& role : roles)
    of_roles += fmt::format("{}{} {}", of_roles.empty() ? "" : " · ", role,
                            cluster.set_text(cluster.with_role(role)));
  if (!roles.empty()) row(kMembersRoles, of_roles);
  std::string zones;
  for (const advice::Zone& zone : members.campaign.cluster.zones)
    zones += fmt::format("{}{}: {}", zones.empty() ? "" : " · ", printable(zone.name),
                         cluster.set_text(zone.members));
  if (members.campaign.cluster.zones.size() > 1) row(kMembersZones, zones);
  return members_line(cluster, language) + table(head, 0) + "\n";
}

void write_scenarios(const batch::Plan& plan, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) throw BadInput(printable(folder), say(sentence::file_not_writable, error.message()));
  for (const batch::PlannedScenario& scenario : plan.scenarios) write_file(scenario.path, scenario.text);
}

ScenarioFile scenario_file(const std::string& path) {
  auto split = advice::named_scenario(path);
  return split ? ScenarioFile(path, std::move(*split)) : ScenarioFile(scenario_path(path));
}

}  // namespace netsplit::cli
