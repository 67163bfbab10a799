#pragma once
// Opens the scenario named by a command-line argument.

#include <string>
#include <utility>

#include "gui/model/edit/draft.hpp"
#include "sim/clusters/advice/study_plan.hpp"

namespace netsplit::gui {

/// The path is a file, or a fault of a cluster: "members.json#crash.oldest". The draft is empty after an
/// error.
inline Draft read_draft(const std::string& path, const Overrides& overrides, Problems& problems) {
  try {
    if (auto tree = advice::named_scenario(path, true)) return {path, std::move(*tree), overrides, {}};
  } catch (const BadInput& error) {
    problems.add(error.problems());
    return {};
  }
  return {path, overrides, problems};
}

}  // namespace netsplit::gui
