#pragma once
// The params that a scenario declares, with what each may be: to choose from instead of typing.

#include <string>
#include <vector>

#include "gui/model/edit/draft.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

struct DeclaredParam {
  struct Choice {
    std::string value;
    Text help;
    /// It has parameters of its own that must be given.
    bool needs_more = false;
  };
  std::string name;
  /// As it is in the file, and as a setting of the draft has it; as settings are written.
  std::string usual, value;
  /// What it is for; empty if nothing of a stack takes it as a whole.
  Text help;
  /// Empty where any text of its kind will do.
  std::vector<Choice> choices;
  /// Only of a choice between alternatives that have a sentence each, such as strategies: the parameter that
  /// it sets ("split-brain.strategy"), the first node that has it, and the alternative that the run uses.
  std::string setting{};
  NodeId node = kNobody;
  Choice chosen{};
};

/// In the order of the file; none once the scenario was changed by hand.
std::vector<DeclaredParam> declared_params(const Draft& draft, const Blueprint& blueprint);

/// The params that choose between alternatives.
std::vector<DeclaredParam> alternative_params(const Draft& draft, const Blueprint& blueprint);

/// "strategy: keep-majority", for each of them but those of `idle` nodes.
UserText chosen_text(const std::vector<DeclaredParam>& params, const NodeSet& idle);

}  // namespace netsplit::gui
