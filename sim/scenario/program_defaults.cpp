#include "sim/scenario/program_defaults.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/node/registry.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit {
namespace {

std::vector<ProgramDefault> selected_defaults(const StackEntry& entry) {
  std::vector<ProgramDefault> selected;
  for (const auto& [position, value] : entry.parameters) {
    const FieldInfo& field = entry.protocol->parameters[position];
    for (const ProgramDefault& one : field.program_defaults)
      if (one.program == field.words.at(std::get<std::size_t>(value))) selected.push_back(one);
  }
  return selected;
}

/// Adds the defaults whose names are `prefix` and the name of a field that `values` lacks.
void add_missing_defaults(Reading& reading, const std::vector<ProgramDefault>& defaults,
                          const std::string& prefix, const std::vector<FieldInfo>& fields,
                          FieldValues& values) {
  for (const ProgramDefault& one : defaults)
    for (std::size_t position = 0; position < fields.size(); ++position) {
      if (one.parameter != prefix + fields[position].name ||
          std::ranges::contains(values, position, &FieldValues::value_type::first))
        continue;
      const Json written = value_of_setting(one.value);
      if (auto value = reading.read_field(Spot(written), fields[position]))
        values.emplace_back(position, std::move(*value));
    }
}

}  // namespace

void add_program_defaults(Reading& reading, StackEntry& entry) {
  const std::vector<ProgramDefault> defaults = selected_defaults(entry);
  if (defaults.empty()) return;
  add_missing_defaults(reading, defaults, "", entry.protocol->parameters, entry.parameters);
  for (auto& [position, value] : entry.parameters)
    value = with_program_defaults(reading, entry, position, value);
}

FieldValue with_program_defaults(Reading& reading, const StackEntry& entry, std::size_t parameter,
                                 FieldValue value) {
  const auto* const chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value);
  if (chosen == nullptr) return value;
  const FieldInfo& field = entry.protocol->parameters[parameter];
  ChosenValue completed = **chosen;
  add_missing_defaults(reading, selected_defaults(entry), field.name + ".",
                       field.choices[completed.alternative].fields, completed.fields);
  return std::make_shared<const ChosenValue>(std::move(completed));
}

std::string default_choice(const ParameterName& name, const Json& parameters) {
  const auto protocol = make_registry().find(name.protocol);
  if (protocol == nullptr) return {};
  const auto field = std::ranges::find(protocol->parameters, name.parameter, &FieldInfo::name);
  if (field == protocol->parameters.end() || field->choices.empty() || field->required) return {};
  for (const FieldInfo& selector : protocol->parameters)
    for (const ProgramDefault& one : selector.program_defaults) {
      const Json* const program = parameters.find(selector.name);
      if (program != nullptr && program->is_string() && program->text() == one.program &&
          one.parameter == name.parameter)
        return std::string(one.value);
    }
  const FieldValue value = field->get(protocol->make({1, name.protocol, NodeId{0}, 1, {}})->config(0));
  return field->choices[std::get<std::shared_ptr<const ChosenValue>>(value)->alternative].name;
}

}  // namespace netsplit
