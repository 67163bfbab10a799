#pragma once
// The shapes that a scene consists of. The window and the pages only paint them. Pages use the numeric values
// of the enumerations (gui/web/assets/run/scene.js).

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/text.hpp"
#include "sim/pictures/colours.hpp"
#include "sim/pictures/geometry.hpp"
#include "sim/pictures/icons.hpp"

namespace netsplit::pictures {

/// The order of painting. Messages travel between `line` and `card`.
enum class Depth : std::uint8_t { frame, line, card, fill, mark, ink };
enum class Stroke : std::uint8_t { solid, dashed, dotted };
enum class Align : std::uint8_t { left, centre, right };

struct Lettering {
  double size = 14;
  Paint ink = Paint::text;
  bool is_bold = false;
  Align align = Align::left;
  bool is_struck = false;
};

struct Shape {
  /// A text is narrowed to fit its box. The box of a curve stands for the whole run, and the points after the
  /// playhead are not painted. `dots` has a circle of `radius` around each of its points.
  enum class Kind : std::uint8_t { box, text, icon, path, curve, dots };
  Kind kind = Kind::box;
  Depth depth = Depth::ink;
  Box box{};
  Paint fill = Paint::none, ink = Paint::none;
  double line_width = 1, radius = 0;
  Stroke stroke = Stroke::solid;
  Lettering lettering{};
  UserText text{};
  Icon icon{};
  Path points{};
  /// The node whose card it belongs to, or kNobody.
  NodeId node = kNobody;
  /// A part of `text` that has the colour of harm.
  UserText stressed{};
};
using Shapes = std::vector<Shape>;

struct Edge {
  Paint ink = Paint::none;
  double width = 1;
  Stroke stroke = Stroke::solid;
};

Shape box_shape(Depth depth, const Box& box, double radius, Paint fill, Edge edge = {});
Shape icon_shape(Icon icon, const Box& box, Paint ink);
Shape path_shape(Path path, Edge edge);
/// Without points.
Shape dots_shape(double radius, Paint fill, Edge edge);
/// An arrowhead at the end of a path.
Shape arrow_shape(const Path& path, Paint ink);
/// Shortens a text that narrowing would make unreadable. The text is centred vertically in `room`.
Shape text_shape(UserText text, const Box& room, Lettering lettering);

/// Estimates the width in the longer language, so that a layout depends on neither font nor language.
double text_width(const UserText& text, const Lettering& lettering);

/// A rounded label.
struct Pill {
  UserText text;
  Paint ink = Paint::dim, fill = Paint::surface, edge = Paint::none;
  std::optional<Icon> icon{};

  Point size() const;
  void draw(const Box& box, Shapes& shapes) const;
};

}  // namespace netsplit::pictures
