#include "gui/start/sketch_painter.hpp"

#include <QFontMetricsF>
#include <QLineF>
#include <QPolygonF>

#include <algorithm>
#include <cmath>

#include "gui/model/map/layout.hpp"
#include "gui/panes/map_painter.hpp"

namespace netsplit::gui {
namespace {

using Mark = Sketch::Mark;
using Way = Sketch::Way;

/// Nodes beyond the first kind, clients mostly, are so much smaller.
constexpr double kOtherKinds = 0.72;
constexpr int kLeastLetters = 8;
constexpr std::size_t kFewNodes = 3;

class SketchPainter {
 public:
  SketchPainter(QPainter& painter, const QRectF& box, const Sketch& sketch, const Theme& theme)
      : painter_(painter), box_(box), sketch_(sketch), theme_(theme) {
    // As large as the smaller side and the distance of the nodes allow.
    const double least = std::min(box.width(), box.height());
    std::vector<Point> places;
    places.reserve(sketch.nodes.size());
    for (const Sketch::Node& node : sketch.nodes) places.push_back(node.at);
    const double margin = least * 0.17;
    inner_ = box.adjusted(margin, margin, -margin, -margin);
    const double spacing = least_distance(places, inner_.width(), inner_.height());
    radius_ = std::clamp(spacing * 0.33, least * 0.015, least * 0.1);
    thin_ = std::max(1.0, least / 70);
  }

  void draw() {
    draw_sides();
    for (const Way& way : sketch_.ways) draw_way(way);
    for (const Sketch::Node& node : sketch_.nodes) draw_node(node);
  }

 private:
  QPointF at(const Point& p) const {
    return {inner_.x() + p.x * inner_.width(), inner_.y() + p.y * inner_.height()};
  }

  void draw_sides() {
    if (sketch_.sides < 2) return;
    std::vector<Point> places;
    std::vector<std::uint32_t> sides;
    for (const Sketch::Node& node : sketch_.nodes) {
      if (node.side == kNoFrontier) continue;
      const QPointF place = at(node.at) - box_.topLeft();
      places.push_back({place.x(), place.y()});
      sides.push_back(node.side);
    }
    painter_.setPen(QPen(theme_.bad(), 2 * thin_, Qt::DashLine, Qt::FlatCap));
    painter_.setBrush(Qt::NoBrush);
    for (const Outline& line : frontier(places, sides, box_.width(), box_.height())) {
      QPolygonF corners;
      for (const Point& p : line) corners << box_.topLeft() + QPointF(p.x, p.y);
      painter_.drawPolyline(corners);
    }
  }

  void draw_way(const Way& way) {
    const QLineF line(at(way.from), at(way.to));
    const bool is_link = way.kind == Way::Kind::link;
    if (line.length() < 1) return;
    const QColor colour = is_link                           ? theme_.down()
                          : way.kind == Way::Kind::troubled ? theme_.held()
                                                            : theme_.bad();
    const Qt::PenStyle style = is_link                            ? Qt::SolidLine
                               : way.kind == Way::Kind::overheard ? Qt::DotLine
                                                                  : Qt::DashLine;
    painter_.setPen(QPen(colour, is_link ? thin_ : 1.8 * thin_, style, Qt::FlatCap));
    painter_.drawLine(line);
    if (way.kind != Way::Kind::cut) return;
    const QPointF unit = (line.p2() - line.p1()) / line.length(), across(-unit.y(), unit.x());
    const double bar = radius_ * 0.8;
    painter_.setPen(QPen(colour, 2 * thin_));
    if (way.both_ways) {
      draw_cross(line.center(), bar, unit, across);
      return;
    }
    // A bar that stops it, and a head where it was to go.
    painter_.drawLine(line.center() + across * bar, line.center() - across * bar);
    const QPointF tip = line.p2() - unit * (radius_ + 2 * thin_);
    painter_.setBrush(colour);
    painter_.setPen(Qt::NoPen);
    painter_.drawPolygon(QPolygonF(
        {tip, tip - unit * bar * 1.6 + across * bar * 0.8, tip - unit * bar * 1.6 - across * bar * 0.8}));
  }

  void draw_cross(QPointF middle, double reach, QPointF unit, QPointF across) {
    painter_.drawLine(middle + (unit + across) * reach * 0.8, middle - (unit + across) * reach * 0.8);
    painter_.drawLine(middle + (unit - across) * reach * 0.8, middle - (unit - across) * reach * 0.8);
  }

  void draw_node(const Sketch::Node& node) {
    const QPointF middle = at(node.at);
    const double r = radius_ * (node.kind == 0 ? 1 : kOtherKinds);
    const bool is_there = node.mark != Mark::absent && node.mark != Mark::down;
    const QColor own = node.view == kNoFrontier ? theme_.down() : theme_.view(node.view);
    painter_.setPen(QPen(is_there ? theme_.text() : theme_.dim_text(), std::min(thin_, r * 0.4),
                         node.mark == Mark::absent ? Qt::DashLine : Qt::SolidLine));
    painter_.setBrush(is_there ? own : theme_.background());
    painter_.drawPath(node_shape(static_cast<int>(node.kind % 6), middle, r));
    draw_name(node, middle, r, is_there ? own : theme_.background());
    draw_mark(node.mark, middle, r);
  }

  /// In the node if it is a letter, below it if there are few of them.
  void draw_name(const Sketch::Node& node, QPointF middle, double r, const QColor& ground) {
    const QString name = QString::fromStdString(node.name);
    const bool is_inside = name.size() == 1;
    const int height = static_cast<int>(is_inside ? r * 1.5 : radius_ * 1.25);
    if (height < kLeastLetters || (!is_inside && sketch_.nodes.size() > kFewNodes)) return;
    const bool has_room = node.mark != Mark::paused && node.mark != Mark::clock && node.mark != Mark::down;
    if (is_inside && !has_room) return;
    painter_.setFont(theme_.font(height, is_inside));
    painter_.setPen(is_inside ? Theme::ink_on(ground) : theme_.text());
    if (is_inside) {
      painter_.drawText(QRectF(middle - QPointF(r, r), QSizeF(2 * r, 2 * r)), Qt::AlignCenter, name);
      return;
    }
    // Beside the uppermost of three: links go down from there.
    const QFontMetricsF metrics(painter_.font());
    const QSizeF size(metrics.horizontalAdvance(name) + 2, metrics.height());
    const bool is_beside = sketch_.nodes.size() == kFewNodes && node.at.y < 0.1;
    QRectF room(is_beside ? middle + QPointF(radius_ * 1.5, -size.height() / 2)
                          : middle + QPointF(-size.width() / 2, radius_ * 1.3),
                size);
    room.moveLeft(std::clamp(room.left(), box_.left(), std::max(box_.left(), box_.right() - size.width())));
    room.moveTop(std::min(room.top(), box_.bottom() - size.height()));
    painter_.drawText(room, Qt::AlignCenter, name);
  }

  void draw_mark(Mark mark, QPointF middle, double r) {
    painter_.setBrush(Qt::NoBrush);
    switch (mark) {
      case Mark::none:
      case Mark::absent: break;
      case Mark::down:
        painter_.setPen(QPen(theme_.bad(), 2.2 * thin_));
        draw_cross(middle, r * 1.3, {1, 0}, {0, 1});
        break;
      case Mark::paused:
        painter_.setPen(QPen(theme_.text(), 2.4 * thin_, Qt::SolidLine, Qt::FlatCap));
        for (const double x : {-r * 0.35, r * 0.35})
          painter_.drawLine(middle + QPointF(x, -r * 0.6), middle + QPointF(x, r * 0.6));
        break;
      case Mark::slow:
      case Mark::intrudes:
        painter_.setPen(QPen(theme_.bad(), 1.8 * thin_, Qt::DashLine));
        painter_.drawEllipse(middle, r + 3 * thin_, r + 3 * thin_);
        break;
      case Mark::clock:
        painter_.setPen(QPen(theme_.text(), 1.6 * thin_));
        painter_.drawLine(middle, middle - QPointF(0, r * 0.75));
        painter_.drawLine(middle, middle + QPointF(r * 0.55, 0));
        break;
      case Mark::moves: {
        painter_.setPen(QPen(theme_.bad(), 1.8 * thin_));
        const QPointF tip = middle + QPointF(r * 2.6, 0), back(-r * 0.6, r * 0.5);
        painter_.drawLine(middle + QPointF(r * 1.2, 0), tip);
        painter_.drawPolyline(QPolygonF({tip + back, tip, tip + QPointF(back.x(), -back.y())}));
        break;
      }
      case Mark::told:
        painter_.setPen(QPen(theme_.held(), 1.8 * thin_));
        painter_.drawEllipse(middle, r + 3 * thin_, r + 3 * thin_);
        break;
    }
  }

  QPainter& painter_;
  QRectF box_, inner_;
  const Sketch& sketch_;
  const Theme& theme_;
  double radius_ = 0, thin_ = 1;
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
