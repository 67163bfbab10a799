#pragma once
// The network of the run beside this one, to be looked at: what is done by hand is done to this one.

#include "gui/window/panes/map_scene.hpp"
#include "gui/window/panes/pane.hpp"

namespace netsplit::gui {

class RivalMap final : public Pane {
 public:
  explicit RivalMap(Desk& desk);
  void set_zoom(double zoom) { scene_.set_zoom(zoom); }
  const MapScene& scene();

 protected:
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  MapScene scene_;
};

}  // namespace netsplit::gui
