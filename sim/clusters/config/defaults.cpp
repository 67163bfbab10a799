#include "sim/clusters/config/defaults.hpp"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <variant>

#include "sim/base/invariant.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/clusters/config/settings.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::config {
namespace {

/// The protocols that a settings file can configure.
constexpr std::string_view kConfiguredProtocols[] = {
    "beam",   "lease",    "membership", "patroni",    "phi-accrual", "primary-replica",
    "repmgr", "sentinel", "singleton",  "split-brain"};

using Choice = std::shared_ptr<const ChosenValue>;

/// Empty for a type that no settings file has.
std::string written_default(const FieldInfo& field, const FieldValue& value) {
  constexpr double kPartsOfDecimal = 1e12;  // See FieldInfo::is_decimal.
  if (field.required) return "";
  if (field.type == FieldType::flag) return fmt::to_string(std::get<bool>(value));
  if (field.type == FieldType::word) return field.words.at(std::get<std::size_t>(value));
  if (field.type == FieldType::choice) return field.choices.at(std::get<Choice>(value)->alternative).name;
  const auto* const number = std::get_if<std::int64_t>(&value);
  if (number == nullptr) return "";
  if (field.is_decimal) return fmt::to_string(static_cast<double>(*number) / kPartsOfDecimal);
  if (field.type == FieldType::duration) return time_value(Duration{*number});
  if (field.type == FieldType::bytes) return fmt::format("{}B", *number);
  return field.type == FieldType::integer ? fmt::to_string(*number) : "";
}

/// The value of a protocol's parameter if a scenario sets only `given`.
FieldValue value_with(const ProtocolInfo& protocol, const FieldInfo& field, FieldValues given) {
  return field.get(protocol.make({1, protocol.name, NodeId{0}, 1, std::move(given)})->config(0));
}

Values defaults_of(const ProtocolInfo& protocol) {
  Values defaults;
  for (std::size_t p = 0; p < protocol.parameters.size(); ++p) {
    const FieldInfo& field = protocol.parameters[p];
    const std::string name = protocol.name + "." + field.name;
    defaults[name] = written_default(field, value_with(protocol, field, {}));
    for (std::size_t a = 0; a < field.choices.size(); ++a) {
      const ChoiceInfo& choice = field.choices[a];
      const Choice bare = std::make_shared<const ChosenValue>(ChosenValue{a, {}, choice.setter});
      const FieldValue filled = value_with(protocol, field, {{p, bare}});
      for (const auto& [position, value] : std::get<Choice>(filled)->fields)
        defaults[fmt::format("{}.{}.{}", name, choice.name, choice.fields[position].name)] =
            written_default(choice.fields[position], value);
    }
  }
  return defaults;
}

/// `replay` reads the numbers for each line of each run, so they are parsed only once.
struct Default {
  std::string text;
  double seconds = 0, number = 0;
};
using Defaults = std::map<std::string, Default, std::less<>>;

Defaults configured_defaults() {
  const Registry registry = make_registry();
  Defaults defaults;
  for (const std::string_view name : kConfiguredProtocols) {
    const auto protocol = registry.find(name);
    INVARIANT(protocol != nullptr, "the protocols that settings files configure are shipped");
    for (const auto& [parameter, text] : defaults_of(*protocol))
      defaults[parameter] = {
          text, std::chrono::duration<double>(hocon_duration(text).value_or(Duration{0})).count(),
          parse_number<double>(text).value_or(0)};
  }
  return defaults;
}

const Default& find_default(std::string_view parameter) {
  static const Defaults defaults = configured_defaults();
  static const Default none;
  const auto found = defaults.find(parameter);
  return found == defaults.end() ? none : found->second;
}

}  // namespace

std::string_view default_of(std::string_view parameter) { return find_default(parameter).text; }
double default_seconds(std::string_view parameter) { return find_default(parameter).seconds; }
double default_number(std::string_view parameter) { return find_default(parameter).number; }

}  // namespace netsplit::config
