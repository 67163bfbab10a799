#pragma once
// The mistakes that get a scenario refused or leave it untested, unless its key "on-purpose" names them.

#include <array>
#include <cstdint>
#include <string_view>

namespace netsplit {

enum class Mistake : std::uint8_t {
  // A run finds these, and its passes are untested.
  idle_link_rule,    ///< a link rule carries no message
  unformed_cluster,  ///< the cluster never forms
  early_fault,       ///< a fault begins before the cluster has formed
  undeliverable,     ///< messages have no port or no route, or are too big
  model_limit,       ///< the run meets a limit of a protocol's model
  short_run,         ///< the run ends before the protocols have reacted to a fault
  idle_invariant,    ///< the event that tests an invariant never comes
  hidden_writes,     ///< a condition counts missing writes in a store that does not report what it has
  // These are refused before the run.
  mismatch,            ///< protocols, pods or settings do not fit together
  impossible_count,    ///< a condition counts more nodes than there are
  idle_step,           ///< a step or one of its keys can have no effect
  misleading_name,     ///< a name means something else, or nothing
  ambiguous_topology,  ///< a GraphML or GML file has more than one reading
  // This is only advice.
  risky_setting,  ///< a protocol advises against a setting
};

/// By Mistake.
inline constexpr std::array<std::string_view, 14> kMistakeWords = {
    "idle-link-rule", "unformed-cluster", "early-fault",        "undeliverable", "model-limit",
    "short-run",      "idle-invariant",   "hidden-writes",      "mismatch",      "impossible-count",
    "idle-step",      "misleading-name",  "ambiguous-topology", "risky-setting"};

constexpr std::string_view word_of(Mistake mistake) {
  return kMistakeWords[static_cast<std::size_t>(mistake)];
}

}  // namespace netsplit
