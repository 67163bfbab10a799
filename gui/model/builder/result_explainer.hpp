#pragma once
// Explains the result of a run, as `why` explains an expectation that forbids it.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "gui/model/builder/endings.hpp"
#include "sim/explain/explainer.hpp"

namespace netsplit::gui::builder {

class ResultExplainer {
 public:
  /// Requires result.has_reason(). Throws BadInput if its condition does not fit the scenario.
  ResultExplainer(RunResult result, Json tree, std::shared_ptr<const Blueprint> blueprint);

  /// Continues the repeated runs. Returns whether they are over.
  bool work(const GoOn& go_on);
  /// The best answer so far. Its sentences speak of the result, and not of the added expectation.
  Explanation explain();
  /// "With client.retries = 12: no request fails."
  UserText result_with(const Remedy& remedy);
  const Explainer& explainer() const { return *explainer_; }
  ExpectationIndex subject() const { return index_; }

 private:
  RunResult result_;
  Json tree_;
  std::shared_ptr<const Blueprint> blueprint_;
  ExpectationIndex index_;
  std::unique_ptr<Explainer> explainer_;
  /// The results of the remedies, by their settings. Each costs a run.
  std::map<std::vector<std::string>, UserText> with_settings_;
};

/// The remedy that a front end offers. Null unless a second run has confirmed one that does no harm.
const Remedy* confirmed_remedy(const Explanation& answer);
/// "With client.retries = 12: the expectation holds."
UserText holds_with(const Remedy& remedy);

}  // namespace netsplit::gui::builder
