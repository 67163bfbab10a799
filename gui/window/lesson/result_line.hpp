#pragma once
// The line above the time bar that says how the whole run ends.

#include <QLabel>

#include "gui/window/panes/pane.hpp"

namespace netsplit::gui {

/// Its tool tip has the facts for which the line has no room. It stays empty while it could answer a
/// question.
class ResultLine final : public Pane {
 public:
  explicit ResultLine(Desk& desk);

 protected:
  void refresh(Change change) override;

 private:
  bool is_hidden_by_question() const;

  QLabel* words_;
};

}  // namespace netsplit::gui
