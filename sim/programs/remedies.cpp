#include "sim/programs/remedies.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/comma_list.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kBadRemedy{
    R"("remedy" of the parameter {} cannot be {}. Write "raise", "lower", "either", or a list of values)",
    R"("remedy" del parámetro {} no puede valer {}. Escriba "raise", "lower", "either" o una lista de valores)"};
constexpr Text kNoDirection{
    R"("remedy" of the parameter {} needs a list of values, because only an integer or a duration has a direction)",
    R"("remedy" del parámetro {} necesita una lista de valores, porque solo integer y duration admiten un sentido)"};
constexpr Text kRemedyOfNodes{R"(the parameter {} names nodes, so it cannot have a "remedy")",
                              R"(el parámetro {} nombra nodos, así que no puede tener "remedy")"};
constexpr Text kBadRemedyValue{
    R"("remedy" of the parameter {} cannot have the value {}. Use values of its type, without commas)",
    R"("remedy" del parámetro {} no puede tener el valor {}. Use valores de su tipo, sin comas)"};
constexpr Text kBadSettings{
    R"("settings" of the mark {} must name parameters, separated by commas. {} is no parameter)",
    R"("settings" de la marca {} debe nombrar parámetros, separados por comas. {} no es un parámetro)"};

/// Returns the value as --set takes it.
std::string remedy_value(const FieldInfo& field, const Line& value) {
  std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  if (field.type == FieldType::flag && value.is_boolean()) return text;
  if (field.is_text && value.is_string() && !text.empty() && !text.contains(',')) return text;
  const auto number =
      field.is_text || field.type == FieldType::flag ? std::nullopt : number_from(field.type, value);
  if (!number || *number < field.least.value_or(*number) || *number > field.most.value_or(*number))
    reject(kBadRemedyValue, field.name, excerpt(value.dump()));
  if (field.type == FieldType::duration) return to_text(to_quantity(Duration{*number}));
  return field.is_decimal ? text : fmt::to_string(*number);
}

void read_remedy(const Line& remedy, FieldInfo& field) {
  if (field.type == FieldType::node || field.type == FieldType::nodes) reject(kRemedyOfNodes, field.name);
  if (remedy.is_array()) {
    std::string values;
    for (const Line& value : remedy) values += (values.empty() ? "" : ",") + remedy_value(field, value);
    field.remedy_values = lasting_text(values).en;
    return;
  }
  if (remedy == "raise") field.tunable = Tunable::up;
  else if (remedy == "lower") field.tunable = Tunable::down;
  else if (remedy == "either") field.tunable = Tunable::always;
  else reject(kBadRemedy, field.name, excerpt(remedy.dump()));
  if (field.type != FieldType::integer && field.type != FieldType::duration) reject(kNoDirection, field.name);
}

}  // namespace

Schema parameter_schema(const Line& declared) {
  Schema params(declared);
  for (FieldInfo& field : params.fields) {
    const Line& entry = part_of(declared, field.name.c_str());
    if (entry.contains("remedy") && !entry.at("remedy").is_null()) read_remedy(entry.at("remedy"), field);
  }
  return params;
}

std::string read_settings(const std::string& name, const Line& mark, const Schema& params) {
  if (!mark.contains("settings") || mark.at("settings").is_null()) return {};
  const Line& settings = mark.at("settings");
  if (!settings.is_string()) reject(kBadSettings, name, excerpt(settings.dump()));
  auto names = settings.get<std::string>();
  if (names.empty()) return names;
  for (const std::string_view one : split_at_commas(names))
    if (!std::ranges::contains(params.fields, one, &FieldInfo::name))
      reject(kBadSettings, name, "\"" + excerpt(one) + "\"");
  return names;
}

}  // namespace netsplit::programs
