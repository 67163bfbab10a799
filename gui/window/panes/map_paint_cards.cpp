// Draws a map: the shapes of its scene, with the messages and the selection.

#include <utility>

#include "gui/window/panes/map_painter.hpp"
#include "gui/window/panes/shape_painter.hpp"

namespace netsplit::gui {

void MapPainter::draw_cards(const MapGesture& gesture) {
  const double scale = scene_.stage().arrangement.scale;
  const double played =
      std::chrono::duration<double>(scene_.moment().time - kStart) / (scene_.blueprint().end() - kStart);
  ShapePainter shapes(painter_, theme_, {desk_.language(), scale, played});
  const auto draw_messages = [&] {
    painter_.setOpacity(1);
    draw_reasons();
    draw_tokens();
  };
  // Messages go around cards, and over tiles.
  const bool has_tiles = scene_.stage().arrangement.form == scenes::Form::tile;
  bool has_messages = false;
  for (const scenes::Shape& shape : scene_.shapes()) {
    if (!has_tiles && shape.depth >= scenes::Depth::card && !std::exchange(has_messages, true))
      draw_messages();
    const bool is_reason = scene_.cards()->stays_bright(shape) || reasons_.tells_of(shape.node);
    painter_.setOpacity(reasons_.empty() || is_reason ? 1 : kDim);
    shapes.paint(shape);
  }
  if (has_tiles) draw_messages();
  painter_.setOpacity(1);
  painter_.setBrush(Qt::NoBrush);
  const NodeId selected = desk_.selection().node;
  for (const NodeId node : set_union(gesture.chosen, {selected})) {
    if (!scene_.is_drawn(node)) continue;
    const bool is_chosen = contains(gesture.chosen, node);
    painter_.setPen(QPen(theme_.selected(), is_chosen ? 3 : 2, is_chosen ? Qt::DashLine : Qt::SolidLine));
    painter_.drawRoundedRect(scene_.card_box(node).adjusted(-3, -3, 3, 3), 13 * scale, 13 * scale);
  }
  painter_.setPen(QPen(theme_.selected(), 2.5));
  if (scene_.is_drawn(gesture.hovered))
    painter_.drawRoundedRect(scene_.card_box(gesture.hovered), 10 * scale, 10 * scale);
  if (!gesture.chosen.empty() || !gesture.lasso.isEmpty()) return;
  for (const scenes::Shape& shape :
       scene_.cards()->opened(gesture.hovered != kNobody ? gesture.hovered : selected, scene_.moment()))
    shapes.paint(shape);
}

}  // namespace netsplit::gui
