#include "sim/pictures/slide.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/escape.hpp"
#include "sim/base/svg.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::pictures {
namespace {

std::string svg_colour(Paint paint) {
  return paint == Paint::none ? "none"
                              : fmt::format("#{:06x}", kPaints[static_cast<std::size_t>(paint)].light);
}

std::string transformed(Point origin, Point scale, const std::string& elements) {
  return fmt::format("<g transform=\"translate({:.1f} {:.1f}) scale({:.3f} {:.3f})\">{}</g>\n", origin.x,
                     origin.y, scale.x, scale.y, elements);
}

std::string svg_steps(const Path& path) {
  std::string steps;
  for (const Point& p : path) steps += fmt::format("{}{:.1f} {:.1f}", steps.empty() ? 'M' : 'L', p.x, p.y);
  return steps;
}

std::string svg_text(const Shape& shape, Language language) {
  constexpr std::string_view kAnchors[] = {"start", "middle", "end"};
  const Lettering& letters = shape.lettering;
  const std::string words = printable(shape.text.in(language)), ink = svg_colour(shape.ink);
  if (words.empty()) return "";
  const auto align = static_cast<int>(letters.align);
  const Point at{shape.box.x + shape.box.width * align / 2, shape.box.middle().y + 0.35 * letters.size};
  const svg::Font font{letters.size, ink, letters.is_bold, kAnchors[align]};
  const double share = shape.box.width / text_width({words, words}, letters);
  std::string text = share >= 1 ? svg::text({at.x, at.y}, words, font)
                                : transformed(at, {share, 1}, svg::text({}, words, font));
  if (const std::string red =
          xml_escaped(printable(language == Language::spanish ? shape.stressed.es : shape.stressed.en));
      !red.empty())
    if (const std::size_t place = text.rfind(red, text.rfind("</text>") - red.size());
        place != std::string::npos)
      text.replace(place, red.size(),
                   fmt::format("<tspan fill=\"{}\">{}</tspan>", svg_colour(Paint::harm), red));
  return letters.is_struck ? "<g text-decoration=\"line-through\">" + text + "</g>" : text;
}

}  // namespace

Shapes slide_head(const UserText& title, const UserText& remark) {
  constexpr Lettering kRemark{18, Paint::dim, false, Align::right};
  Box row{kSlideMargin, 26, kSlide.width - 2 * kSlideMargin, 52};
  const Box right = row.take_right(std::min(400.0, text_width(remark, kRemark)));
  row.take_right(20);
  const bool is_long = text_width(title, {36, Paint::text, true}) > row.width;
  return {text_shape(title, row, {is_long ? 27.0 : 36.0, Paint::text, true}),
          text_shape(remark, right, kRemark)};
}

std::string svg_element(const Shape& shape, Language language) {
  const std::string fill = svg_colour(shape.fill),
                    ink = shape.ink == Paint::none ? "" : svg_colour(shape.ink);
  const svg::Style style{fill, ink, shape.line_width,
                         shape.stroke == Stroke::dashed   ? "7 4"
                         : shape.stroke == Stroke::dotted ? "3 3"
                                                          : ""};
  const Box& box = shape.box;
  switch (shape.kind) {
    case Shape::Kind::box:
      return svg::rectangle({box.x, box.y}, {box.width, box.height}, style, shape.radius);
    case Shape::Kind::text: return svg_text(shape, language);
    case Shape::Kind::path: return svg::path(svg_steps(shape.points), style);
    case Shape::Kind::icon: {
      const IconPaths paths = paths_of(shape.icon);
      return transformed({box.x, box.y}, {box.width / 24, box.width / 24},
                         svg::path(paths.outline, {"none", ink, 1.8}) +
                             (paths.filled.empty() ? "" : svg::path(paths.filled, {ink, ink, 1.8})));
    }
    case Shape::Kind::dots: {
      std::string circles;
      for (const Point& p : shape.points)
        circles += fmt::format("M{0:.1f} {1:.1f}a{2:.1f} {2:.1f} 0 1 0 .01 0z", p.x, p.y - shape.radius,
                               shape.radius);
      return svg::path(circles, style);
    }
    case Shape::Kind::curve: break;
  }
  if (shape.points.size() < 2) return "";
  const std::string line = svg_steps(shape.points);
  return svg::path(fmt::format("{}V{:.1f}H{:.1f}", line, box.bottom(), shape.points.front().x), {fill}) +
         svg::path(line, {"none", ink, shape.line_width});
}

std::string svg_document(const std::string& title, const std::string& elements, std::size_t pages) {
  return svg::picture({{kSlide.width, kSlide.height * static_cast<double>(pages)},
                       "#ffffff",
                       "Inter, Arial, sans-serif",
                       printable(title)},
                      elements);
}

std::string to_svg(const Slides& slides, Language language) {
  std::string all;
  for (std::size_t page = 0; page < slides.pages.size(); ++page) {
    std::string elements;
    for (const Shape& shape : slides.pages[page]) elements += svg_element(shape, language);
    all += transformed({0, kSlide.height * static_cast<double>(page)}, {1, 1}, elements);
  }
  return svg_document(slides.title.in(language), all, slides.pages.size());
}

}  // namespace netsplit::pictures
