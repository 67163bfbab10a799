#include "gui/web/pages/embedded_assets.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <iterator>

#include "sim/base/installed.hpp"
#include "sim/base/read_file.hpp"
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

/// By Icon.
constexpr std::string_view kIconNames[] = {
    "back",    "balancer", "check",   "client",  "crash",    "cut",   "down",    "drag",
    "leader",  "loss",     "machine", "member",  "menu",     "minus", "next",    "off",
    "pause",   "play",     "plus",    "process", "registry", "right", "runtime", "search",
    "service", "crown",    "slow",    "store",   "undo",     "cross", "zone",    "clock"};
static_assert(std::size(kIconNames) == static_cast<std::size_t>(Icon::clock) + 1);

/// base.css paints the variable --icon as a mask.
std::string icon_rules() {
  std::string rules;
  for (std::size_t i = 0; i < std::size(kIconNames); ++i) {
    const auto icon = static_cast<Icon>(i);
    rules += fmt::format(
        ".{} {{ --icon: url(\"data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 24 24' stroke='black' "
        "stroke-width='1.8' stroke-linecap='round' stroke-linejoin='round'%3E%3Cpath fill='none' d='{}'/%3E%3Cpath d='{}'/%3E%3C/svg%3E\"); }}\n",
        icon_class(icon), paths_of(icon).outline, paths_of(icon).filled);
  }
  return rules;
}

}  // namespace

std::string icon_class(Icon icon) {
  return fmt::format("icon-{}", kIconNames[static_cast<std::size_t>(icon)]);
}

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
      "@media (forced-colors: active) {{ :root {{ {}--grid: GrayText; --playhead: Highlight; }} }}\n{}{}{}",
      light, dark, kPaintAliases, forced, icon_rules(), base_style(), style);
}

std::string shipped_engine(const LoadedPrograms& programs) {
  // A browser cannot start a program.
  if (!programs.empty()) return {};
  const char* named = std::getenv("NETSPLIT_ENGINE");
  const auto file = named != nullptr ? std::filesystem::path(named)
                                     : installed("share/netsplit/" + std::string(kEngineFile));
  return read_file(file.string()).value_or("");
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

}  // namespace netsplit::gui
