#include "gui/web/program/site_files.hpp"

#include <fmt/format.h>

#include <cstdlib>

#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

constexpr Text kFolderNotMade{"this folder cannot be created: {}", "no se puede crear esta carpeta: {}"};

std::string with_link_in_header(std::string page, const std::string& link) {
  const std::size_t end = page.find("</header>");
  if (end != std::string::npos) page.insert(end, link);
  return page;
}

/// The link from a page of the manual to the start page of the site in `folder`.
std::string application_link(const fs::path& page, const fs::path& folder) {
  const bool is_spanish = page.parent_path() == folder / "manual" / "es";
  return fmt::format(R"(<a id="application" href="{}{}">{}</a>)",
                     (folder / kStartFile).lexically_relative(page.parent_path()).generic_string(),
                     is_spanish ? "#lang=es" : "",
                     is_spanish ? "Abrir la aplicación" : "Open the application");
}

}  // namespace

std::string read_whole(const std::string& path) {
  auto bytes = read_file(path);
  if (!bytes) throw BadInput(path, bytes.error());
  return std::move(*bytes);
}

void make_folder(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) throw BadInput(folder.string(), say(kFolderNotMade, error.message()));
}

gui::NamedTexts pyodide_files() {
  constexpr Text kNoPyodide{
      "this needs Pyodide. Run `npm install pyodide@314.0.8`, and set NETSPLIT_PYODIDE to node_modules/pyodide",
      "hace falta Pyodide. Ejecute `npm install pyodide@314.0.8` y ponga node_modules/pyodide en NETSPLIT_PYODIDE"};
  const char* const folder = std::getenv("NETSPLIT_PYODIDE");
  gui::NamedTexts files;
  // package.json names the licence and the address of the sources.
  for (const std::string name : {"pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "pyodide-lock.json",
                                 "python_stdlib.zip", "package.json"}) {
    if (std::error_code none; folder == nullptr || !fs::is_regular_file(fs::path(folder) / name, none))
      throw BadInput("--python", say(kNoPyodide));
    files["pyodide/" + name] = read_whole((fs::path(folder) / name).string());
  }
  return files;
}

std::optional<gui::CodeEditor> code_editor() {
  const char* const named = std::getenv("NETSPLIT_CODEMIRROR");
  const fs::path folder = named != nullptr ? named : "/usr/share/javascript/codemirror";
  const auto read = [&](const char* name) { return read_whole((folder / name).string()); };
  try {
    return gui::CodeEditor{.script = read("lib/codemirror.js") + read("mode/python/python.js") +
                                     read("addon/edit/matchbrackets.js"),
                           .style = read("lib/codemirror.css"),
                           .licence = named != nullptr
                                          ? read("LICENSE")
                                          : read_whole("/usr/share/doc/libjs-codemirror/copyright")};
  } catch (const BadInput&) {
    return {};
  }
}

fs::path built_manual() {
  constexpr Text kNoManual{
      "this needs the built manual. In netsplit's sources, run `docs/site/build.py FOLDER`, and set NETSPLIT_MANUAL to that folder",
      "hace falta el manual generado. En las fuentes de netsplit, ejecute `docs/site/build.py CARPETA` y ponga esa carpeta en NETSPLIT_MANUAL"};
  const char* const folder = std::getenv("NETSPLIT_MANUAL");
  if (std::error_code none; folder == nullptr || !fs::exists(fs::path(folder) / "search/sections.js", none))
    throw BadInput("--manual", say(kNoManual));
  return folder;
}

void add_manual(const fs::path& manual, const fs::path& folder, bool has_labs) {
  for (const auto& entry : fs::recursive_directory_iterator(manual)) {
    if (entry.is_directory()) continue;
    const fs::path copy = folder / "manual" / fs::relative(entry.path(), manual);
    make_folder(copy.parent_path());
    const std::string text = read_whole(entry.path().string());
    write_file(copy.string(), copy.extension() == ".html"
                                  ? with_link_in_header(text, application_link(copy, folder))
                                  : text);
  }
  std::vector<fs::path> pages{kStartFile, "scenarios.html", "run.html", "course/index.html"};
  if (has_labs) pages.emplace_back("labs.html");
  for (const fs::path& name : pages) {
    const std::string link =
        fmt::format(R"(<a id="manual" href="{}manual/index.html" target="_blank">Manual</a>)",
                    name.has_parent_path() ? "../" : "");
    write_file((folder / name).string(), with_link_in_header(read_whole((folder / name).string()), link));
  }
}

}  // namespace netsplit::cli
