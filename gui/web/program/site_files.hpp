#pragma once
// Reads the files that other tools have built for a site, and copies them. All functions throw BadInput.

#include <filesystem>
#include <optional>
#include <string>

#include "gui/web/sites/app_site.hpp"

namespace netsplit::cli {

inline constexpr const char* kStartFile = "index.html";

std::string read_whole(const std::string& path);

void make_folder(const std::filesystem::path& folder);

/// Reads the files that a site needs from Pyodide's npm package.
gui::NamedTexts pyodide_files();

/// Reads CodeMirror 5 from the folder NETSPLIT_CODEMIRROR, or else from Debian's package. Empty if a file is
/// missing.
std::optional<gui::CodeEditor> code_editor();

/// Returns the site that docs/site/build.py has written.
std::filesystem::path built_manual();

/// Copies the manual into a written application, and links each of the two in the headers of the other.
void add_manual(const std::filesystem::path& manual, const std::filesystem::path& folder, bool has_labs);

}  // namespace netsplit::cli
