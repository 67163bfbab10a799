#include "sim/explain/parameters.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "sim/base/comma_list.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"

namespace netsplit {

using ChosenPointer = std::shared_ptr<const ChosenValue>;

LayerParameter::LayerParameter(const Blueprint& blueprint, LayerId layer, std::string name)
    : blueprint_(&blueprint), layer_(layer), name_(std::move(name)) {
  const LayerWiring& wiring = blueprint.wiring->layers[layer.index()];
  const Group& group = blueprint.scenario.groups[wiring.group.index()];
  const StackEntry& entry = group.stack[wiring.height];
  const std::size_t dot = name_.find('.');
  const auto outer = std::ranges::find(entry.protocol->parameters, name_.substr(0, dot), &FieldInfo::name);
  if (outer == entry.protocol->parameters.end()) return;
  const FieldValue value = outer->get(
      entry.protocol->make({blueprint.seed, entry.name, group.first, 1, entry.parameters})->config(0));
  if (dot == std::string::npos) {
    field_ = &*outer;
    value_ = value;
  } else if (const auto* const chosen = std::get_if<ChosenPointer>(&value)) {
    const ChoiceInfo& choice = outer->choices[(*chosen)->alternative];
    for (const auto& [inner, given] : (*chosen)->fields) {
      if (choice.fields[inner].name != name_.substr(dot + 1)) continue;
      field_ = &choice.fields[inner];
      value_ = given;
    }
    // A file may give the whole choice as this time, and --set cannot reach into a time.
    if (choice.name == outer->timed_alternative && field_ == choice.fields.data()) name_ = outer->name;
  }
}

std::string LayerParameter::setting() const {
  return blueprint_->wiring->layers[layer_.index()].name + "." + name_;
}

std::optional<causes::SettingValue> LayerParameter::number() const {
  if (field_ == nullptr || field_->is_decimal) return {};
  const FieldType type = field_->type;
  if (type != FieldType::integer && type != FieldType::duration && type != FieldType::bytes &&
      type != FieldType::proportion)
    return {};
  return causes::SettingValue{field_, std::get<std::int64_t>(value_)};
}

bool LayerParameter::may_move(Tunable direction) const {
  return number() && (field_->tunable == direction || field_->tunable == Tunable::always);
}

std::string LayerParameter::text() const {
  if (field_ == nullptr) return {};
  if (const auto value = number()) return value->text();
  if (const auto* const flag = std::get_if<bool>(&value_)) return *flag ? "true" : "false";
  if (const auto* const word = std::get_if<std::size_t>(&value_)) return field_->words.at(*word);
  const auto* const chosen = std::get_if<ChosenPointer>(&value_);
  return chosen == nullptr ? "" : field_->choices[(*chosen)->alternative].name;
}

ParameterChange LayerParameter::with_text(const std::string& value) const {
  const std::vector<LayerWiring>& layers = blueprint_->wiring->layers;
  ParameterChange change{.setting = setting(), .value = value, .groups = {}, .sets = {}};
  const std::string set = change.setting + "=" + value;
  // The whole choice stands for its first field.
  const std::string name = name_.ends_with(field_->name) ? name_ : name_ + "." + field_->name;
  bool is_everywhere = true;
  for (LayerId other{0}; other.index() < layers.size(); ++other.value) {
    if (layers[other.index()].name != layers[layer_.index()].name) continue;
    if (LayerParameter(*blueprint_, other, name).text() != text()) {
      is_everywhere = false;
      continue;
    }
    const std::string& group = blueprint_->scenario.groups[layers[other.index()].group.index()].name;
    change.groups += (change.groups.empty() ? "" : ", ") + group;
    change.sets.push_back(fmt::format("{}/{}", group, set));
  }
  if (is_everywhere) change.sets = {set};
  return change;
}

std::optional<ParameterChange> LayerParameter::with_number(std::int64_t number) const {
  const auto now = this->number();
  if (!now || number == now->number || number < field_->least.value_or(0) ||
      number > field_->most.value_or(number))
    return {};
  return with_text(causes::SettingValue{field_, number}.text());
}

std::vector<ParameterChange> LayerParameter::declared_changes() const {
  std::vector<ParameterChange> all;
  if (field_ == nullptr || (number() && number()->number != 0)) return all;
  for (const std::string_view value : split_at_commas(field_->remedy_values))
    if (!value.empty() && value != text() && value != field_->unsafe_value)
      all.push_back(with_text(std::string(value)));
  return all;
}

std::vector<LayerParameter> parameters_of(const Blueprint& blueprint, LayerId layer) {
  std::vector<LayerParameter> all;
  for (const FieldInfo& field : blueprint.protocols[layer.index()]->parameters) {
    all.emplace_back(blueprint, layer, field.name);
    std::set<std::string> inner;
    for (const ChoiceInfo& choice : field.choices)
      for (const FieldInfo& one : choice.fields) inner.insert(one.name);
    for (const std::string& name : inner)
      if (LayerParameter nested(blueprint, layer, field.name + "." + name); nested.field() != nullptr)
        all.push_back(std::move(nested));
  }
  return all;
}

std::optional<Scenario> scenario_with(const Blueprint& blueprint, const std::vector<std::string>& sets) {
  std::optional<Scenario> scenario = read_again(blueprint.scenario, sets);
  if (scenario) scenario->expectations = blueprint.scenario.expectations;
  return scenario;
}

std::shared_ptr<const Blueprint> changed_blueprint(std::optional<Scenario> scenario,
                                                   const Blueprint& original, std::uint64_t seed) {
  if (!scenario) return nullptr;
  Problems problems;
  auto changed = make_blueprint(std::move(*scenario), seed, original.limits, problems);
  if (changed != nullptr && !model_mistakes(*changed).empty() && original.scenario.refusals.empty())
    return nullptr;
  return changed;
}

std::vector<ParameterChange> permitted_changes(const Blueprint& blueprint, LayerId layer,
                                               const ParameterChange& change) {
  const auto objections = [](const Blueprint& model) { return risky_settings(model).count(); };
  const auto model_with = [&](const std::vector<std::string>& more) {
    std::vector<std::string> sets = change.sets;
    sets.append_range(more);
    return changed_blueprint(scenario_with(blueprint, sets), blueprint, blueprint.seed);
  };
  const auto alone = model_with({});
  if (alone == nullptr) return {};
  const std::size_t now = objections(*alone), known = now == 0 ? 0 : objections(blueprint);
  if (now <= known) return {change};
  const std::vector<LayerParameter> others = parameters_of(blueprint, layer);
  for (const std::int64_t factor : {2, 4, 8})
    for (const LayerParameter& other : others)
      for (const Tunable direction : {Tunable::up, Tunable::down}) {
        if (!other.may_move(direction) || other.setting() == change.setting) continue;
        const std::int64_t number = other.number()->number;
        if (number > std::numeric_limits<std::int64_t>::max() / factor) continue;
        const auto second =
            other.with_number(direction == Tunable::up ? number * factor : (number + factor - 1) / factor);
        const auto pair = second ? model_with(second->sets) : nullptr;
        if (pair != nullptr && objections(*pair) <= known) return {change, *second};
      }
  return {};
}

}  // namespace netsplit
