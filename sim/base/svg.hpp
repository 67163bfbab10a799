#pragma once
// Writes the elements of SVG pictures. Coordinates are pixels from the top left. Every text is escaped.
//
// Styles are attributes, because Qt and other small readers ignore parts of a style sheet.

#include <string>
#include <string_view>

namespace netsplit::svg {

struct Point {
  double x = 0, y = 0;
};
struct Size {
  double width = 0, height = 0;
};

struct Style {
  std::string_view fill = "none", stroke{};
  double stroke_width = 1;
  /// The lengths of dashes and gaps: "4 4".
  std::string_view dashes{};
  double opacity = 1;
  /// A viewer shows it under the pointer.
  std::string title{};
};

struct Font {
  double size = 13;
  std::string_view colour = "#1f2328";
  bool is_bold = false;
  /// "start", "middle" or "end".
  std::string_view anchor = "start";
  /// A white outline keeps the text readable above lines.
  bool has_halo = false;

  Font at(std::string_view where) const { return {size, colour, is_bold, where, has_halo}; }
};

std::string text(Point at, std::string_view words, const Font& font);
std::string line(Point from, Point to, const Style& style);
/// `steps` are path data, relative to `origin`.
std::string path(std::string_view steps, const Style& style, Point origin = {});
std::string circle(Point centre, double radius, const Style& style);
std::string rectangle(Point corner, Size size, const Style& style, double rounding = 0);

/// Gives several elements one title.
std::string group(std::string_view elements, std::string_view title);
/// Hides what lies outside a rectangle. A picture can have one such part.
std::string clipped(std::string_view elements, Point corner, Size size);

struct Sheet {
  Size size;
  std::string_view background = "#fff", fonts = "sans-serif";
  /// For screen readers. May be empty.
  std::string title{};
};
std::string picture(const Sheet& sheet, std::string_view elements);

}  // namespace netsplit::svg
