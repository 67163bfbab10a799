#pragma once
// The files of the browser application, apart from the simulator, run.html and the course.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/catalogue/start_list.hpp"
#include "sim/course/course.hpp"

namespace netsplit::gui {

inline constexpr std::string_view kAppScriptFile = "netsplit-app.js";

/// Texts by their names.
using NamedTexts = std::map<std::string, std::string>;

/// `scenarios` has the text for each card. `example` has the logs and settings of an incident.
NamedTexts app_files(const std::vector<FilledShelf>& shelves, const NamedTexts& scenarios,
                     const NamedTexts& example, const course::Course& course, bool has_labs,
                     Language language);

/// The texts of CodeMirror 5 with its mode for Python.
struct CodeEditor {
  std::string script, style, licence;
};

/// The page of the shipped labs and of the course's own, without Pyodide. Without an editor, the page has a
/// plain text area. Throws BadInput.
NamedTexts lab_files(const course::Course& course, const std::optional<CodeEditor>& editor,
                     Language language);

}  // namespace netsplit::gui
