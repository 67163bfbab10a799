#pragma once
// The alternatives of a scenario's parameter, such as its strategies: how to run each, and a table of all.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/edit/declared_params.hpp"
#include "gui/model/edit/draft.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/overview.hpp"

namespace netsplit::gui {

struct AlternativeRun {
  DeclaredParam::Choice choice;
  /// The draft's overrides, plus this alternative.
  Overrides overrides;
};

/// Each alternative that can run in the scenario. Required parameters, such as the size of a quorum, are
/// derived from the scenario, as `compare` does. `param` is one of alternative_params().
std::vector<AlternativeRun> alternative_runs(const Draft& draft, const DeclaredParam& param);

/// The table of `compare`.
struct AlternativesTable {
  std::string answer;
  batch::Overview overview;
  /// Facts that could change the decision.
  std::vector<std::string> notes;
};

inline constexpr std::uint64_t kAlternativeSeeds = 5;

/// Runs each alternative with seeds 1 to kAlternativeSeeds. `go_on` receives the progress, in [0, 1], and
/// cancels by returning false. Returns nothing if cancelled. Throws BadInput.
std::optional<AlternativesTable> compare_alternatives(const Draft& draft, const DeclaredParam& param,
                                                      Language language,
                                                      const std::function<bool(double)>& go_on);

}  // namespace netsplit::gui
