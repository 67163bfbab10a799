// The foot of a map: what its signs mean, and the names of the messages that are under way.

#include <utility>

#include "gui/panes/map_painter.hpp"
#include "gui/panes/shape_painter.hpp"

namespace netsplit::gui {

void MapPainter::draw_legend() {
  const MapLegend& legend = scene_.legend();
  const QRectF all(painter_.viewport());
  painter_.fillRect(QRectF(all.left(), legend.top(), all.width(), all.bottom() + 1 - legend.top()),
                    theme_.colour(Paint::canvas));
  for (const MapLegend::Item& item : legend.items()) {
    const double wide = legend.sign_width();
    draw_sign(item.sign, item.box.topLeft() + QPointF(wide * 0.45, item.box.height() / 2), wide * 0.3);
    const QPointF corner(item.box.left() - 2, item.box.center().y() - 8 * wide / 26);
    painter_.translate(corner);
    for (const scenes::Shape& shape : item.shapes)
      ShapePainter(painter_, theme_, {.scale = wide / 26}).paint(shape);
    painter_.translate(-corner);
    painter_.setPen(theme_.dim_text());
    painter_.setFont(theme_.font(legend.letters()));
    painter_.drawText(item.box.adjusted(wide, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, item.words);
  }
  draw_message_names();
}

void MapPainter::draw_sign(MapSign sign, QPointF at, double size) {
  painter_.setBrush(Qt::NoBrush);
  painter_.setPen(QPen(theme_.text(), 1));
  switch (sign) {
    case MapSign::group:
    case MapSign::flag:
      painter_.setBrush(theme_.view(0));
      painter_.drawPath(node_shape(Theme::shape(0), at, size));
      break;
    case MapSign::failed: draw_failed_ring(at, size * 1.15, size / 4); break;
    case MapSign::crown: draw_crown(at, size, true); break;
    case MapSign::no_group:
    case MapSign::dot:
      painter_.setBrush(theme_.grid());
      painter_.drawEllipse(at, size, size);
      if (sign == MapSign::dot) draw_dot(at, 0.65 * size);
      break;
    case MapSign::connection:
    case MapSign::lost_connection:
      painter_.setPen(sign == MapSign::connection ? QPen(theme_.text(), 2 * scale_)
                                                  : QPen(theme_.bad(), 2 * scale_, Qt::DotLine, Qt::FlatCap));
      painter_.drawLine(at - QPointF(1.2 * size, 0), at + QPointF(1.2 * size, 0));
      break;
    case MapSign::of_scene: break;
    case MapSign::tiles:
      for (const auto& [place, fill] :
           {std::pair{-1, theme_.background()}, {0, theme_.held()}, {1, theme_.bad()}}) {
        painter_.setBrush(fill);
        painter_.drawRect(
            QRectF(at.x() + (place * 0.85 - 0.4) * size, at.y() - size * 0.4, size * 0.8, size * 0.8));
      }
      break;
  }
}

void MapPainter::draw_message_names() {
  const MapLegend& legend = scene_.legend();
  const double wide = legend.sign_width();
  painter_.setFont(theme_.font(legend.letters()));
  for (const MapLegend::Message& message : legend.messages()) {
    painter_.setPen(QPen(theme_.message(message.name), 1.3 * scale_));
    painter_.setBrush(message.name % 2 == 0 ? theme_.message(message.name) : theme_.background());
    const QPointF middle(message.box.left() + wide * 0.45, message.box.center().y());
    painter_.drawPolygon(token_shape(message.name, wide * 0.32).translated(middle));
    painter_.setPen(theme_.dim_text());
    painter_.drawText(message.box.adjusted(wide, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, message.words);
  }
  // In the colour of what can be clicked.
  painter_.setPen(theme_.selected());
  painter_.drawText(legend.more().box, Qt::AlignVCenter | Qt::AlignLeft, legend.more().words);
}

}  // namespace netsplit::gui
