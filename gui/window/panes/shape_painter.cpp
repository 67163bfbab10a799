#include "gui/window/panes/shape_painter.hpp"

#include <QFontMetricsF>

#include <algorithm>

#include "gui/window/look/icon_painter.hpp"

namespace netsplit::gui {

QRectF in_pixels(const scenes::Box& box, double scale) {
  return {box.x * scale, box.y * scale, box.width * scale, box.height * scale};
}

QPolygonF in_pixels(std::span<const Point> path, double scale) {
  QPolygonF points;
  for (const Point& p : path) points << QPointF(p.x, p.y) * scale;
  return points;
}

void ShapePainter::paint(const scenes::Shape& shape) {
  using Kind = scenes::Shape::Kind;
  const double scale = view_.scale;
  // A scene can have thousands of these.
  if (shape.kind == Kind::box && shape.radius == 0 && shape.ink == Paint::none)
    return painter_.fillRect(in_pixels(shape.box, scale).toRect(), theme_.colour(shape.fill));
  QPen pen(theme_.colour(shape.ink), shape.line_width * scale,
           shape.ink == Paint::none ? Qt::NoPen : Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin);
  if (shape.stroke != scenes::Stroke::solid)
    pen.setDashPattern({shape.stroke == scenes::Stroke::dashed ? 3.5 : 2, 2});
  painter_.setPen(pen);
  painter_.setBrush(shape.fill == Paint::none ? QBrush() : QBrush(theme_.colour(shape.fill)));
  switch (shape.kind) {
    case Kind::box:
      return painter_.drawRoundedRect(in_pixels(shape.box, scale), shape.radius * scale,
                                      shape.radius * scale);
    case Kind::text: return paint_text(shape);
    case Kind::icon: return draw_icon(painter_, shape.icon, in_pixels(shape.box, scale), pen.color());
    case Kind::curve: return paint_curve(shape);
    case Kind::dots:
      for (const QPointF& middle : in_pixels(shape.points, scale))
        painter_.drawEllipse(middle, shape.radius * scale, shape.radius * scale);
      return;
    case Kind::path:
      if (shape.fill == Paint::none) return painter_.drawPolyline(in_pixels(shape.points, scale));
      return painter_.drawPolygon(in_pixels(shape.points, scale));
  }
}

void ShapePainter::paint_text(const scenes::Shape& shape) {
  const scenes::Lettering& lettering = shape.lettering;
  const QString text = QString::fromStdString(shape.text.in(view_.language));
  const QRectF box = in_pixels(shape.box, view_.scale);
  QFont font = theme_.font(std::max(1, qRound(lettering.size * view_.scale)), lettering.is_bold);
  font.setStrikeOut(lettering.is_struck);
  const double natural = QFontMetricsF(font).horizontalAdvance(text),
               width = std::min(natural, box.width() + 2);
  const QPointF start(box.left() + (box.width() - width) * static_cast<int>(lettering.align) / 2,
                      box.center().y() + 0.35 * font.pixelSize());
  painter_.setFont(font);
  const QString red =
      QString::fromStdString(view_.language == Language::spanish ? shape.stressed.es : shape.stressed.en);
  const qsizetype place = red.isEmpty() ? -1 : text.indexOf(red);
  if (width == natural && place < 0) return painter_.drawText(start, text);
  painter_.save();
  painter_.translate(start);
  painter_.scale(width / natural, 1);
  painter_.drawText(QPointF(), place < 0 ? text : text.left(place));
  if (place >= 0) {
    const auto at = [&](qsizetype letters) {
      return QPointF(QFontMetricsF(font).horizontalAdvance(text.left(letters)), 0);
    };
    painter_.drawText(at(place + red.size()), text.mid(place + red.size()));
    painter_.setPen(theme_.colour(Paint::harm));
    painter_.drawText(at(place), red);
  }
  painter_.restore();
}

void ShapePainter::paint_curve(const scenes::Shape& shape) {
  const auto end =
      std::ranges::upper_bound(shape.points, shape.box.x + view_.played * shape.box.width, {}, &Point::x);
  const QPolygonF line = in_pixels({shape.points.begin(), end}, view_.scale);
  if (line.size() < 2) return;
  const double foot = shape.box.bottom() * view_.scale;
  const QPen pen = painter_.pen();
  painter_.setPen(Qt::NoPen);
  painter_.drawPolygon(QPolygonF(line) << QPointF(line.back().x(), foot) << QPointF(line.front().x(), foot));
  painter_.setPen(pen);
  painter_.drawPolyline(line);
}

}  // namespace netsplit::gui
