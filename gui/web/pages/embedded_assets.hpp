#pragma once
// Gives access to the files of gui/web/assets/, which the build embeds in the program to assemble pages.

#include <map>
#include <string>
#include <string_view>
#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"
#include "sim/pictures/icons.hpp"

namespace netsplit::gui {

// The markup contains placeholders such as {{title}}.
std::string_view run_page_markup();
std::string_view course_markup();
std::string_view syllabus_markup();
std::string_view base_style();
std::string_view run_page_style();
std::string_view course_style();
std::string_view syllabus_style();
std::string_view run_page_script();
std::string_view course_script();
std::string_view syllabus_script();
std::string_view app_markup();
std::string_view app_style();
std::string_view app_script();
std::string_view labs_markup();
std::string_view labs_style();
std::string_view labs_script();

/// Puts the colours, the icons and base_style() before the style of one page.
std::string with_paints(std::string_view style);
/// The CSS class that shows an icon before the text of an element.
std::string icon_class(Icon icon);

// The pages of a folder share these files, which are in the same folder.
inline constexpr std::string_view kStyleFile = "netsplit-page.css", kScriptFile = "netsplit-page.js",
                                  kCourseStyleFile = "netsplit-course.css",
                                  kCourseScriptFile = "netsplit-course.js",
                                  kSyllabusStyleFile = "netsplit-syllabus.css",
                                  kSyllabusScriptFile = "netsplit-syllabus.js",
                                  kEngineFile = "netsplit-engine.js";

/// Returns the simulator's script from the file $NETSPLIT_ENGINE, or else from the installation. Empty if
/// there is none.
std::string shipped_engine(const LoadedPrograms& programs);

/// Fills the placeholders in one pass, so inserted text is never expanded. Requires a text for each
/// placeholder.
std::string fill_page(std::string_view markup, const std::map<std::string_view, std::string>& gaps);

/// What each page says about a file that textOfFile() refuses. {0}: its name; {1}: the line.
inline constexpr Text kFileIsNoText{
    "{0}, line {1}: this is not text in UTF-8. Save the file as UTF-8.",
    "{0}, línea {1}: esto no es texto en UTF-8. Guarde el archivo como UTF-8."};

}  // namespace netsplit::gui
