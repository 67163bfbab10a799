#pragma once
// Shows the scene of a run. A lasso, a drag with Ctrl, and a menu add faults.

#include <optional>
#include <vector>

#include "gui/model/edit/node_edits.hpp"
#include "gui/window/panes/map_painter.hpp"
#include "gui/window/panes/pane.hpp"

class QMenu;

namespace netsplit::gui {

class MapPane final : public Pane {
 public:
  explicit MapPane(Desk& desk);

  /// How much larger than in other panes all of it is.
  void set_zoom(double zoom) { scene_.set_zoom(zoom); }
  /// Where things are now; for whoever wants to click on them.
  const MapScene& scene();
  /// Chosen by lasso or by keys.
  const NodeSet& chosen() const { return gesture_.chosen; }
  /// Opens a menu of cuts above a point of the screen: for the chosen nodes, or else for each node.
  void offer_cuts(QPoint above);

 protected:
  void paintEvent(QPaintEvent*) override;
  void refresh(Change change) override;
  bool event(QEvent* event) override;
  bool focusNextPrevChild(bool next) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;

 private:
  enum class Drag { none, link, lasso };

  void finish_lasso();
  void tell_about(QPointF point, QPoint global);
  QString words_of(const Token& token) const;
  QString words_of(NodeId node) const;
  /// To the next node of that direction; kNobody if there is none.
  NodeId neighbour(NodeId node, int key) const;
  void select_node(NodeId node);

  // map_menu.cpp
  QMenu* make_menu(const NodeSet& nodes);
  void add_cuts(QMenu& menu, const NodeSet& nodes);
  void cut_chosen();
  void do_step(const Json& step);
  NodeSet meant_nodes() const;

  MapScene scene_;
  MapGesture gesture_;
  /// The scenario whose nodes the gesture means.
  std::string path_;
  Drag drag_ = Drag::none;
  QPointF pressed_;
  bool moved_ = false;
};

}  // namespace netsplit::gui
