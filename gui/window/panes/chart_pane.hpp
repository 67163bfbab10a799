#pragma once
// The chart of `run --plot`: as a pane, and in a window of its own.

#include <QSvgRenderer>

#include "gui/window/panes/pane.hpp"

namespace netsplit::gui {

inline constexpr Text kChartTitle{"Chart", "Gráfica"};

class ChartPane final : public Pane {
 public:
  explicit ChartPane(Desk& desk);
  /// The reason why it shows no chart. Empty if it shows one.
  Text obstacle() const;

 protected:
  void refresh(Change change) override;
  void paintEvent(QPaintEvent*) override;
  void mouseDoubleClickEvent(QMouseEvent*) override;

 private:
  QSvgRenderer picture_;
  /// The size for which the picture was made. Invalid if it is out of date.
  QSize drawn_;
  bool is_at_end_ = false;
};

/// Opens the chart above `window`, or raises it. It follows the desk's run.
void show_chart(Desk& desk, QWidget& window);

/// A button for show_chart(). It is visible if the run has a chart and the window is wide.
QWidget* chart_button(Desk& desk);

}  // namespace netsplit::gui
