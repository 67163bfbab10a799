#pragma once
// Answers the questions of a live page's tab Compare. See LiveRun. Both throw BadInput.

#include <optional>
#include <string>

#include "gui/model/builder/seed_study.hpp"

namespace netsplit::gui {

/// Takes a scenario. Answers with its {"settings"}.
std::string settings_answer(const Json& question);
/// A scenario with a "setting", its "values" as typed, and "seeds" begins a study. Then {"run"} makes the run
/// of that number, and answers with its {"figures"}. A list of {"figures"} adds the next runs, from any
/// worker. The first and the last of these questions answer with {"done", "total", "values", "columns"}.
std::string study_answer(const Json& question, std::optional<builder::SeedStudy>& study);

/// The field of the question's "setting".
builder::Field setting_in(const Json& question, const Json& tree,
                          const std::shared_ptr<const Blueprint>& blueprint);

}  // namespace netsplit::gui
