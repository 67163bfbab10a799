#include "sim/batch/choices.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/scenario/field_units.hpp"

namespace netsplit::batch {
namespace {

/// Returns a value as --set takes it, or nothing if it is of a kind that has no short form.
std::optional<std::string> short_form(const FieldInfo& field, const FieldValue& value) {
  if (const auto* flag = std::get_if<bool>(&value)) return fmt::to_string(*flag);
  if (const auto* word = std::get_if<std::size_t>(&value)) return field.words[*word];
  if (const auto* number = std::get_if<std::int64_t>(&value); number != nullptr && !field.is_decimal)
    return field.type == FieldType::integer ? fmt::to_string(*number)
                                            : to_text(Quantity{unit_of(field.type), *number});
  if (const auto* nodes = std::get_if<NodeSelection>(&value))
    return nodes->text.find(',') == std::string::npos ? nodes->text : json_quoted(nodes->text);
  const auto* chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value);
  if (chosen == nullptr) return {};
  const ChoiceInfo& choice = field.choices[(*chosen)->alternative];
  std::string given;
  for (const auto& [position, inner] : (*chosen)->fields) {
    const auto text = short_form(choice.fields[position], inner);
    if (!text) return {};
    given += fmt::format("{}{}={}", given.empty() ? "" : ", ", choice.fields[position].name, *text);
  }
  return given.empty() ? choice.name : fmt::format("{}({})", choice.name, given);
}

}  // namespace

std::optional<NamedParameter> find_parameter(const Scenario& scenario, std::string_view name) {
  if (name.empty() || name.front() == '/') return {};
  const auto slash = name.find('/');
  const auto in_group = slash == std::string_view::npos ? std::string_view{} : name.substr(0, slash);
  if (slash != std::string_view::npos) name.remove_prefix(slash + 1);
  const auto dot = name.find('.');
  if (dot == std::string_view::npos) return {};
  const auto layer = name.substr(0, dot), parameter = name.substr(dot + 1);
  NamedParameter found;
  for (const Group& group : scenario.groups) {
    if (!in_group.empty() && group.name != in_group) continue;
    for (const StackEntry& entry : group.stack) {
      if (entry.name != layer) continue;
      found.protocol = entry.protocol;
      for (const auto& [position, value] : entry.parameters)
        if (const FieldInfo& field = entry.protocol->parameters[position]; field.name == parameter)
          found.own = short_form(field, value).value_or("");
      for (std::uint32_t i = 0; i < group.count; ++i)
        found.nodes.push_back(scenario.node_names[group.first.value + i]);
    }
  }
  if (!found.protocol) return {};
  for (const FieldInfo& field : found.protocol->parameters)
    if (field.name == parameter) found.field = &field;
  if (found.field == nullptr) return {};
  return found;
}

std::vector<std::string> alternatives_of(const FieldInfo& field) {
  // The values that a number offers for a comparison are not all of its values.
  return field.compared_values.empty() ? field.values_to_compare() : std::vector<std::string>{};
}

std::string completed(const std::string& value, const NamedParameter& parameter, std::size_t scenario,
                      std::vector<Filled>& filled) {
  const auto& choices = parameter.field->choices;
  const auto choice =
      std::find_if(choices.begin(), choices.end(), [&](const ChoiceInfo& c) { return c.name == value; });
  if (choice == choices.end()) return value;
  if (parameter.own.starts_with(value + "(")) return parameter.own;
  std::string given;
  for (const FieldInfo& field : choice->fields) {
    if (!field.required) continue;
    if (field.usual == nullptr) return value;  // what is missing is said where the scenario is read
    UsualValue usual = field.usual(parameter.nodes);
    const Filled one{scenario, choice->name, field.name, std::move(usual.value), std::move(usual.why)};
    if (std::find(filled.begin(), filled.end(), one) == filled.end()) filled.push_back(one);
    given += fmt::format("{}{}={}", given.empty() ? "" : ", ", field.name, one.value);
  }
  return given.empty() ? value : fmt::format("{}({})", value, given);
}

}  // namespace netsplit::batch
