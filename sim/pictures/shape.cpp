#include "sim/pictures/shape.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

namespace netsplit::pictures {
namespace {

constexpr double kNarrowestText = 0.62;
constexpr Lettering kPillLetters{.size = 14, .is_bold = true, .align = Align::centre};

/// The usual advance of a sans-serif font, in em. A character of several bytes counts at its first byte.
double advance_of(char letter) {
  const auto byte = static_cast<unsigned char>(letter);
  if (byte >= 0x80) return byte >= 0xe0 ? 0.95 : byte >= 0xc0 ? 0.58 : 0;
  if (std::string_view(" .,:;'!|ijlI").contains(letter)) return 0.28;
  if (std::string_view("frt()/-").contains(letter)) return 0.39;
  if (std::string_view("mwMW%").contains(letter)) return 0.89;
  return letter >= 'a' ? 0.59 : letter >= 'A' ? 0.7 : 0.63;
}

double em_of(const Lettering& lettering) { return lettering.size * (lettering.is_bold ? 1.06 : 1); }

double ems_of(std::string_view text) {
  double ems = 0;
  for (const char letter : text) ems += advance_of(letter);
  return ems;
}

void shorten(std::string& text, double most_ems) {
  if (ems_of(text) <= most_ems) return;
  std::size_t end = 0;
  for (double ems = 1; end < text.size(); ++end) {
    ems += advance_of(text[end]);
    if (ems > most_ems) break;
  }
  text = text.substr(0, end) + "…";
}

}  // namespace

Shape box_shape(Depth depth, const Box& box, double radius, Paint fill, Edge edge) {
  return {Shape::Kind::box,
          depth,
          box,
          fill,
          edge.ink,
          edge.width,
          std::min({radius, box.width / 2, box.height / 2}),
          edge.stroke};
}

Shape icon_shape(Icon icon, const Box& box, Paint ink) {
  return {.kind = Shape::Kind::icon, .box = box, .ink = ink, .icon = icon};
}

Shape path_shape(Path path, Edge edge) {
  return {.kind = Shape::Kind::path,
          .depth = Depth::line,
          .ink = edge.ink,
          .line_width = edge.width,
          .stroke = edge.stroke,
          .points = std::move(path)};
}

Shape dots_shape(double radius, Paint fill, Edge edge) {
  return {Shape::Kind::dots, Depth::mark, {}, fill, edge.ink, edge.width, radius, edge.stroke};
}

Shape arrow_shape(const Path& path, Paint ink) {
  const Point tip = path.back(),
              base = start_of(reversed(path), std::min(1.0, 9 / std::max(1.0, length_of(path)))).back();
  const Point half{(tip.y - base.y) / 2, (base.x - tip.x) / 2};
  Shape arrow =
      path_shape({tip, {base.x + half.x, base.y + half.y}, {base.x - half.x, base.y - half.y}, tip}, {ink});
  arrow.fill = ink;
  return arrow;
}

Shape text_shape(UserText text, const Box& room, Lettering lettering) {
  lettering.size = std::min(lettering.size, std::floor(room.height));
  for (std::string* const words : {&text.en, &text.es})
    shorten(*words, room.width / em_of(lettering) / kNarrowestText);
  return {.kind = Shape::Kind::text,
          .box = Box::around(room.middle(), {room.width, lettering.size}),
          .ink = lettering.ink,
          .lettering = lettering,
          .text = std::move(text)};
}

double text_width(const UserText& text, const Lettering& lettering) {
  return std::ceil(std::max(ems_of(text.en), ems_of(text.es)) * em_of(lettering));
}

Point Pill::size() const {
  return {text.empty() ? 22 : text_width(text, kPillLetters) + (icon ? 32 : 16), 22};
}

void Pill::draw(const Box& box, Shapes& shapes) const {
  shapes.push_back(box_shape(Depth::fill, box, box.height / 2, fill, {edge}));
  Box room = text.empty() ? box : Box{box.x + 6, box.y, box.width - 12, box.height};
  if (icon)
    shapes.push_back(icon_shape(
        *icon, Box::around(room.take_left(text.empty() ? box.width : 16).middle(), {15, 15}), ink));
  Lettering lettering = kPillLetters;
  lettering.ink = ink;
  if (!text.empty()) shapes.push_back(text_shape(text, room, lettering));
}

}  // namespace netsplit::pictures
