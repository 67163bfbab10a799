#include <array>
#include <vector>

#include "gui/window/panes/map_painter.hpp"

namespace netsplit::gui {

QPolygonF token_shape(std::uint16_t name, double size) {
  static const std::array<QPolygonF, 4> shapes = {
      QPolygonF({QPointF(1, 0), QPointF(-0.8, 0.75), QPointF(-0.8, -0.75)}),
      // A dart, a kite and a house.
      QPolygonF({QPointF(1.1, 0), QPointF(-0.9, 0.85), QPointF(-0.25, 0), QPointF(-0.9, -0.85)}),
      QPolygonF({QPointF(1.1, 0), QPointF(0, 0.7), QPointF(-1.1, 0), QPointF(0, -0.7)}),
      QPolygonF(
          {QPointF(1.1, 0), QPointF(0.3, 0.7), QPointF(-0.8, 0.7), QPointF(-0.8, -0.7), QPointF(0.3, -0.7)})};
  QPolygonF shape;
  for (const QPointF& corner : shapes[name / 8U % shapes.size()]) shape << corner * size;
  return shape;
}

void MapPainter::draw(const MapGesture& gesture) {
  painter_.setRenderHint(QPainter::Antialiasing);
  painter_.fillRect(painter_.viewport(), theme_.colour(Paint::canvas));
  if (!scene_.has_moment()) return;
  draw_cards(gesture);
  draw_legend();
  if (!gesture.lasso.isEmpty()) {
    QColor tint = theme_.selected();
    painter_.setPen(QPen(tint, 1.5 * scale_, Qt::DashLine));
    tint.setAlpha(30);
    painter_.setBrush(tint);
    painter_.drawPolygon(gesture.lasso);
  }
  if (gesture.cut_from != kNobody)
    draw_arrow(QPolygonF({scene_.at(gesture.cut_from), gesture.cut_to}), theme_.bad(), Qt::DashLine);
}

void MapPainter::draw_tokens() {
  const auto& recording = scene_.recording();
  if (!recording) return;
  const std::vector<Token>& tokens = scene_.tokens();
  const bool only_dots = tokens.size() > MapScene::kMostTriangles;
  const double size = (scene_.is_for_class() ? 4 : 5.5) * scale_;
  // Crosses of many messages, drawn in one go.
  std::vector<QLineF> crosses;
  for (const Token& token : tokens) {
    const Flight& flight = recording->flights[token.flight];
    if (flight.from == flight.to) continue;
    const MapScene::Spot spot = scene_.spot_of(token, flight);
    painter_.setOpacity(reasons_.empty() || reasons_.has(flight) ? 1 : kDim);
    const bool is_selected =
        scene_.is_of_open_run() && desk_.selection().entry == flight.begin && flight.begin != kNone;
    if (is_selected) {
      painter_.setPen(QPen(theme_.selected(), 2.5 * scale_));
      painter_.setBrush(Qt::NoBrush);
      painter_.drawEllipse(spot.at, size * 1.8, size * 1.8);
    }
    if (token.is_lost) {
      const double d = only_dots ? size * 0.5 : size * 0.8;
      if (only_dots) {
        crosses.emplace_back(spot.at + QPointF(-d, -d), spot.at + QPointF(d, d));
        crosses.emplace_back(spot.at + QPointF(-d, d), spot.at + QPointF(d, -d));
        continue;
      }
      for (const bool under : {true, false}) {
        painter_.setPen(QPen(under ? theme_.background() : theme_.bad(), (under ? 0.77 : 0.4) * size));
        painter_.drawLine(spot.at + QPointF(-d, -d), spot.at + QPointF(d, d));
        painter_.drawLine(spot.at + QPointF(-d, d), spot.at + QPointF(d, -d));
      }
      continue;
    }
    const bool is_large = recording->bytes_of(flight) >= kLargeMessage;
    if (is_large || (scene_.is_dot(flight) && !only_dots)) {
      const double radius = (is_large ? 1.4 : 0.9) * size;
      painter_.setPen(QPen(theme_.colour(Paint::canvas), 1.5));
      painter_.setBrush(theme_.colour(is_large ? Paint::wait_fill : Paint::accent));
      painter_.drawEllipse(spot.at, radius, radius);
      continue;
    }
    const QColor colour = theme_.message(flight.name);
    if (only_dots) {
      painter_.setPen(Qt::NoPen);
      painter_.setBrush(colour);
      painter_.drawEllipse(spot.at, size * 0.35, size * 0.35);
      continue;
    }
    painter_.save();
    painter_.translate(spot.at);
    painter_.rotate(spot.heading);
    painter_.setPen(QPen(colour, 1.5 * scale_));
    // Every other name is hollow: neighbours in the legend differ by more than colour.
    painter_.setBrush(flight.name % 2 == 0 ? colour : theme_.background());
    painter_.drawPolygon(token_shape(flight.name, size));
    painter_.restore();
  }
  painter_.setOpacity(reasons_.empty() ? 1 : kDim);
  painter_.setPen(QPen(theme_.bad(), 0));
  painter_.drawLines(crosses.data(), static_cast<int>(crosses.size()));
  painter_.setOpacity(1);
}

void MapPainter::draw_arrow(const QPolygonF& route, const QColor& ink, Qt::PenStyle style) {
  if (route.size() < 2) return;
  painter_.save();
  painter_.setPen(QPen(ink, theme_.line_width() * 1.6, style));
  painter_.drawPolyline(route);
  painter_.setPen(Qt::NoPen);
  painter_.setBrush(ink);
  painter_.translate(route.back());
  painter_.rotate(-QLineF(route[route.size() - 2], route.back()).angle());
  painter_.drawPolygon(token_shape(0, 7 * scale_).translated(-6 * scale_, 0));
  painter_.restore();
}

void MapPainter::draw_reasons() {
  for (const Reasons::Way& way : reasons_.ways()) {
    const bool came = way.kind == Reasons::Way::Kind::came;
    draw_arrow(scene_.card_route(way.from, way.to), came ? theme_.selected() : theme_.bad(),
               came                                         ? Qt::SolidLine
               : way.kind == Reasons::Way::Kind::never_came ? Qt::DotLine
                                                            : Qt::DashLine);
  }
}

}  // namespace netsplit::gui
