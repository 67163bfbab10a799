#include "gui/model/builder/compared_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "gui/model/builder/faults.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kComparedNetwork{"Network", "Red"}, kComparedSizes{"Number of nodes", "Número de nodos"},
    kComparedParams{"Parameters of the scenario", "Parámetros del escenario"},
    kComparedSize{"Nodes of {}", "Nodos de {}"};

constexpr Text kComparedEverywhere{"all groups", "todos los grupos"};

std::vector<std::string> values_around(const Field& field) {
  std::vector<std::string> values = field.choices;
  const std::string& present = field.value.empty() ? field.usual : field.value;
  std::erase(values, "");
  if (!values.empty() || present.empty()) return values;
  auto read = parse_quantity(present);
  if (const auto count = parse_number<std::int64_t>(present)) read = Quantity{Unit::none, *count};
  if (!read || read->value <= 0 || read->value > std::numeric_limits<std::int64_t>::max() / 8)
    return {present};
  for (const std::int64_t halves : {1, 2, 4, 8})
    if (const std::int64_t value = read->value * halves / 2; value > 0)
      values.push_back(halves == 2 ? present : to_text(Quantity{read->unit, value}));
  return values;
}

ComparedSetting compared(const UserText& group, const std::string& prefix, Field field) {
  field.name = prefix + field.name;
  return {group, field, values_around(field)};
}

/// Requires fields with one present value.
Field for_all_groups(const std::vector<std::pair<std::string, Field>>& by_group) {
  Field field = by_group.front().second;
  if (by_group.size() > 1) field.label = with_remark(field.label, say(kComparedEverywhere));
  field.write = [by_group](Json& tree, const std::string& value) {
    for (const auto& [group, own] : by_group) own.write(tree, value);
  };
  return field;
}

bool changes_a_param(const Field& field, const Json& tree) {
  const Json* const params = tree.find("params");
  if (params == nullptr) return false;
  const auto other =
      std::ranges::find_if(field.choices, [&](const std::string& one) { return one != field.value; });
  Json tried = tree;
  field.write(tried, other == field.choices.end() ? field.choices.empty() ? "other" : field.value : *other);
  return tried["params"] != *params;
}

void add_protocol_settings(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                           std::vector<ComparedSetting>& list) {
  std::map<std::pair<std::string, std::string>, std::vector<std::pair<std::string, Field>>> by_layer_and_name;
  for (const Parameter& parameter : parameters_in(tiers_of(tree, blueprint->scenario)))
    for (Field& field : parameter_fields(tree, blueprint, parameter)) {
      const std::string& layer = parameter.layer.entry().name;
      field.name = layer + "." + field.name;
      field.label = both(field.name);
      by_layer_and_name[{layer, field.name}].emplace_back(parameter.layer.tier.name, field);
    }
  const auto main = main_choice(tree, blueprint->scenario);
  for (auto& [key, by_group] : by_layer_and_name) {
    const std::string& first = by_group.front().second.value;
    if (std::ranges::all_of(by_group, [&](const auto& one) { return one.second.value == first; }))
      list.emplace_back(compared(both(key.first), "", for_all_groups(by_group))).is_main =
          main && key.second == main->setting();
    if (by_group.size() == 1) continue;
    for (auto& [group, field] : by_group) {
      // Groups that share a param cannot differ.
      if (changes_a_param(field, tree)) continue;
      field.label = with_remark(field.label, both(group));
      list.push_back(compared(both(key.first), group + "/", field));
    }
  }
}

Field size_field(const Tier& tier, const std::shared_ptr<const Blueprint>& blueprint) {
  return {.name = tier.name,
          .label = say(kComparedSize, tier.name),
          .help = {},
          .value = fmt::to_string(tier.nodes.size()),
          .write = [tier, blueprint](Json& tree, const std::string& text) {
            resize_tier(tree, *blueprint, tier, {typed_count(text, kMostTierNodes), tier.groups.size()});
          }};
}

Field param_field(const JsonMember& param) {
  return {.name = param.key,
          .label = both(param.key),
          .help = {},
          .value = field_text(&param.value),
          .write = [name = param.key](Json& tree, const std::string& text) {
            put_value(tree, {"params", name}, typed_value(text));
          }};
}

}  // namespace

std::vector<ComparedSetting> compared_settings(const Json& tree,
                                               const std::shared_ptr<const Blueprint>& blueprint) {
  std::vector<ComparedSetting> list;
  if (const Json* const params = tree.find("params"))
    for (const JsonMember& param : params->members())
      list.push_back(compared(say(kComparedParams), "$", param_field(param)));
  add_protocol_settings(tree, blueprint, list);
  for (const Tier& tier : tiers_of(tree, blueprint->scenario))
    list.push_back(compared(say(kComparedSizes), "/nodes/", size_field(tier, blueprint)));
  for (const Field& field : network_fields(tree))
    list.push_back(compared(say(kComparedNetwork), "/network/", field));
  for (const FaultId fault : faults_of(*blueprint))
    for (Field& field : step_fields(tree, blueprint->scenario, fault)) {
      if (!field.is_main || field.name == "name" || field.name == word_of(blueprint->step(fault).verb))
        continue;
      const UserText group = fault_label(fault, *blueprint);
      field.label = with_remark(field.label, group);
      list.push_back(compared(group, fmt::format("/timeline/{}/", fault.index()), std::move(field)));
    }
  return list;
}

}  // namespace netsplit::gui::builder
