#include "sim/base/svg.hpp"

#include <fmt/format.h>

#include "sim/base/escape.hpp"

namespace netsplit::svg {
namespace {

std::string title_element(std::string_view title) {
  return title.empty() ? "" : fmt::format("<title>{}</title>", xml_escaped(title));
}

std::string shape(std::string_view name, std::string_view geometry, const Style& style) {
  std::string tag = fmt::format(R"(<{} {} fill="{}")", name, geometry, style.fill);
  if (!style.stroke.empty())
    tag += fmt::format(R"( stroke="{}" stroke-width="{}")", style.stroke, style.stroke_width);
  if (!style.dashes.empty()) tag += fmt::format(R"( stroke-dasharray="{}")", style.dashes);
  if (style.opacity < 1)
    tag += fmt::format(R"( {}-opacity="{}")", style.stroke.empty() ? "fill" : "stroke", style.opacity);
  return style.title.empty() ? tag + "/>\n"
                             : fmt::format("{}>{}</{}>\n", tag, title_element(style.title), name);
}

}  // namespace

std::string text(Point at, std::string_view words, const Font& font) {
  return fmt::format(R"(<text x="{:.1f}" y="{:.1f}" font-size="{}" fill="{}" text-anchor="{}"{}{}>{}</text>)",
                     at.x, at.y, font.size, font.colour, font.anchor,
                     font.is_bold ? R"( font-weight="bold")" : "",
                     font.has_halo ? R"( stroke="#fff" stroke-width="3" paint-order="stroke")" : "",
                     xml_escaped(words)) +
         "\n";
}

std::string line(Point from, Point to, const Style& style) {
  return path(fmt::format("M{:.1f} {:.1f}L{:.1f} {:.1f}", from.x, from.y, to.x, to.y), style);
}

std::string path(std::string_view steps, const Style& style, Point origin) {
  std::string geometry = fmt::format(R"(d="{}")", steps);
  if (origin.x != 0 || origin.y != 0)
    geometry += fmt::format(" transform=\"translate({:.1f} {:.1f})\"", origin.x, origin.y);
  return shape("path", geometry, style);
}

std::string circle(Point centre, double radius, const Style& style) {
  return shape("circle", fmt::format(R"(cx="{:.1f}" cy="{:.1f}" r="{}")", centre.x, centre.y, radius), style);
}

std::string rectangle(Point corner, Size size, const Style& style, double rounding) {
  return shape("rect",
               fmt::format(R"(x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" rx="{}")", corner.x,
                           corner.y, size.width, size.height, rounding),
               style);
}

std::string group(std::string_view elements, std::string_view title) {
  return fmt::format("<g>{}{}</g>\n", title_element(title), elements);
}

std::string clipped(std::string_view elements, Point corner, Size size) {
  return fmt::format("<clipPath id=\"window\">{}</clipPath>\n<g clip-path=\"url(#window)\">\n{}</g>\n",
                     rectangle(corner, size, {}), elements);
}

std::string picture(const Sheet& sheet, std::string_view elements) {
  return fmt::format(
      R"(<svg xmlns="http://www.w3.org/2000/svg" width="{0:.0f}" height="{1:.0f}" viewBox="0 0 {0:.0f} {1:.0f}")"
      " font-family=\"{2}\" stroke-linejoin=\"round\"{3}>\n{4}{5}{6}</svg>\n",
      sheet.size.width, sheet.size.height, sheet.fonts, sheet.title.empty() ? "" : R"( role="img")",
      title_element(sheet.title), rectangle({}, sheet.size, {.fill = sheet.background}), elements);
}

}  // namespace netsplit::svg
