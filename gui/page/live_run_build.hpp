#pragma once
// Answers the questions of a live page's small builder, with the editing logic of the window. See LiveRun.

#include <memory>
#include <string>

#include "gui/model/edit/draft.hpp"
#include "gui/page/replay_json.hpp"

namespace netsplit::gui {

/// Writes {"recipes": [[name, title, is in use]], "nodes", "hasChoice", "faults"}.
void write_build_form(const Draft& draft, const Blueprint& blueprint, ReplayJson& out);
/// Answers the question "build". Throws BadInput.
std::string built_answer(const Json& question, Draft draft,
                         const std::shared_ptr<const Blueprint>& blueprint);
std::string form_answer(const Json& question, const Draft& draft,
                        const std::shared_ptr<const Blueprint>& blueprint);
std::string opened_answer(const std::string& name);
/// Answers the question "endings".
std::string endings_answer(const Draft& draft, const std::shared_ptr<const Blueprint>& blueprint);

}  // namespace netsplit::gui
