#pragma once
// The buttons beside a timeline: back, play and forward, with the time and the speed below them.

#include <functional>

#include "gui/window/panes/pane.hpp"

class QLabel;
class QMenu;
class QPushButton;

namespace netsplit::gui {

class Transport final : public Pane {
 public:
  /// `go` receives -1 for back and 1 for forward.
  Transport(Desk& desk, const std::function<void(int)>& go);
  /// Chooses the offered speed that is nearest to `wanted`, or the one `steps` further.
  void choose_speed(double wanted, int steps = 0);

 protected:
  void refresh(Change change) override;

 private:
  void offer_speeds();
  QString speed_words(double speed) const;

  QPushButton *back_, *play_, *forward_, *speed_;
  QLabel* clock_;
  QMenu* speeds_;
  bool shows_pause_ = false;
};

}  // namespace netsplit::gui
