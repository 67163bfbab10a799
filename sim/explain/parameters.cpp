#include "sim/explain/parameters.hpp"

#include <algorithm>
#include <set>

#include "sim/report/warnings/model_check.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

LayerParameter::LayerParameter(const Blueprint& blueprint, LayerId layer, std::string name)
    : layers_{layer}, name_(std::move(name)) {
  const LayerWiring& wiring = blueprint.wiring->layers[layer.index()];
  const Group& group = blueprint.scenario.groups[wiring.group.index()];
  entry_ = &group.stack[wiring.height];
  sample_ = entry_->protocol->make({blueprint.seed, entry_->name, group.first, 1, entry_->parameters});
  number_ = causes::read_setting(*entry_->protocol, sample_->config(0), name_);
  // Rates, shares and prices describe the load and the world, not the system.
  if (number_ && number_->field->type != FieldType::integer && number_->field->type != FieldType::duration &&
      number_->field->type != FieldType::bytes)
    number_.reset();
}

void LayerParameter::widen(const Blueprint& blueprint) {
  layers_.clear();
  for (std::size_t i = 0; i < blueprint.wiring->layers.size(); ++i) {
    const LayerId layer{static_cast<std::uint16_t>(i)};
    if (blueprint.wiring->layers[i].name != entry_->name ||
        blueprint.protocols[i]->name != entry_->protocol->name)
      continue;
    const auto other = LayerParameter(blueprint, layer, name_).number();
    if (!number_ || (other && other->number == number_->number)) layers_.push_back(layer);
  }
}

std::optional<ParameterChange> LayerParameter::with_number(std::int64_t number) const {
  if (!number_ || number == number_->number || number < number_->field->least.value_or(0) ||
      number > number_->field->most.value_or(number))
    return {};
  return ParameterChange{layers_,
                         causes::changed_setting(*entry_->protocol, sample_->config(0), name_, number),
                         setting(), causes::SettingValue{number_->field, number}.text()};
}

std::vector<ParameterChange> LayerParameter::alternatives() const {
  const std::vector<FieldInfo>& fields = entry_->protocol->parameters;
  const auto field = std::ranges::find(fields, name_, &FieldInfo::name);
  if (field == fields.end()) return {};
  std::vector<ParameterChange> all;
  const auto add = [&](FieldValue other, const std::string& text) {
    all.push_back(
        {layers_, {static_cast<std::size_t>(field - fields.begin()), std::move(other)}, setting(), text});
  };
  const FieldValue value = field->get(sample_->config(0));
  if (const auto* const flag = std::get_if<bool>(&value)) add(!*flag, *flag ? "false" : "true");
  if (const auto* const word = std::get_if<std::size_t>(&value))
    for (std::size_t i = 0; i < field->words.size(); ++i)
      if (i != *word) add(i, field->words[i]);
  if (const auto* const chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value))
    for (std::size_t i = 0; i < field->choices.size(); ++i) {
      const ChoiceInfo& choice = field->choices[i];
      if (i == (*chosen)->alternative || choice.is_historical ||
          std::ranges::any_of(choice.fields, &FieldInfo::required))
        continue;
      add(std::make_shared<const ChosenValue>(ChosenValue{i, {}, choice.setter}), choice.name);
    }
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
      if (LayerParameter nested(blueprint, layer, field.name + "." + name); nested.number())
        all.push_back(std::move(nested));
  }
  for (LayerParameter& parameter : all) parameter.widen(blueprint);
  return all;
}

std::shared_ptr<const Blueprint> with_change(const Blueprint& blueprint, const ParameterChange& change,
                                             std::uint64_t seed, Duration longer_by) {
  Scenario scenario = blueprint.scenario;
  scenario.length += longer_by;
  for (const LayerId id : change.layers) {
    const LayerWiring& layer = blueprint.wiring->layers[id.index()];
    scenario.groups[layer.group.index()].stack[layer.height].parameters.push_back(change.entry);
  }
  Problems problems;
  auto changed = make_blueprint(std::move(scenario), seed, blueprint.limits, problems);
  if (changed != nullptr && !check_model(*changed).empty() && check_model(blueprint).empty()) return nullptr;
  return changed;
}

}  // namespace netsplit
