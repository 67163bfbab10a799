#include "sim/clusters/config/field_names.hpp"

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit::config {
namespace {

/// By Field.
constexpr std::string_view kFieldKeys[] = {
    "nodes",       "zones",    "zone",       "surge",         "lease-zone", "longest-pause", "faults",
    "longest-cut", "failover", "discovery",  "seed-nodes",    "workload",   "min-ready",     "roles",
    "expendable",  "system",   "may-lose",   "arbiter-zones", "hosts",      "sharding",      "members",
    "lease",       "harmless", "exhaustive", "rates",         "set",        "over",          "strategies",
    "product",     "primary",  "env",        "config",        "clock",      "from",          "until",
    "ended",       "excerpt",  "details"};
static_assert(std::size(kFieldKeys) == static_cast<std::size_t>(Field::details) + 1);

constexpr Text kAsFlag{"--{}", "--{}"}, kAsLabel{"“{}”", "«{}»"};
constexpr Text kFlagWithValue{"{} {}", "{} {}"}, kLabelWithValue{"{} = {}", "{} = {}"};
constexpr Text kAddFlag{"add {}", "añada {}"}, kFillField{"set {0} to {1}", "escriba {1} en {0}"},
    kTickField{"turn on {}", "marque {}"};
constexpr Text kWithName{"{} ({})", "{} ({})"}, kWithFullStop{"{}.", "{}."}, kAfterLabel{"{}: {}", "{}: {}"};

}  // namespace

std::string_view key_of(Field field) { return kFieldKeys[static_cast<std::size_t>(field)]; }

std::optional<Field> field_with_key(std::string_view key) {
  const auto* const found = std::ranges::find(kFieldKeys, key);
  if (found == std::end(kFieldKeys)) return {};
  return static_cast<Field>(found - std::begin(kFieldKeys));
}

UserText FieldNames::of(Field field) const {
  if (!labels_) return say(kAsFlag, key_of(field));
  return has(field) ? say(kAsLabel, labels_->at(field)) : say(kAsLabel, key_of(field));
}

UserText FieldNames::with_value(Field field, std::string_view value) const {
  return value.empty() ? of(field) : say(labels_ ? kLabelWithValue : kFlagWithValue, of(field), value);
}

UserText FieldNames::instruction(Field field, std::string_view value) const {
  if (!labels_) return say(kAddFlag, with_value(field, value));
  return say(value.empty() ? kTickField : kFillField, of(field), value);
}

UserText FieldNames::noted(const UserText& text, Field field) const {
  return has(field) ? say(kWithName, text, of(field)) : text;
}

UserText FieldNames::sentence(const UserText& clause, Field field) const {
  return say(kWithFullStop, noted(clause, field));
}

BadInput FieldNames::error(Field field, const UserText& message, const UserText& hint) const {
  if (!labels_) return {of(field).en, message, hint};
  // The place of a problem has only one language.
  return {"", has(field) ? say(kAfterLabel, of(field), message) : message, hint};
}

}  // namespace netsplit::config
