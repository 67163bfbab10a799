#pragma once
// Reads the parts of a live page's question. See LiveRun.

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "gui/model/edit/draft.hpp"

namespace netsplit::gui {

/// The scenario that a question carries: with its settings, and then with the steps of an older link.
struct AskedScenario {
  Draft set, draft;
  std::shared_ptr<const Blueprint> set_blueprint, blueprint;
  bool has_steps() const { return draft.is_edited(); }
};

/// Throws BadInput.
AskedScenario scenario_in(const Json& question);

/// Empty if the question has no such text.
std::string text_in(const Json& question, std::string_view name);
bool is_true_in(const Json& question, std::string_view name);
/// Throws std::invalid_argument if the question lacks it.
const Json& needed(const Json& question, std::string_view name);
/// The playhead. Default: the start.
SimTime time_in(const Json& question);

/// Returns true for 300 ms from now. Other questions of the page wait for the present one.
std::function<bool()> for_one_slice();

}  // namespace netsplit::gui
