// The foot of a map: what its signs mean, and the names of the messages that are under way.

#include "gui/window/panes/map_painter.hpp"
#include "gui/window/panes/shape_painter.hpp"

namespace netsplit::gui {

void MapPainter::draw_legend() {
  const MapLegend& legend = scene_.legend();
  const QRectF all(painter_.viewport());
  painter_.fillRect(QRectF(all.left(), legend.top(), all.width(), all.bottom() + 1 - legend.top()),
                    theme_.colour(Paint::canvas));
  for (const MapLegend::Item& item : legend.items()) {
    const double wide = legend.sign_width();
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
