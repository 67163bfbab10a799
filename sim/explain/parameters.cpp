#include "sim/explain/parameters.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>

#include "sim/base/invariant.hpp"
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

const FieldInfo& LayerParameter::field() const {
  const std::vector<FieldInfo>& fields = entry_->protocol->parameters;
  const auto found = std::ranges::find(fields, name_.substr(0, name_.find('.')), &FieldInfo::name);
  INVARIANT(found != fields.end(), "the protocol declares the parameter");
  return *found;
}

void LayerParameter::widen(const Blueprint& blueprint) {
  layers_.clear();
  for (std::size_t i = 0; i < blueprint.wiring->layers.size(); ++i) {
    const LayerId layer{static_cast<std::uint16_t>(i)};
    if (blueprint.wiring->layers[i].name != entry_->name ||
        blueprint.protocols[i]->name != entry_->protocol->name)
      continue;
    const LayerParameter other(blueprint, layer, name_);
    const bool is_same =
        number_ ? other.number() && other.number()->number == number_->number
                : std::ranges::equal(other.alternatives(), alternatives(),
                                     [](const auto& a, const auto& b) { return a.value == b.value; });
    if (is_same) layers_.push_back(layer);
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
    if (text == field->unsafe_value) return;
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
  return with_changes(std::move(scenario), {change}, blueprint, seed);
}

std::vector<ParameterChange> permitted_changes(const Blueprint& blueprint, const ParameterChange& change) {
  const auto objections = [](const Blueprint& model) {
    return check_model(model, ModelCheckScope::with_advice).sorted().size();
  };
  const auto alone = with_change(blueprint, change, blueprint.seed);
  if (alone == nullptr) return {};
  const std::size_t now = objections(*alone), known = now == 0 ? 0 : objections(blueprint);
  if (now <= known) return {change};
  const std::vector<LayerParameter> others = parameters_of(blueprint, change.layers.front());
  for (const std::int64_t factor : {2, 4, 8})
    for (const LayerParameter& other : others) {
      const std::int64_t number = other.number() ? other.number()->number : 0;
      if (number == 0 || other.field().tunable == Tunable::never || other.setting() == change.setting ||
          number > std::numeric_limits<std::int64_t>::max() / factor)
        continue;
      for (const auto& second :
           {other.with_number(number * factor), other.with_number((number + factor - 1) / factor)}) {
        // Two fields of one choice would overwrite each other.
        if (!second || second->entry.first == change.entry.first) continue;
        const auto pair = with_changes(blueprint.scenario, {change, *second}, blueprint, blueprint.seed);
        if (pair != nullptr && objections(*pair) <= known) return {change, *second};
      }
    }
  return {};
}

std::vector<std::string> sets_of(const ParameterChange& change, const Blueprint& blueprint) {
  const std::vector<LayerWiring>& all = blueprint.wiring->layers;
  const std::string set = change.setting + "=" + change.value;
  if (std::ranges::count(all, all[change.layers.front().index()].name, &LayerWiring::name) ==
      std::ssize(change.layers))
    return {set};
  std::vector<std::string> sets;
  sets.reserve(change.layers.size());
  for (const LayerId layer : change.layers)
    sets.push_back(
        fmt::format("{}/{}", blueprint.scenario.groups[all[layer.index()].group.index()].name, set));
  return sets;
}

std::shared_ptr<const Blueprint> with_changes(Scenario scenario, const std::vector<ParameterChange>& changes,
                                              const Blueprint& blueprint, std::uint64_t seed) {
  for (const ParameterChange& change : changes)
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
