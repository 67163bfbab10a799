#include "gui/window/start/way_pictures.hpp"

#include <algorithm>
#include <string_view>

#include "gui/window/look/elided.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "gui/window/start/sketch_painter.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kWayCut{"cut for 60 s", "corte de 60 s"};
constexpr Text kWayStrategy{"strategy {}", "estrategia {}"};

struct WayOutcome {
  Text words;
  /// x: a node that runs. o: a node that has stopped.
  std::string_view nodes;
  Paint ground, ink;
};
constexpr WayOutcome kWayOutcomes[] = {
    {{"4 left", "quedan 4"}, "ooxxxx", Paint::accent_soft, Paint::accent},
    {{"2 left", "quedan 2"}, "xxoooo", Paint::wait_soft, Paint::wait},
    {{"all stop", "paran todos"}, "oooooo", Paint::text, Paint::surface},
    {{"split brain", "dos clústeres"}, "xxxxxx", Paint::harm, Paint::surface}};

void fill_way_box(QPainter& painter, const QRectF& box, const QColor& ground) {
  painter.setPen(Qt::NoPen);
  painter.setBrush(ground);
  painter.drawRoundedRect(box, 7, 7);
}

}  // namespace

void paint_course_way(QPainter& painter, const QRectF& box, const Desk& desk,
                      const WaysIn::CourseCard& card) {
  const Theme& theme = desk.theme();
  fill_way_box(painter, box, theme.selected());
  const QRectF inner = box.adjusted(17, 16, -17, -16);
  const auto write = [&](const UserText& words, const QFont& font, double down) {
    painter.setFont(font);
    painter.drawText(inner.translated(0, down), Qt::AlignTop,
                     elided(desk.text(words), QFontMetricsF(font), inner.width()));
  };
  painter.setPen(theme.background());
  write(card.place, theme.font(14), 0);
  write(card.title, theme.font(21, true), 23);
  const auto count = static_cast<double>(std::max<std::size_t>(card.chapters, 2));
  const double side = std::min(36.0, 0.8 * inner.width() / count),
               step = (inner.width() - side) / (count - 1);
  painter.setFont(theme.font(std::max(1, qRound(side * 0.42)), true));
  for (std::size_t i = 0; i < card.chapters; ++i) {
    const QRectF circle(inner.left() + step * static_cast<double>(i), inner.bottom() - side, side, side);
    painter.setPen(QPen(theme.pale(theme.selected()), 1.4));
    if (i > 0) painter.drawLine(circle.center() - QPointF(step - side / 2, 0), circle.center());
    painter.setBrush(i <= card.chapter ? theme.background() : theme.selected());
    painter.drawEllipse(circle);
    painter.setPen(i <= card.chapter ? theme.selected() : theme.background());
    painter.drawText(circle, Qt::AlignCenter,
                     i < card.chapter ? QStringLiteral("✓") : QString::number(i + 1));
  }
}

void paint_builder_way(QPainter& painter, const QRectF& box, const Desk& desk) {
  const Theme& theme = desk.theme();
  fill_way_box(painter, box, theme.colour(Paint::canvas));
  Sketch split;
  split.walls = {0.38};
  for (const double x : {0.12, 0.64, 0.86})
    for (const double y : {0.25, 0.75})
      split.nodes.push_back({{}, {x, y}, x < split.walls.front() ? 0U : 1U});
  paint_sketch(painter, box.adjusted(0, -4, 0, -30), split, theme);
  const QRectF bar(box.center().x() - 90, box.bottom() - 34, 160, 24);
  painter.setPen(QPen(theme.grid(), 2));
  painter.drawLine(QPointF(box.left() + 24, bar.center().y()), QPointF(box.right() - 24, bar.center().y()));
  fill_way_box(painter, bar, theme.bad());
  painter.setFont(theme.font(13, true));
  painter.setPen(theme.background());
  painter.drawText(bar, Qt::AlignCenter, desk.text(kWayCut));
  const QRectF handle(bar.right() - 13, bar.top() - 1, 26, 26);
  painter.setPen(QPen(theme.bad(), 1.4));
  painter.setBrush(theme.background());
  painter.drawEllipse(handle);
  draw_icon(painter, Icon::drag, handle.adjusted(5, 5, -5, -5), theme.bad());
}

void paint_cluster_way(QPainter& painter, const QRectF& box, const Desk& desk) {
  constexpr double kPill = 104, kDot = 14, kLeastForNames = 290;
  const Theme& theme = desk.theme();
  fill_way_box(painter, box, theme.colour(Paint::canvas));
  QRectF row(box.left() + 17, box.top() + 11, box.width() - 34, 24);
  int number = 0;
  for (const WayOutcome& outcome : kWayOutcomes) {
    painter.setFont(theme.font(14));
    painter.setPen(theme.text());
    if (row.width() >= kLeastForNames)
      painter.drawText(row, Qt::AlignVCenter, desk.text(kWayStrategy, ++number));
    const QRectF pill(row.right() - kPill, row.top(), kPill, row.height());
    QPointF dot(pill.left() - 7 * kDot, row.center().y());
    painter.setPen(theme.dim_text());
    for (const char node : outcome.nodes) {
      painter.setBrush(node == 'x' ? theme.dim_text() : theme.background());
      painter.drawEllipse(dot, 4.5, 4.5);
      dot.rx() += kDot;
    }
    fill_way_box(painter, pill, theme.colour(outcome.ground));
    painter.setFont(theme.font(13, true));
    painter.setPen(theme.colour(outcome.ink));
    painter.drawText(pill, Qt::AlignCenter, desk.text(outcome.words));
    row.translate(0, 30);
  }
}

}  // namespace netsplit::gui
