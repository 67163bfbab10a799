#pragma once
// Draws the numbers of a run over time, for `run --plot`, the window and pages.

#include <string>
#include <string_view>

#include "sim/report/numbers/numbers.hpp"

namespace netsplit::numbers {

inline constexpr Text kNothingToChart{
    "This run has nothing to chart: it recorded no requests, and no use of workers, processors or links with a bandwidth.",
    "No hay nada que representar: la ejecución no registró peticiones, ni uso de trabajadores, procesadores o enlaces con ancho de banda limitado."};

struct ChartColour {
  std::string_view light, dark;
};
/// All colours of a chart. The light ones differ, so a page can replace each one with its dark one.
inline constexpr ChartColour kChartColours[] = {
    {"#ffffff", "#1a2130"}, {"#20242b", "#edf1f8"}, {"#566176", "#a5b1c6"}, {"#d9dce1", "#3c4860"},
    {"#f3ead9", "#35312a"}, {"#6b4e16", "#f4cd70"}, {"#858c98", "#8d99ae"}, {"#0b5fa5", "#86b8ff"},
    {"#bf2438", "#ff9289"}, {"#bd6200", "#ffb870"}, {"#087f68", "#68d6cb"}, {"#7040be", "#c5a8fa"},
    {"#5d6b00", "#cbe37a"}};

struct ChartOptions {
  /// The smallest size in which a chart is legible. Unit: pixels.
  static constexpr int kLeastWidth = 680, kLeastHeight = 540;

  Language language = Language::english;
  bool is_dark = false;
  /// A height of 0 depends on the number of panels.
  int width = 1100, height = 0;
};

/// An SVG document without styles or scripts.
std::string chart_svg(const Numbers& numbers, const ChartOptions& options = {});

}  // namespace netsplit::numbers
