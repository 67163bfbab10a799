#include "gui/window/lesson/rival_map.hpp"

#include <QMouseEvent>

#include "gui/window/panes/map_painter.hpp"

namespace netsplit::gui {

RivalMap::RivalMap(Desk& desk) : Pane(desk) { scene_.set_run(Which::rival); }

const MapScene& RivalMap::scene() {
  scene_.update(desk(), size());
  return scene_;
}

void RivalMap::paintEvent(QPaintEvent*) {
  scene();
  QPainter painter(this);
  MapPainter(painter, scene_, desk()).draw({});
}

void RivalMap::mousePressEvent(QMouseEvent* event) {
  if (scene_.open_legend_at(event->position())) update();
}

}  // namespace netsplit::gui
