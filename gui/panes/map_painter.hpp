#pragma once
// Draws a map's scene, from the back to the front.

#include <QPainter>
#include <QPainterPath>
#include <QStringList>

#include <utility>
#include <vector>

#include "gui/model/map/node_beliefs.hpp"
#include "gui/model/map/reasons.hpp"
#include "gui/model/recording/placements.hpp"
#include "gui/panes/map_scene.hpp"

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
      reasons_ = Reasons(*scene.recording(), desk.highlighted());
  }

  void draw(const MapGesture& gesture);
  /// What is written at nodes besides their names, by node, once they are drawn.
  const QStringList& badges() const { return badges_; }
  /// Where the tiles of nodes are, once they are drawn.
  const std::vector<std::pair<NodeId, QRectF>>& trays() const { return trays_; }

 private:
  // map_paint_cuts.cpp
  void draw_areas();
  void draw_links();
  void draw_connections();
  void draw_troubled_links();
  void draw_queues();
  void draw_frontier();
  /// Which faults it is of.
  void draw_frontier_names();
  /// A node's, with its crown, its name and its word.
  QRectF room_of(NodeId node) const;
  void draw_closed_ways();
  void draw_closed_way(QPointF from, QPointF to, bool both_ways, double gap);
  void draw_arrow_head(QPointF tip, double degrees, double size);

  // map_paint_nodes.cpp
  void draw_nodes(const MapGesture& gesture);
  void draw_names(const MapGesture& gesture);
  void draw_node(NodeId node, bool is_failed);
  /// Over what was lost on its way past them.
  void draw_crowns();
  /// Around a node that others hold for gone.
  void draw_failed_ring(QPointF at, double radius, double width);
  void draw_condition(const NodeLook& look, QPointF at, double r);
  QPainterPath outline_of(NodeId node) const;
  void draw_parked(const NodeLook& look, QPointF at, double r);
  void draw_crown(QPointF middle, double size, bool filled);
  void draw_name(NodeId node, bool anyway);
  /// Where the flag that tells most about a node has room; empty where it has none.
  QRectF badge_box(NodeId node);
  void draw_badge(const QRectF& box, const QString& text);
  /// No other node and no name of one is there, nor the node itself or its crown, nor words or tiles that
  /// have been drawn.
  bool is_free(const QRectF& box, NodeId own) const;
  void draw_pill(const QRectF& box, const QString& text, const QColor& area);

  /// The part of a node that its bar fills, if the scene has dots.
  void draw_bar_as_dot(NodeId node);
  void draw_dot(QPointF at, double radius);

  // map_paint_cards.cpp
  void draw_cards(const MapGesture& gesture);
  /// The badge of a dot that the user points at or selects, as one line.
  void draw_opened_badge(NodeId node);

  // map_paint_tiles.cpp
  /// A tile for each thing that it holds.
  void draw_placed(std::vector<PlacedItem> items, NodeId node);
  /// At its right or left, where other nodes and the picture's edge leave room; `is_nearest`: and no other
  /// node is as near. Empty where there is none.
  QRectF room_beside(NodeId node, QSizeF size, bool is_nearest) const;
  void draw_tray(const QRectF& tray, NodeId node);

  // map_paint_faults.cpp
  /// Names the faults that act now and have no other sign.
  void draw_hidden_faults();
  void draw_fault_words(QPointF middle, const QStringList& words);

  // map_paint_tokens.cpp
  void draw_dots(const MapGesture& gesture);
  void draw_reasons();
  void draw_tokens();
  /// Without its cabin.
  double lorry_length(std::int64_t bytes) const;
  void draw_lorry(const MapScene::Spot& spot, std::int64_t bytes);

  // map_paint_legend.cpp
  void draw_legend();
  void draw_sign(MapSign sign, QPointF at, double size);
  void draw_message_names();

  QPainter& painter_;
  const MapScene& scene_;
  const Desk& desk_;
  const Theme& theme_;
  double scale_;
  /// By tiles and badges.
  std::vector<QRectF> taken_;
  QStringList badges_;
  std::vector<std::pair<NodeId, QRectF>> trays_;
  /// The reasons of the selection: the rest is dim while there are any.
  Reasons reasons_;
  static constexpr double kDim = 0.25;
};

/// The shape of a message by its name's number, around (0, 0), with its tip to the right. Eight colours by
/// four shapes: 32 names are told apart.
QPolygonF token_shape(std::uint16_t name, double size);
/// 0 circle … 7 cross, as Theme::shape says, around a point.
QPainterPath node_shape(int shape, QPointF middle, double radius);

}  // namespace netsplit::gui
