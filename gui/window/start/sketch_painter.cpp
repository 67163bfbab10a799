#include "gui/window/start/sketch_painter.hpp"

#include <QPainterPath>

#include <algorithm>
#include <map>

#include "gui/model/map/layout.hpp"
#include "gui/window/look/icon_painter.hpp"

namespace netsplit::gui {
namespace {

/// A smaller tile has no icon. Unit: pixels.
constexpr double kSketchLeastIcon = 13;

class SketchPainter {
 public:
  SketchPainter(QPainter& painter, const QRectF& box, const Sketch& sketch, const Theme& theme)
      : painter_(painter), sketch_(sketch), theme_(theme) {
    const double high = box.height() * 0.6, wide = std::min(box.width() * 0.74, high * 3);
    inner_ = QRectF(box.center() - QPointF(wide, high) / 2, QSizeF(wide, high));
    std::vector<Point> places;
    places.reserve(sketch.nodes.size());
    for (const Sketch::Node& node : sketch.nodes) places.push_back(node.at);
    tile_ = std::max(3.0, std::min(least_distance(places, wide, high) * 0.84, high * 0.38));
  }

  void draw() {
    if (!sketch_.walls.empty()) draw_sides();
    for (const Sketch::Way& way : sketch_.ways) draw_way(way);
    for (const Sketch::Node& node : sketch_.nodes) draw_tile(sketch_tile(node), square(at(node.at), tile_));
  }

 private:
  QPointF at(const Point& p) const {
    return {inner_.x() + p.x * inner_.width(), inner_.y() + p.y * inner_.height()};
  }
  static QRectF square(QPointF middle, double side) {
    return {middle - QPointF(side, side) / 2, QSizeF(side, side)};
  }

  void draw_sides() {
    constexpr Paint kGrounds[] = {Paint::side1_soft, Paint::side2_soft, Paint::side3_soft};
    std::map<std::uint32_t, QRectF> frames;
    for (const Sketch::Node& node : sketch_.nodes)
      if (node.side != kOnNoSide && node.role != NodeRole::client)
        frames[node.side] |= square(at(node.at), tile_ * 1.4);
    painter_.setPen(Qt::NoPen);
    for (const auto& [side, frame] : frames) {
      painter_.setBrush(theme_.colour(kGrounds[side % std::size(kGrounds)]));
      painter_.drawRoundedRect(frame, 8, 8);
    }
    painter_.setPen(QPen(theme_.bad(), 2, Qt::DotLine));
    for (const double x : sketch_.walls) painter_.drawLine(at({x, -0.18}), at({x, 1.18}));
  }

  void draw_way(const Sketch::Way& way) {
    using Kind = Sketch::Way::Kind;
    const QPointF from = at(way.from), to = at(way.to), middle = (from + to) / 2;
    QPainterPath path(from);
    if (way.kind == Kind::call) path.cubicTo({middle.x(), from.y()}, {middle.x(), to.y()}, to);
    else path.lineTo(to);
    if (way.kind == Kind::call || way.kind == Kind::link)
      return painter_.strokePath(path, QPen(theme_.line(), 1.3));
    painter_.strokePath(path, QPen(theme_.colour(Paint::canvas), 3));
    painter_.strokePath(path, QPen(theme_.bad(), 1.8, Qt::DotLine));
    if (way.kind == Kind::cut) draw_tile({Icon::cross, Paint::harm}, square(middle, kSketchLeastIcon + 1));
  }

  void draw_tile(const SketchTile& tile, const QRectF& box) {
    const bool is_outlined = tile.paint == Paint::surface;
    const double radius = box.width() * (is_outlined ? 0.5 : 0.27);
    painter_.setPen(is_outlined ? QPen(theme_.line(), 1) : QPen(Qt::NoPen));
    painter_.setBrush(theme_.colour(tile.paint));
    painter_.drawRoundedRect(box, radius, radius);
    if (box.width() >= kSketchLeastIcon)
      draw_icon(painter_, tile.icon, square(box.center(), qRound(box.width() * 0.68)),
                is_outlined ? theme_.dim_text() : theme_.background());
  }

  QPainter& painter_;
  const Sketch& sketch_;
  const Theme& theme_;
  QRectF inner_;
  double tile_ = 0;
};

}  // namespace

void paint_sketch(QPainter& painter, const QRectF& box, const Sketch& sketch, const Theme& theme) {
  if (sketch.nodes.empty()) return;
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  SketchPainter(painter, box, sketch, theme).draw();
  painter.restore();
}

}  // namespace netsplit::gui
