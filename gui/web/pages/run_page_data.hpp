#pragma once
// What is in the page of a run: its words and its data.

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
std::string to_page_data(const RunPage& run_page);

/// What happened and why, the conditions, and the stops with their questions, as keys of an open object.
void write_lesson(const RunPage& run_page, PageJson& out);

/// Writes {"name", "bars"}. A bar is {"begin", "end", "says", "tone", "step"}.
void write_track(const builder::Track& track, PageJson& out);

// These write an object with the keys of the chart: `svg`, `says` and `dark`.
void write_picture(const UserText& svg, const UserText& says, PageJson& out);
void write_slides(const pictures::Slides& slides, PageJson& out);
void write_diagram(const sequence::Sequence& diagram, PageJson& out);

/// The command that repeats the page's run.
std::string command_of(const RunPage& run_page);

}  // namespace netsplit::gui
