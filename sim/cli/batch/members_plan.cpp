#include "sim/cli/batch/members_plan.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/comma_list.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/store.hpp"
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
constexpr Text kMembersAndNodes{"--members already gives the number of nodes. Leave out one of the two",
                                "--members ya da el número de nodos. Quite una de las dos opciones"};
constexpr Text kNodesWithFiles{"--nodes makes the scenarios, so {} is not allowed here",
                               "--nodes crea los escenarios, así que aquí no se admite {}"};
constexpr Text kMembersFixed{
    "only the fixed splits have these settings or columns, so they run instead of the catalogue",
    "solo los cortes fijos tienen estos ajustes o columnas, así que se ejecutan en vez del catálogo"};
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
constexpr Text kMembersStableAfter{"stable-after 20 s", "stable-after 20 s"};
constexpr Text kMembersSettings{
    "failure detection as in Akka and Pekko; delays between members of 20 ms, 60 ms at p99",
    "detección de fallos como en Akka y Pekko; retardos entre miembros de 20 ms, 60 ms en el p99"};
constexpr Text kMembersLease{"every side reaches the lease service",
                             "todos los lados alcanzan el servicio de concesiones"};
constexpr Text kMembersApplications{
    "applications: one singleton, and a register on all members, with a client on each side",
    "aplicaciones: una instancia única y un registro en todos los miembros, con un cliente en cada lado"};
constexpr Text kMembersReferee{"keep-referee's address = {0} (the oldest)",
                               "address de keep-referee = {0} (el más antiguo)"};
constexpr Text kMembersNoRole{
    "strategies count all members (for one role: --strategies 'keep-majority(role=role {0})')",
    "las estrategias cuentan a todos los miembros (con un solo rol: --strategies "
    "'keep-majority(role=role {0})')"};
constexpr Text kMembersAssumed{"assumed", "supuesto"};

std::vector<std::string> fixed_split_names(const advice::Cluster& cluster) {
  std::vector<std::string> names;
  for (const clusters::UsualSplit& split : clusters::usual_splits(cluster.model)) names.push_back(split.name);
  return names;
}

advice::TypedFields scenario_fields(const Arguments& arguments) {
  return typed_fields(arguments, config::Field::nodes, advice::kLastScenarioField);
}

bool continues_former_batch(const Arguments& arguments) {
  const auto output = arguments.value("--output");
  return output && !arguments.has("--force") && !arguments.has("--renew") &&
         batch::is_results_file(*output) && batch::stored_plan(*output).version == "0.1.0";
}

bool says_stable_after(const batch::Plan& plan) {
  const auto is = [](const std::string& text) {
    const std::string name = text.substr(0, text.find('='));
    return name.substr(name.find_last_of("./") + 1) == "stable-after";
  };
  return std::any_of(plan.sets.begin(), plan.sets.end(), is) ||
         std::any_of(plan.axes.begin(), plan.axes.end(), [&](const batch::Axis& a) { return is(a.name); });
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

/// Writes what the timeline of a split does: "a..b | c..e", "crash d", "pause a, for 45 s" without the times.
std::string what_of(const clusters::UsualSplit& split) {
  constexpr std::size_t kWidest = 32;  // columns
  return shorten((split.sizes.empty() ? "" : split.sizes + "  ") + split.what, kWidest);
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
  if (settings) request.add_discovery(*settings);
  advice::Cluster cluster = advice::read_cluster(request);
  cluster.programs = terminal.programs;
  if (const auto name = arguments.value("--product"); name && !settings) {
    const config::Product product = config::read_product(*name);
    if (!product.is_database() ||
        advice::system_called(config::Product{product.family}.name()) != cluster.system)
      throw BadInput("--product", say(kProductOfSystem));
    cluster.product = product.name();
  }
  const bool is_former = continues_former_batch(arguments);
  std::vector<std::string> names;
  if (const auto chosen = arguments.value("--splits")) {
    for (const std::string_view name : split_at_commas(*chosen))
      if (!name.empty()) names.emplace_back(name);
    if (names.empty()) names.push_back(*chosen);
  } else if (is_former) {
    names = fixed_split_names(cluster);
  }
  return MembersPlan{advice::campaign_for(request, cluster, names), is_former, settings};
}

batch::Prepared prepare_with_members(std::optional<MembersPlan>& members, const Arguments& arguments,
                                     const Terminal& terminal,
                                     const std::function<batch::Prepared()>& prepare) {
  try {
    return prepare();
  } catch (const BadInput& error) {
    if (!members || arguments.has("--splits") || !scenario_fields(arguments).empty()) throw;
    advice::Campaign& campaign = members->campaign;
    campaign = advice::campaign_for(campaign.request, campaign.cluster, fixed_split_names(campaign.cluster));
    try {
      batch::Prepared prepared = prepare();
      complain(terminal, kMembersFixed.in(terminal.language));
      return prepared;
    } catch (const BadInput&) {
      throw BadInput(error.problems());
    }
  }
}

void add_members(const MembersPlan& members, const Arguments& arguments, const std::string& folder,
                 batch::Plan& plan) {
  const advice::StudyOptions options{folder, arguments.has("--seeds") || arguments.has("--plan")};
  (members.is_former ? advice::add_former_plan : advice::add_study)(members.campaign, options, plan);
}

void revise_study(const Arguments& arguments, batch::Plan& plan) {
  auto study = advice::study_of(plan);
  if (!arguments.has("--rates") && !arguments.has("--lease")) return;
  // A single fixed split has no study.
  if (!study && arguments.has("--splits")) return;
  if (!study) throw BadInput(arguments.has("--rates") ? "--rates" : "--lease", say(kMembersNeeded));
  if (const auto rates = arguments.value("--rates")) advice::apply_rates(*rates, *study);
  if (study->is_lease_in_zone && arguments.has("--lease") && !arguments.has("--lease-zone"))
    throw BadInput("--lease", say(kLeaseWasInZone));
  study->has_lease = study->has_lease || arguments.has("--lease");
  plan.study = to_json(*study);
}

std::string preface(const MembersPlan& members, const batch::Plan& plan, Language language) {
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
  if (members.campaign.splits.empty()) return members_line(cluster, language) + table(head, 0) + "\n";
  std::vector<std::string> assumed;
  for (const UserText& text : cluster.assumed) assumed.push_back(text.in(language));
  if (!says_stable_after(plan)) assumed.emplace_back(kMembersStableAfter.in(language));
  for (const Text& text : {kMembersSettings, kMembersLease, kMembersApplications})
    assumed.emplace_back(text.in(language));
  assumed.push_back(format(language, kMembersReferee, cluster.members[cluster.oldest].name));
  if (!roles.empty()) assumed.push_back(format(language, kMembersNoRole, roles.front()));
  row(kMembersAssumed, fmt::format("{}", fmt::join(assumed, "; ")));
  Rows splits;
  for (const clusters::UsualSplit& split : members.campaign.splits) {
    const std::string& about = split.about.in(language);
    // Rows of the matrix have the Spanish name.
    splits.push_back(
        {split.name, what_of(split), language == Language::spanish ? split.spanish + ": " + about : about});
  }
  return members_line(cluster, language) + table(head, 0) + "\n" + table(splits, 0) + "\n";
}

void write_scenarios(const batch::Plan& plan, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) throw BadInput(printable(folder), say(sentence::file_not_writable, error.message()));
  for (const batch::PlannedScenario& scenario : plan.scenarios)
    check_output_kind("--out", scenario.path, kScenarioFile);
  for (const batch::PlannedScenario& scenario : plan.scenarios) write_file(scenario.path, scenario.text);
}

ScenarioFile scenario_file(const std::string& path) {
  auto split = advice::named_scenario(path);
  return split ? ScenarioFile(path, std::move(*split)) : ScenarioFile(scenario_path(path));
}

}  // namespace netsplit::cli
