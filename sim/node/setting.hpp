#pragma once
// Reads and changes a numeric parameter of a protocol by its name, such as "workers" or "queue.places".

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/node/registry.hpp"

namespace netsplit::causes {

struct SettingValue {
  const FieldInfo* field = nullptr;
  /// In the field's base unit.
  std::int64_t number = 0;

  /// As a scenario writes it: "5s".
  std::string text() const;
};

/// Returns nothing if the parameter is no number, or belongs to an alternative that is not chosen.
std::optional<SettingValue> read_setting(const ProtocolInfo& protocol, const void* config,
                                         std::string_view name);

/// An entry for StackEntry::parameters that gives it another value. Requires that read_setting() finds it.
std::pair<std::size_t, FieldValue> changed_setting(const ProtocolInfo& protocol, const void* config,
                                                   std::string_view name, std::int64_t number);

/// Throws CheckFailed if `resources`, `stored` or `deadlines` name a parameter that the protocol lacks.
void check_settings(const ProtocolInfo& protocol);

}  // namespace netsplit::causes
