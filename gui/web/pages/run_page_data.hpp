#pragma once
// What is in the page of a replay: its words and its data.

#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "gui/model/builder/tracks.hpp"
#include "gui/web/pages/page_json.hpp"
#include "gui/web/pages/run_page.hpp"

namespace netsplit::gui {

/// What the page's own controls and legends say, by the name under which it asks for them.
std::span<const std::pair<std::string_view, Text>> page_texts();

/// All that the page shows of a run, as one JSON object.
std::string to_page_data(const Replay& replay);

/// What happened and why, the conditions, and the stops with their questions, as keys of an open object.
void write_lesson(const Replay& replay, ReplayJson& out);

/// Writes {"name", "bars"}. A bar is {"begin", "end", "says", "tone", "step"}.
void write_track(const builder::Track& track, ReplayJson& out);

// These write an object with the keys of the chart: `svg`, `says` and `dark`.
void write_picture(const UserText& svg, const UserText& says, ReplayJson& out);
void write_slides(const pictures::Slides& slides, ReplayJson& out);
void write_diagram(const sequence::Sequence& diagram, ReplayJson& out);

/// The command that repeats a replay's run.
std::string command_of(const Replay& replay);

}  // namespace netsplit::gui
