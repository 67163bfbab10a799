#pragma once
// The builder's scene, on which the user draws faults with the mouse or the keys.

#include <optional>
#include <string>
#include <string_view>

#include "gui/model/builder/tools.hpp"
#include "gui/window/builder/workbench.hpp"
#include "gui/window/panes/map_scene.hpp"
#include "gui/window/panes/pane.hpp"

namespace netsplit::gui::builder {

class FaultCanvas final : public Pane {
 public:
  explicit FaultCanvas(Workbench& bench);
  /// Any other tool is a verb of the timeline.
  void set_tool(std::string_view verb);
  const std::string& tool() const { return tool_; }
  const MapScene& scene();

 protected:
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  /// The picture shows the nodes of the scenario that is being edited.
  bool is_ready();
  NodeSet drawn_nodes() const;
  /// The node at this point, or else the nodes of the frame.
  NodeSet nodes_at(QPointF point) const;
  /// The split with two sides that acts at the playhead; kNoFault if there is none.
  FaultId shown_split() const;
  std::optional<QLineF> wall_at(QPointF point) const;
  NodeSet smaller_side(const QLineF& line) const;
  /// The ends of the only line that a short stroke crosses. Otherwise empty.
  NodeSet cable_under(const QLineF& stroke) const;
  void finish_drag(const QPolygonF& stroke);
  /// Moves the keys' position to the nearest node in that direction, if there is one.
  void move_cursor(QPointF direction);
  void set_side(const NodeSet& side);
  void toggle_marks(const NodeSet& nodes);
  const Text& hint() const;
  Part part_at(QPointF point) const;
  std::string_view verb() const { return tool_ == kSelectTool ? "split" : std::string_view(tool_); }

  Workbench& bench_;
  MapScene scene_;
  std::shared_ptr<const Blueprint> shown_;
  std::string tool_{kSelectTool};
  QPolygonF stroke_;
  NodeSet marked_;
  NodeId hovered_ = kNobody;
  /// The keys' position among drawn_nodes().
  std::size_t cursor_ = 0;
};

}  // namespace netsplit::gui::builder
