#pragma once
// Above whatever the window shows: how long a run will take, before it is played if that is minutes, and how
// far it is.

#include "gui/window/panes/pane.hpp"

class QLabel;
class QPushButton;

namespace netsplit::gui {

class PaceBar final : public Pane {
 public:
  explicit PaceBar(Desk& desk);

 protected:
  void refresh(Change change) override;

 private:
  QLabel* words_;
  /// Plays it, or halts it.
  QPushButton* act_;
};

}  // namespace netsplit::gui
