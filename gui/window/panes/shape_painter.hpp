#pragma once
// Paints the shapes of a scene with Qt.

#include <QPainter>

#include <span>

#include "gui/model/scene/shape.hpp"
#include "gui/window/look/theme.hpp"

namespace netsplit::gui {

class ShapePainter {
 public:
  struct View {
    Language language = Language::english;
    /// Pixels for one unit.
    double scale = 1;
    /// The share of the run that lies before the playhead.
    double played = 1;
  };
  ShapePainter(QPainter& painter, const Theme& theme, View view)
      : painter_(painter), theme_(theme), view_(view) {}

  void paint(const scenes::Shape& shape);

 private:
  void paint_text(const scenes::Shape& shape);
  void paint_curve(const scenes::Shape& shape);

  QPainter& painter_;
  const Theme& theme_;
  View view_;
};

QRectF in_pixels(const scenes::Box& box, double scale);
QPolygonF in_pixels(std::span<const Point> path, double scale);

}  // namespace netsplit::gui
