#pragma once
// A scenario on the start page: its picture, its headline and its title, to be clicked.

#include <QAbstractButton>

#include "gui/model/catalogue/scenario_card.hpp"
#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

class ScenarioButton final : public QAbstractButton {
 public:
  ScenarioButton(const Desk& desk, ScenarioCard card, QWidget* parent);

  const ScenarioCard& card() const { return card_; }
  /// After another language or theme, or a new width: the description is in the tool tip.
  void fit(int width);
  /// As high as its text needs, after fit().
  int wanted_height() const { return wanted_height_; }
  /// The headline, line by line.
  const QStringList& lines() const { return lines_; }
  /// Enter opens it, wherever the focus is.
  void set_next(bool is_next);
  bool is_next() const { return is_next_; }

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;

 private:
  QRectF sketch_box() const;

  const Desk& desk_;
  ScenarioCard card_;
  QStringList lines_;
  QString name_;
  int wanted_height_ = 0;
  bool is_next_ = false;
};

}  // namespace netsplit::gui
