#pragma once
// Lists the params that a scenario declares and their allowed values, so users can choose instead of typing.

#include <string>
#include <vector>

#include "gui/model/edit/draft.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

struct DeclaredParam {
  struct Choice {
    std::string value;
    Text help;
    /// This choice has required parameters of its own.
    bool needs_more = false;
  };
  std::string name;
  /// The value in the file, and the value after the draft's settings. Both use the syntax of --set.
  std::string usual, value;
  /// Describes the param. Empty unless the param is the whole value of a protocol's parameter.
  Text help;
  /// Empty if any value of the right type is allowed.
  std::vector<Choice> choices;
  /// These three are set only for a choice between documented alternatives, such as strategies. They are the
  /// protocol's parameter ("split-brain.strategy"), the first node that has it, and the alternative in use.
  std::string setting{};
  NodeId node = kNobody;
  Choice chosen{};
  /// The value in the run. A variant or a setting may have replaced the param where the file uses it.
  std::string used{};
};

/// Returns the params in file order.
std::vector<DeclaredParam> declared_params(const Draft& draft, const Blueprint& blueprint);

/// The params that choose between alternatives.
std::vector<DeclaredParam> alternative_params(const Draft& draft, const Blueprint& blueprint);

/// Lists the chosen alternatives: "strategy: keep-majority". Omits the params of `idle` nodes.
UserText chosen_text(const std::vector<DeclaredParam>& params, const NodeSet& idle);

}  // namespace netsplit::gui
