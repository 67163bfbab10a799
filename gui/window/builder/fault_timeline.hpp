#pragma once
// The builder's timeline. The user drags faults and the playhead on it.

#include <cstdint>
#include <optional>
#include <vector>

#include "gui/model/builder/tools.hpp"
#include "gui/model/builder/tracks.hpp"
#include "gui/window/builder/workbench.hpp"
#include "gui/window/panes/pane.hpp"

namespace netsplit::gui::builder {

class FaultTimeline final : public Pane {
 public:
  explicit FaultTimeline(Workbench& bench);
  double x_of(SimTime time) const;
  /// Empty if there is no such step.
  QRectF box_of(FaultId step) const;

 protected:
  void refresh(Change change) override;
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  struct Drag {
    FaultId step;
    Grip grip = Grip::body;
    double from = 0;
    Period before, now;
  };
  void fill();
  SimTime time_at(double x) const;
  Duration grain() const;
  Period period_of(FaultId step) const;
  QRectF bar_box(Period period, std::size_t row) const;
  std::optional<Drag> grip_at(QPointF point) const;
  void commit(Period before, Period after);
  void draw_axis(QPainter& painter) const;
  void draw_selection(QPainter& painter) const;

  Workbench& bench_;
  std::vector<Track> tracks_;
  std::optional<Drag> drag_;
};

}  // namespace netsplit::gui::builder
