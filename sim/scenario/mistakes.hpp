#pragma once
// The mistakes that leave a scenario untested, unless its key "on-purpose" names them.

#include <array>
#include <cstdint>
#include <string_view>

namespace netsplit {

enum class Mistake : std::uint8_t {
  idle_link_rule,    ///< a link rule carries no message
  unformed_cluster,  ///< the cluster never forms
  early_fault,       ///< a fault begins before the cluster has formed
  undeliverable,     ///< messages have no port or no route, or are too big
  model_limit,       ///< the run meets a limit of a protocol's model
  short_run,         ///< the run ends before the protocols have reacted to a fault
  idle_invariant,    ///< the event that tests an invariant never comes
};

/// By Mistake.
inline constexpr std::array<std::string_view, 7> kMistakeWords = {
    "idle-link-rule", "unformed-cluster", "early-fault",   "undeliverable",
    "model-limit",    "short-run",        "idle-invariant"};

}  // namespace netsplit
