#pragma once
// The fields of an operator's request, and the names that a front end gives them. A sentence about a field
// gets the name when it is made.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/text.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::config {

enum class Field : std::uint8_t {
  // These change the scenarios of a study. The name of such a scenario has them in this order.
  nodes,
  zones,
  zone,
  surge,
  lease_zone,
  longest_pause,
  faults,
  longest_cut,
  failover,
  discovery,
  seed_nodes,
  workload,
  min_ready,
  roles,
  expendable,
  system,
  may_lose,
  arbiter_zones,
  hosts,
  sharding,
  // Other fields of the advice.
  members,
  lease,
  harmless,
  exhaustive,
  rates,
  set,
  over,
  strategies,
  // Settings files.
  product,
  primary,
  env,
  config,
  // Logs.
  clock,
  from,
  until,
  ended,
  excerpt,
  details,
};

/// The flag without its dashes. Links of the browser application store it too.
std::string_view key_of(Field field);
std::optional<Field> field_with_key(std::string_view key);

class FieldNames {
 public:
  /// The flags of the command line, which has all fields.
  FieldNames() = default;
  /// The labels of a form, which has only these fields.
  explicit FieldNames(std::map<Field, Text> labels) : labels_(std::move(labels)) {}

  /// Only then may a text name a command, or a flag that is no Field.
  bool is_command_line() const { return !labels_; }
  bool has(Field field) const { return !labels_ || labels_->contains(field); }

  /// "--zones" or "“Zones”". A field that the form lacks gives its key.
  UserText of(Field field) const;
  /// "--failover 30s" or "“Failover within” = 30s".
  UserText with_value(Field field, std::string_view value) const;
  /// "add --may-lose 15s" or "set “May lose” to 15s". A switch has no value.
  UserText instruction(Field field, std::string_view value = {}) const;
  /// Appends the name in parentheses, unless the form lacks the field.
  UserText noted(const UserText& text, Field field) const;
  /// The same with a full stop.
  UserText sentence(const UserText& clause, Field field) const;
  /// An error that begins with the name.
  BadInput error(Field field, const UserText& message, const UserText& hint = {}) const;

 private:
  std::optional<std::map<Field, Text>> labels_;
};

}  // namespace netsplit::config
