#pragma once
// Draws a map's scene, from the back to the front.

#include <QPainter>

#include "gui/model/map/reasons.hpp"
#include "gui/window/panes/map_scene.hpp"

namespace netsplit::gui {

/// A gesture of the mouse or the keys that is under way.
struct MapGesture {
  /// Chosen by lasso.
  NodeSet chosen;
  QPolygonF lasso;
  /// A one-way cut that is being drawn from a node.
  NodeId cut_from = kNobody;
  QPointF cut_to;
  NodeId hovered = kNobody;
};

class MapPainter {
 public:
  MapPainter(QPainter& painter, const MapScene& scene, const Desk& desk)
      : painter_(painter), scene_(scene), desk_(desk), theme_(scene.theme()), scale_(theme_.scale()) {
    // An answer is about the open run.
    if (scene.recording() && scene.is_of_open_run())
      reasons_ = desk.answer_step()
                     ? Reasons(*scene.recording(), desk.explanation().steps[*desk.answer_step()])
                     : Reasons(*scene.recording(), desk.highlighted());
  }

  void draw(const MapGesture& gesture);

 private:
  // map_paint_cards.cpp
  void draw_cards(const MapGesture& gesture);

  // map_paint_tokens.cpp
  void draw_arrow(const QPolygonF& route, const QColor& ink, Qt::PenStyle style);
  void draw_reasons();
  void draw_tokens();

  // map_paint_legend.cpp
  void draw_legend();
  void draw_message_names();

  QPainter& painter_;
  const MapScene& scene_;
  const Desk& desk_;
  const Theme& theme_;
  double scale_;
  /// The reasons of the selection: the rest is dim while there are any.
  Reasons reasons_;
  static constexpr double kDim = 0.25;
};

/// The shape of a message by its name's number, around (0, 0), with its tip to the right. Eight colours by
/// four shapes: 32 names are told apart.
QPolygonF token_shape(std::uint16_t name, double size);

}  // namespace netsplit::gui
