#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <vector>

#include "gui/window/panes/map_painter.hpp"
#include "sim/base/display.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

/// "40 MB"
QString size_words(std::int64_t bytes, Language language) {
  const auto size = static_cast<double>(bytes);
  const auto [unit, name] = size >= 1e9   ? std::pair(1e9, " GB")
                            : size >= 1e6 ? std::pair(1e6, " MB")
                                          : std::pair(1e3, " kB");
  return QString::fromStdString(number_text(size / unit, 2, language) + name);
}

}  // namespace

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
  // Few and large, over the many and small.
  std::vector<std::pair<MapScene::Spot, std::int64_t>> lorries;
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
    const std::int64_t bytes = recording->bytes_of(flight);
    if (bytes >= kLargeMessage) {
      lorries.emplace_back(scene_.spot_of(token, flight, lorry_length(bytes)), bytes);
      continue;
    }
    if (scene_.is_dot(flight) && !only_dots) {
      painter_.setPen(QPen(theme_.colour(Paint::canvas), 1.5));
      painter_.setBrush(theme_.colour(Paint::accent));
      painter_.drawEllipse(spot.at, 0.9 * size, 0.9 * size);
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
  for (const auto& [spot, bytes] : lorries) draw_lorry(spot, bytes);
}

double MapPainter::lorry_length(std::int64_t bytes) const {
  // Ten times as many bytes are half as long again.
  return (44 + 16 * std::log10(static_cast<double>(bytes) / kLargeMessage)) * scale_;
}

void MapPainter::draw_lorry(const MapScene::Spot& spot, std::int64_t bytes) {
  const double length = lorry_length(bytes), high = 20 * scale_;
  const bool goes_left = std::cos(spot.heading * std::numbers::pi / 180) < 0;
  painter_.save();
  painter_.translate(spot.at);
  painter_.rotate(goes_left ? spot.heading + 180 : spot.heading);
  const double front = goes_left ? -1 : 1, cabin = 10 * scale_;
  painter_.setPen(QPen(theme_.text(), 1.4 * scale_));
  painter_.setBrush(theme_.held());
  painter_.drawRect(QRectF(front > 0 ? length / 2 : -length / 2 - cabin, -high * 0.25, cabin, high * 0.75));
  painter_.drawRect(QRectF(-length / 2, -high / 2, length, high));
  painter_.setBrush(theme_.text());
  for (const double wheel : {-0.32, 0.32})
    painter_.drawEllipse(QPointF(wheel * length, high / 2), 3.2 * scale_, 3.2 * scale_);
  painter_.drawEllipse(QPointF(front * (length + cabin) / 2, high / 2), 3.2 * scale_, 3.2 * scale_);
  painter_.setPen(Theme::ink_on(theme_.held()));
  painter_.setFont(theme_.font(theme_.small_text_size(), true));
  painter_.drawText(QRectF(-length / 2, -high / 2, length, high), Qt::AlignCenter,
                    size_words(bytes, desk_.language()));
  painter_.restore();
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
