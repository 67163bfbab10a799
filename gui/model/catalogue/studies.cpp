#include "gui/model/catalogue/studies.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "gui/model/catalogue/parallel_rows.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"
#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/study_plan.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kNotCarried{"These parts of your scenario change nothing. The runs left them out: {}.",
                           "Estas partes de su escenario no influyen. Las ejecuciones las omitieron: {}."};

/// The settings of a scenario, for the scenarios of a study.
struct CarriedSettings {
  std::vector<std::string> sets, left_out;
};

Json without_params(const Json& tree, const Path& path) {
  const Json& value = *value_at(tree, path);
  if (!value.is_object()) return value;
  Json plain = Json::object();
  for (const JsonMember& member : value.members())
    plain.add(member.key, without_params(tree, below(path, member.key)));
  return plain;
}

/// The study's scenarios have other groups, so parameters that name nodes stay behind.
void carry_layer(const Json& tree, const Layer& layer, CarriedSettings& carried) {
  for (Parameter parameter{layer}; parameter.field < layer.entry().protocol->parameters.size();
       ++parameter.field) {
    const Path path = parameter.paths().front();
    if (value_at(tree, path) == nullptr) continue;
    const Json value = without_params(tree, path);
    const std::string name = layer.entry().protocol->name + "." + parameter.info().name;
    if (parameter.info().type == FieldType::node || parameter.info().type == FieldType::nodes)
      carried.left_out.push_back(name);
    else carried.sets.push_back(name + "=" + field_text(&value));
  }
}

void carry_network(const Json& tree, CarriedSettings& carried) {
  const Json* const network = value_at(tree, {"network"});
  if (network == nullptr || !network->is_object()) return;
  for (const JsonMember& member : network->members())
    if (member.key == "zones" || member.key == "links" || member.key == "topology")
      carried.left_out.push_back("network." + member.key);
    else
      carried.sets.push_back(fmt::format("/network/{}={}", member.key,
                                         to_json_text(without_params(tree, {"network", member.key}))));
}

/// `trial` is a scenario of the study.
CarriedSettings carried_settings(const Json& tree, const Tier& members, const Json& trial) {
  const std::vector<Json>& stack = trial.find("nodes")->members().front().value.find("stack")->items();
  CarriedSettings carried;
  for (Layer layer{members}; layer.position < members.stack.size(); ++layer.position) {
    const std::string& protocol = layer.entry().protocol->name;
    if (std::ranges::any_of(stack, [&](const Json& entry) { return word_in(&entry) == protocol; }))
      carry_layer(tree, layer, carried);
    else carried.left_out.push_back(protocol);
  }
  for (const JsonMember& usual : trial.find("params")->members())
    if (!std::ranges::contains(carried.sets, advice::parameter_of(usual.key), advice::parameter_of))
      carried.sets.push_back(usual.key + "=" + usual.value.text());
  carry_network(tree, carried);
  return carried;
}

}  // namespace

bool is_strategy(const Parameter& choice) { return choice.setting() == advice::kStrategyParameter; }

batch::Plan usual_faults_plan(const Json& tree, const Tier& members, const Scenario& scenario,
                              advice::ClusterRequest request) {
  request.nodes = {members.nodes.size(), members.nodes.size()};
  std::vector<advice::NamedCount> zones;
  for (const Group& group : scenario.groups) {
    if (!contains(members.nodes, group.first)) continue;
    auto zone = std::ranges::find(zones, group.zone, &advice::NamedCount::name);
    if (zone == zones.end()) zone = zones.insert(zone, {group.zone});
    zone->count += group.count;
  }
  if (zones.size() > 1 && !std::ranges::contains(zones, "", &advice::NamedCount::name)) request.zones = zones;
  batch::Plan plan;
  advice::Campaign campaign = advice::campaign_for(request, advice::read_cluster(request), {});
  campaign.cluster.programs = scenario.programs;
  const CarriedSettings carried =
      carried_settings(tree, members, campaign.faults.front().trials.front().scenario);
  if (!carried.left_out.empty())
    campaign.cluster.assumed.push_back(say(kNotCarried, fmt::to_string(fmt::join(carried.left_out, ", "))));
  advice::add_study(campaign, {}, plan);
  advice::add_present_settings(carried.sets, {}, plan);
  return plan;
}

batch::Plan many_seeds_plan(Json tree, const Blueprint& blueprint) {
  batch::Plan plan;
  if (const auto choice = main_choice(tree, blueprint.scenario)) {
    add_services(tree, blueprint, *choice);
    plan.axes = {{choice->setting(), {std::string(batch::kAllAlternatives)}}};
    if (choice->info().choices.empty()) plan.axes.front().values = choice->info().values_to_compare();
  }
  plan.scenarios = {{blueprint.scenario.file, to_json_text(tree)}};
  plan.seeds = {1, kManySeeds};
  return plan;
}

void run_study(batch::Plan plan, const std::string& path, const std::function<bool(double)>& go_on,
               const LoadedPrograms& programs) {
  const Registry registry = registry_with(programs);
  Problems problems;
  const auto prepared = batch::prepare(std::move(plan), registry, problems);
  if (!prepared) throw BadInput(std::move(problems));
  batch::Store store(path, *prepared);
  make_rows(*prepared, programs, store, go_on);
}

}  // namespace netsplit::gui::builder
