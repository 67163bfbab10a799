#pragma once
// Pictures of 16 by 9, and their form as SVG.

#include <string>
#include <vector>

#include "sim/pictures/shape.hpp"

namespace netsplit::pictures {

inline constexpr Box kSlide{0, 0, 1600, 900};
inline constexpr double kSlideMargin = 44;

struct Slides {
  UserText title;
  /// The shapes of each are in the order of painting.
  std::vector<Shapes> pages{};
};

/// The title, and a remark at its right.
Shapes slide_head(const UserText& title, const UserText& remark);

/// In the light colours.
std::string svg_element(const Shape& shape, Language language);
std::string svg_document(const std::string& title, const std::string& elements, std::size_t pages = 1);
/// The pages stand below each other.
std::string to_svg(const Slides& slides, Language language);

}  // namespace netsplit::pictures
