#pragma once
// The keys of Akka and Pekko that netsplit models, and a search for misplaced ones.

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "sim/clusters/config/settings.hpp"

namespace netsplit::config {

enum class ValueKind : std::uint8_t { time, time_or_off, time_or_switch, count, number, boolean, word };

struct AkkaKey {
  /// Below "akka.cluster".
  std::string_view key;
  ValueKind kind;
  /// The name for default_of(). Empty if system_keys.cpp has it, or if the key has no default.
  std::string_view parameter{};
  /// Pekko's default, only where the parameter has another one on purpose.
  std::string_view real_default{};

  /// Returns Pekko's default, in the form of normal_value(). Empty if there is none.
  std::string by_default() const;
};

inline constexpr std::string_view kProviderKey = "downing-provider-class",
                                  kAutoDownKey = "auto-down-unreachable-after",
                                  kResolverKeys = "split-brain-resolver.",
                                  kStrategyKey = "split-brain-resolver.active-strategy";

std::span<const AkkaKey> akka_keys();
/// Null if netsplit does not model the key.
const AkkaKey* find_akka_key(std::string_view key);

/// Returns the one spelling of a value that netsplit uses: "3s", "on", "8". Nothing if it has another kind.
std::optional<std::string> normal_value(const std::string& text, ValueKind kind);

/// Adds the cluster keys that are not in `handled` to `not_modelled` or `no_effect`. `root` is the path of
/// the product's settings, and `handled` has whole paths.
void note_other_keys(const Hocon& all, const std::string& root, const std::set<std::string>& handled,
                     const FieldNames& names, Settings& settings);

}  // namespace netsplit::config
