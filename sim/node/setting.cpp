#include "sim/node/setting.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"

namespace netsplit::causes {
namespace {

/// Finds the field that the part before the dot names. Returns the number of fields if there is none.
std::size_t position_in(const std::vector<FieldInfo>& fields, std::string_view name) {
  const auto is_it = [&](const FieldInfo& field) { return field.name == name.substr(0, name.find('.')); };
  return static_cast<std::size_t>(std::find_if(fields.begin(), fields.end(), is_it) - fields.begin());
}

std::string_view after_dot(std::string_view name) { return name.substr(name.find('.') + 1); }

bool has_setting(const ProtocolInfo& protocol, std::string_view name) {
  const std::size_t position = position_in(protocol.parameters, name);
  if (position == protocol.parameters.size()) return false;
  return after_dot(name) == name ||
         std::ranges::any_of(protocol.parameters[position].choices, [&](const ChoiceInfo& choice) {
           return has_name(choice.fields, after_dot(name));
         });
}

}  // namespace

std::string SettingValue::text() const {
  switch (field->type) {
    case FieldType::duration: return to_text(Quantity{Unit::duration, number});
    case FieldType::bytes: return to_text(Quantity{Unit::bytes, number});
    case FieldType::proportion: return to_text(Quantity{Unit::proportion, number});
    default: return fmt::to_string(number);
  }
}

std::optional<SettingValue> read_setting(const ProtocolInfo& protocol, const void* config,
                                         std::string_view name) {
  const std::size_t position = position_in(protocol.parameters, name);
  if (position == protocol.parameters.size()) return {};
  const FieldInfo& field = protocol.parameters[position];
  const FieldValue value = field.get(config);
  if (const auto* const number = std::get_if<std::int64_t>(&value)) return SettingValue{&field, *number};
  const auto* const chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value);
  if (chosen == nullptr) return {};
  const std::vector<FieldInfo>& fields = field.choices[(*chosen)->alternative].fields;
  for (const auto& [inner, given] : (*chosen)->fields)
    if (fields[inner].name == after_dot(name) && std::holds_alternative<std::int64_t>(given))
      return SettingValue{&fields[inner], std::get<std::int64_t>(given)};
  return {};
}

std::pair<std::size_t, FieldValue> changed_setting(const ProtocolInfo& protocol, const void* config,
                                                   std::string_view name, std::int64_t number) {
  const std::size_t position = position_in(protocol.parameters, name);
  const FieldInfo& field = protocol.parameters.at(position);
  if (field.type != FieldType::choice) return {position, number};
  ChosenValue chosen = *std::get<std::shared_ptr<const ChosenValue>>(field.get(config));
  chosen.fields.emplace_back(position_in(field.choices[chosen.alternative].fields, after_dot(name)), number);
  return {position, std::make_shared<const ChosenValue>(std::move(chosen))};
}

void check_settings(const ProtocolInfo& protocol) {
  const auto check = [&](std::string_view name) {
    constexpr Text kUnknown{
        "{0} names \"{1}\" in `resources`, `stored` or `deadlines`, but has no such parameter",
        "{0} nombra \"{1}\" en `resources`, `stored` o `deadlines`, pero no tiene ese parámetro"};
    if (!name.empty() && !has_setting(protocol, name)) throw CheckFailed(say(kUnknown, protocol.name, name));
  };
  for (const Resource& resource : protocol.resources)
    for (const std::string_view name :
         {resource.capacity, resource.places, resource.freed_by, resource.needs})
      check(name);
  for (const Stored& stored : protocol.stored) check(stored.setting);
  for (const Deadline& deadline : protocol.deadlines) check(deadline.setting);
}

}  // namespace netsplit::causes
