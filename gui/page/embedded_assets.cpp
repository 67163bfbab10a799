#include "gui/page/embedded_assets.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <fstream>
#include <iterator>

#include "sim/base/installed.hpp"
#include "sim/pictures/colours.hpp"

namespace netsplit::gui {
namespace {

constexpr std::string_view kPaintAliases = R"css(:root {
  color-scheme: light dark;
  --paper: var(--paint-surface); --panel: var(--paint-canvas); --ink: var(--paint-text); --dim: var(--paint-dim);
  --line: var(--paint-border); --grid: var(--paint-sunken); --down: var(--paint-line); --state: var(--paint-line);
  --bad: var(--paint-harm); --held: var(--paint-wait); --good: var(--paint-side2);
  --accent: var(--paint-accent); --playhead: var(--paint-accent); --here: var(--paint-accent-soft);
}
@media (prefers-contrast: more) { :root { --paint-text: CanvasText; --paint-dim: CanvasText; --paint-border: CanvasText; --grid: var(--paint-line); } }
)css";

/// The system's colour that replaces a paint in a theme of high contrast.
std::string_view forced_paint(std::string_view name) {
  if (name == "canvas" || name == "surface" || name == "sunken" || name.ends_with("-soft")) return "Canvas";
  if (name == "accent") return "LinkText";
  return name == "line" ? "GrayText" : "CanvasText";
}

}  // namespace

std::string with_paints(std::string_view style) {
  std::string light, dark, forced;
  for (const PaintColours& paint : kPaints) {
    light += fmt::format("--paint-{}: #{:06x}; ", paint.name, paint.light);
    dark += fmt::format("--paint-{}: #{:06x}; ", paint.name, paint.dark);
    forced += fmt::format("--paint-{}: {}; ", paint.name, forced_paint(paint.name));
  }
  // A page sets the class `printed` to draw its canvases for paper.
  return fmt::format(
      ":root, :root.printed {{ {}}}\n"
      "@media screen and (prefers-color-scheme: dark) {{ :root {{ {}}} }}\n{}"
      "@media (forced-colors: active) {{ :root {{ {}--grid: GrayText; --playhead: Highlight; }} }}\n{}",
      light, dark, kPaintAliases, forced, style);
}

std::string shipped_engine(const LoadedPrograms& programs) {
  // A browser cannot start a program.
  if (!programs.empty()) return {};
  const char* named = std::getenv("NETSPLIT_ENGINE");
  const auto file = named != nullptr ? std::filesystem::path(named)
                                     : installed("share/netsplit/" + std::string(kEngineFile));
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::string fill_page(std::string_view markup, const std::map<std::string_view, std::string>& gaps) {
  std::string page;
  for (std::size_t begin = markup.find("{{"); begin != std::string_view::npos; begin = markup.find("{{")) {
    const std::size_t end = markup.find("}}", begin);
    page += markup.substr(0, begin);
    page += gaps.at(markup.substr(begin + 2, end - begin - 2));
    markup.remove_prefix(end + 2);
  }
  return page += markup;
}

std::string html_text(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    switch (c) {
      case '&': safe += "&amp;"; break;
      case '<': safe += "&lt;"; break;
      case '>': safe += "&gt;"; break;
      case '"': safe += "&quot;"; break;
      case '\'': safe += "&#39;"; break;
      default: safe += c;
    }
  }
  return safe;
}

}  // namespace netsplit::gui
