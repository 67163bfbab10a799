#include "sim/scenario/program_defaults.hpp"

#include <algorithm>
#include <limits>
#include <memory>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/parse_number.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit {
namespace {

struct ProgramRelease {
  std::string_view program;
  /// Empty: the newest one.
  std::vector<unsigned> version;
};

/// Reads "nginx", "nginx-1.22" or "1.22". Nothing if the version has other parts than numbers.
std::optional<ProgramRelease> release_in(std::string_view word) {
  const std::size_t digit = word.find_first_of("0123456789");
  if (digit == std::string_view::npos || (digit != 0 && word[digit - 1] != '-'))
    return ProgramRelease{word, {}};
  ProgramRelease release{word.substr(0, digit == 0 ? 0 : digit - 1), {}};
  for (const auto part : std::views::split(word.substr(digit), '.')) {
    const auto number = parse_number<unsigned>(std::string_view(part));
    if (!number) return {};
    release.version.push_back(*number);
  }
  return release;
}

/// "1.29" means the newest release of that series.
bool is_up_to(std::vector<unsigned> version, const std::vector<unsigned>& last) {
  version.resize(last.size(), std::numeric_limits<unsigned>::max());
  return version <= last;
}

/// The defaults of that word come before those that it inherits.
std::vector<ProgramDefault> defaults_of(const FieldInfo& field, std::string_view word) {
  std::vector<ProgramDefault> found;
  for (const std::string_view name : {word, release_in(word).value_or(ProgramRelease{word, {}}).program})
    for (const ProgramDefault& one : field.program_defaults)
      if (one.program == name) found.push_back(one);
  return found;
}

std::vector<ProgramDefault> selected_defaults(const StackEntry& entry) {
  std::vector<ProgramDefault> selected;
  for (const auto& [position, value] : entry.parameters)
    if (const FieldInfo& field = entry.protocol->parameters[position]; !field.program_defaults.empty())
      selected.append_range(defaults_of(field, field.words.at(std::get<std::size_t>(value))));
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

std::optional<std::size_t> word_of_release(const FieldInfo& field, const Json& written) {
  if (!written.is_string() && !written.is_number()) return {};
  const std::string text(written.is_number() ? written.number_text() : written.text());
  auto given = field.takes_version ? release_in(text) : ProgramRelease{text, {}};
  if (!given) return {};
  // Only a field of one program can do without its name.
  if (given->program.empty() && !given->version.empty()) given->program = field.words.front();
  if (given->program == "none" && !given->version.empty()) return {};
  for (std::size_t i = 0; i < field.words.size() && !given->version.empty(); ++i)
    if (const auto word = release_in(field.words[i]); word && word->program == given->program &&
                                                      !word->version.empty() &&
                                                      is_up_to(given->version, word->version))
      return i;
  const auto newest = std::ranges::find(field.words, given->program);
  if (newest == field.words.end()) return {};
  return static_cast<std::size_t>(newest - field.words.begin());
}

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
  for (const FieldInfo& selector : protocol->parameters) {
    const Json* const program = parameters.find(selector.name);
    const auto word = program == nullptr ? std::nullopt : word_of_release(selector, *program);
    if (!word) continue;
    for (const ProgramDefault& one : defaults_of(selector, selector.words[*word]))
      if (one.parameter == name.parameter) return std::string(one.value);
  }
  const FieldValue value = field->get(protocol->make({1, name.protocol, NodeId{0}, 1, {}})->config(0));
  return field->choices[std::get<std::shared_ptr<const ChosenValue>>(value)->alternative].name;
}

}  // namespace netsplit
