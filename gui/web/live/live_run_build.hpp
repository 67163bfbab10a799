#pragma once
// Answers the questions of a live page's tab Build, with the editing logic of the window. See LiveRun.
// Each question has a scenario. All answers throw BadInput.

#include <string>

#include "gui/model/playback/lesson.hpp"
#include "gui/web/pages/page_json.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui {

/// Writes {"recipes", "tools", "verbs", "grain"}.
void write_build_form(const Blueprint& blueprint, PageJson& out);
/// Writes the tracks {"steps", "effects"}, and the first {"warning"}.
void write_timeline(const Json& tree, const Recording& run, const Lesson& lesson, PageJson& out);

/// Takes the "open" sections, the "chosen" nodes and the playhead, "at". Answers with {"rows"}.
std::string form_answer(const Json& question);
/// Takes one edit:
/// - a "row" of that form, or a "setting" of Compare, with its "value";
/// - a "recipe", or an "alternative";
/// - a "verb" for the "chosen" nodes, which replaces the faults unless it "keeps" them. An "exact" one begins
/// at the playhead, which is not rounded. With "peers", it acts on the links between them and those nodes;
/// - a "grip" of a "step" with a "begin" and an "end", which moves "by" some time. Without a grip, the step
/// is removed. Answers with the new {"text"}, the start of its fault, {"at"}, a {"notice"}, and whether it
/// {"replaces"} a fault.
std::string built_answer(const Json& question);
/// The same answer for the name of a recipe or of a generated scenario.
std::string opened_answer(const std::string& name);
/// Answers with {"setting", "rows", "caveat"}, with a row for each alternative.
std::string endings_answer(const Json& question);
/// Answers with the track of the results for other ends of a "step".
std::string lengths_answer(const Json& question);

}  // namespace netsplit::gui
