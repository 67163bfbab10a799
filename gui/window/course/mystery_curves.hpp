#pragma once
// Draws the curves of a mystery over one time axis, with the student's guess and, later, the true fault.

#include <QWidget>

#include <functional>
#include <optional>

#include "gui/window/course/sheet.hpp"
#include "sim/course/mystery.hpp"

namespace netsplit::gui {

class MysteryCurves final : public QWidget {
 public:
  MysteryCurves(const Sheet& sheet, course::Case mystery);

  /// Gets the time that the student clicks or drags to.
  std::function<void(Duration)> on_pick;
  void set_guess(std::optional<Duration> time);
  /// Shows when the fault acted.
  void reveal();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override { mousePressEvent(event); }

 private:
  /// The area of all curves.
  QRectF plot() const;
  double x_of(Duration time) const;

  course::Case case_;
  Theme theme_;
  Language language_;
  std::optional<Duration> guess_;
  bool is_revealed_ = false;
};

}  // namespace netsplit::gui
