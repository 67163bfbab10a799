#include "sim/cli/cluster/config_flags.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/review/review.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kEnvForm{"write NAME=VALUE", "escriba NOMBRE=VALOR"};
constexpr Text kNeedsConfig{"this flag needs --config", "esta opción necesita --config"};
constexpr Text kKeyWithoutEffect{"{} has no effect: {}", "{} no tiene efecto: {}"};
constexpr Text kLacksProtocol{"no node of the scenario runs {}, so these settings do not apply",
                              "ningún nodo del escenario ejecuta {}, así que estos ajustes no se aplican"};
constexpr Text kSettingUnused{"--config: the scenario has no use for {}", "--config: el escenario no usa {}"};
constexpr Text kConfigAssumes{"--config: assumed: {}", "--config: se supone lo siguiente: {}"};
constexpr Text kResolverNotOn{
    "--config: these settings turn no resolver on, so the strategy is {}",
    "--config: estos ajustes no activan ningún resolutor, así que la estrategia es {}"};

/// Returns the first group that runs the protocol, or null.
const Group* group_with(const Scenario& scenario, std::string_view protocol) {
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (entry.protocol->name == protocol) return &group;
  return nullptr;
}

/// Returns --config as values for --set, for the protocols that the scenario has.
std::vector<std::string> config_sets(const ScenarioFile& file, const Arguments& arguments,
                                     const Terminal& terminal) {
  auto settings = configured(arguments, terminal);
  if (!settings) return {};
  Problems problems;
  const auto blueprint = file.blueprint(registry_with(terminal.programs), {}, {}, problems);
  if (!blueprint) throw BadInput(std::move(problems));
  const Scenario& scenario = blueprint->scenario;
  const char* const protocol = settings->product.is_erlang() ? "beam" : "split-brain";
  const Group* const members = group_with(scenario, protocol);
  if (members == nullptr) throw BadInput("--config", say(kLacksProtocol, protocol));
  const auto is_unused = [&](const std::string& what) {
    complain(terminal, format(terminal.language, kSettingUnused, printable(what)));
  };
  if (std::ranges::any_of(scenario.groups, [&](const Group& group) {
        return std::ranges::contains(group.roles, settings->role);
      }))
    settings->parameters.of_strategy["role"] = "role " + settings->role;
  else if (!settings->role.empty()) is_unused("role=" + settings->role);
  if (settings->chooses_tcp) settings->parameters.values.emplace(advice::kTransportParameter, "tcp");
  // Without restarts, the discovery would only change which member founds the cluster.
  if (!settings->discovery.empty() && group_with(scenario, "pod") != nullptr)
    settings->parameters.values.emplace("membership.discovery", settings->discovery);
  if (group_with(scenario, "lease") == nullptr && settings->parameters.values.erase(config::kUseLease) > 0)
    is_unused(config::kUseLease);
  std::vector<std::string> sets;
  for (const std::string& set : settings->parameters.sets(scenario.node_names[members->first.index()]))
    if (group_with(scenario, set.substr(0, set.find('.'))) == nullptr) is_unused(set);
    else sets.push_back(set);
  return sets;
}

}  // namespace

void check_needs_no_settings(const Arguments& arguments) {
  if (arguments.has("--product") && !arguments.has("--system"))
    throw BadInput("--product", say(kNeedsConfig));
  if (arguments.has("--env")) throw BadInput("--env", say(kNeedsConfig));
}

config::SettingsRequest settings_request(const Arguments& arguments) {
  config::SettingsRequest request{arguments.values("--config")};
  if (const auto product = arguments.value("--product")) request.product = config::read_product(*product);
  for (const std::string& variable : arguments.values("--env")) {
    const std::size_t equals = variable.find('=');
    if (equals == 0 || equals == std::string::npos) throw BadInput("--env", say(kEnvForm));
    request.variables[variable.substr(0, equals)] = variable.substr(equals + 1);
  }
  request.primary = arguments.value("--primary").value_or("");
  request.defines = arguments.values("--define");
  for (const std::string& define : request.defines)
    if (!define.contains('=')) throw BadInput("-D", say(kEnvForm));
  return request;
}

std::optional<config::Settings> configured(const Arguments& arguments, const Terminal& terminal) {
  if (!arguments.has("--config")) {
    check_needs_no_settings(arguments);
    return {};
  }
  config::SettingsRequest request = settings_request(arguments);
  for (std::string& path : request.paths) path = example_path(path);
  std::optional settings = config::read_settings(request);
  if (!settings->warnings.empty()) complain(terminal, settings->warnings);
  config::require_supported(*settings);
  Problems idle;
  for (const config::KeyNote& note : settings->no_effect)
    idle.add(config::warning_at(note.origin, say(kKeyWithoutEffect, printable(note.key), note.remark)));
  if (!idle.empty()) complain(terminal, idle);
  if (!settings->assumed_transport.empty())
    complain(terminal, format(terminal.language, kConfigAssumes, settings->assumed_transport));
  if (!settings->product.is_erlang() && !settings->parameters.has_resolver())
    complain(terminal, format(terminal.language, kResolverNotOn, settings->parameters.strategy));
  return settings;
}

ScenarioFile configured_scenario(const std::string& path, const Arguments& arguments,
                                 const Terminal& terminal, Overrides& overrides) {
  ScenarioFile file = scenario_file(path);
  std::vector<std::string> sets = config_sets(file, arguments, terminal);
  std::erase_if(sets, [&](const std::string& set) {
    return std::ranges::contains(overrides.sets, advice::parameter_of(set), advice::parameter_of);
  });
  overrides.sets.insert(overrides.sets.begin(), sets.begin(), sets.end());
  return file;
}

void add_config(const Arguments& arguments, const Terminal& terminal,
                const std::optional<MembersPlan>& members, batch::Plan& plan) {
  std::vector<std::string> sets;
  Problems told_later;
  if (members || !arguments.has("--config")) {
    auto settings = members ? members->settings : configured(arguments, terminal);
    if (!settings) return;
    if (settings->product.is_erlang()) throw BadInput("--config", say(kLacksProtocol, "beam"));
    sets = review::parameters_in(members->campaign.cluster, {}, *settings).sets("");
    if (auto study = advice::study_of(plan)) {
      study->system = config::Product{settings->product.family}.name();
      if (!settings->assumed_transport.empty() && !study->transport.empty())
        study->transport = settings->assumed_transport;
      plan.study = advice::to_json(*study);
    }
  } else if (auto tree = batch::read_planned_tree(plan, plan.scenarios.front(), told_later)) {
    sets = config_sets({plan.scenarios.front().path, std::move(*tree)}, arguments, terminal);
  }
  std::vector<std::string> varied = arguments.values("--over");
  if (arguments.has("--strategies")) varied.emplace_back(advice::kStrategyParameter);
  if (!members)
    for (const batch::Axis& axis : plan.axes) varied.push_back(axis.name);
  advice::add_present_settings(sets, varied, plan);
}

}  // namespace netsplit::cli
