#include "gui/model/builder/compared_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "gui/model/builder/faults.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kComparedNetwork{"Network", "Red"}, kComparedSizes{"Number of nodes", "Número de nodos"},
    kComparedParams{"Parameters of the scenario", "Parámetros del escenario"},
    kComparedSize{"Nodes of {}", "Nodos de {}"};

std::vector<std::string> values_around(const Field& field) {
  std::vector<std::string> values = field.choices;
  const std::string& present = field.value.empty() ? field.usual : field.value;
  std::erase(values, "");
  if (!values.empty() || present.empty()) return values;
  const auto read = parse_quantity(present);
  const auto* const quantity = std::get_if<Quantity>(&read);
  if (quantity == nullptr || quantity->value <= 0 ||
      quantity->value > std::numeric_limits<std::int64_t>::max() / 8)
    return {present};
  for (const std::int64_t halves : {1, 2, 4, 8})
    if (const std::int64_t value = quantity->value * halves / 2; value > 0)
      values.push_back(halves == 2 ? present : to_text(Quantity{quantity->unit, value}));
  return values;
}

class SettingList {
 public:
  /// A second field of the same name joins the first.
  ComparedSetting& add(const UserText& group, const std::string& prefix, Field field) {
    field.name = prefix + field.name;
    const auto known =
        std::ranges::find_if(all_, [&](const ComparedSetting& one) { return one.field.name == field.name; });
    if (known == all_.end()) return all_.emplace_back(ComparedSetting{group, field, values_around(field)});
    known->field.write = [first = known->field.write, second = field.write](Json& tree,
                                                                            const std::string& value) {
      first(tree, value);
      second(tree, value);
    };
    return *known;
  }
  std::vector<ComparedSetting> take() { return std::move(all_); }

 private:
  std::vector<ComparedSetting> all_;
};

void add_protocol_settings(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                           SettingList& list) {
  const auto main = main_choice(tree, blueprint->scenario);
  for (const Parameter& parameter : parameters_in(tiers_of(tree, blueprint->scenario)))
    for (Field& field : parameter_fields(tree, blueprint, parameter)) {
      const std::string& layer = parameter.layer.entry().name;
      field.label = both(layer + "." + field.name);
      ComparedSetting& added = list.add(both(layer), layer + ".", std::move(field));
      added.is_main = main && added.field.name == main->setting();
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
  SettingList list;
  if (const Json* const params = tree.find("params"))
    for (const JsonMember& param : params->members()) list.add(say(kComparedParams), "$", param_field(param));
  add_protocol_settings(tree, blueprint, list);
  for (const Tier& tier : tiers_of(tree, blueprint->scenario))
    list.add(say(kComparedSizes), "/nodes/", size_field(tier, blueprint));
  for (const Field& field : network_fields(tree)) list.add(say(kComparedNetwork), "/network/", field);
  for (const FaultId fault : faults_of(*blueprint))
    for (Field& field : step_fields(tree, blueprint->scenario, fault)) {
      if (!field.is_main || field.name == "name" || field.name == word_of(blueprint->step(fault).verb))
        continue;
      const UserText group = fault_label(fault, *blueprint);
      field.label = with_remark(field.label, group);
      list.add(group, fmt::format("/timeline/{}/", fault.index()), std::move(field));
    }
  return list.take();
}

}  // namespace netsplit::gui::builder
