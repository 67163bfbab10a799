#pragma once
// What pages are put together from: the files of gui/page/assets/, as the build compiles them in.

#include <map>
#include <string>
#include <string_view>

namespace netsplit::gui {

// With gaps: {{title}}.
std::string_view replay_markup();
std::string_view course_markup();
std::string_view syllabus_markup();
std::string_view replay_style();
std::string_view course_style();
std::string_view syllabus_style();
std::string_view replay_script();
std::string_view course_script();
std::string_view syllabus_script();

// Pages of a folder share these files beside them.
inline constexpr std::string_view kStyleFile = "netsplit-page.css", kScriptFile = "netsplit-page.js",
                                  kCourseStyleFile = "netsplit-course.css",
                                  kCourseScriptFile = "netsplit-course.js",
                                  kSyllabusStyleFile = "netsplit-syllabus.css",
                                  kSyllabusScriptFile = "netsplit-syllabus.js",
                                  kEngineFile = "netsplit-engine.js";

/// The simulator's script: that of $NETSPLIT_ENGINE, or what was installed with the program. Empty if there
/// is none.
std::string shipped_engine();

/// Fills the gaps of a markup in one walk over it: what is put in is never looked at. Requires a text for
/// each.
std::string fill_page(std::string_view markup, const std::map<std::string_view, std::string>& gaps);

/// A text that is no markup, wherever it is put.
std::string html_text(std::string_view text);

}  // namespace netsplit::gui
