#pragma once
// Two runs for a class: what each of them came to, in large letters, and where they part.

#include <vector>

#include "gui/model/playback/run_comparison.hpp"
#include "gui/window/panes/pane.hpp"

class QLabel;

namespace netsplit::gui {

class VersusCard final : public Pane {
 public:
  explicit VersusCard(Desk& desk);

 protected:
  void refresh(Change change) override;

 private:
  void fill();
  /// Of the smallest words, in pixels.
  int letters() const;
  /// What both came to; a sentence alone where there is nothing to judge.
  void fill_lines(const std::vector<Delta>& judged, const QString& sentence);
  /// The variant's sentence where that is what differs.
  QString title_of(Which run) const;

  /// What is judged, between what it came to on the left and on the right.
  struct Line {
    QLabel *own, *claim, *other;
  };
  QLabel *own_, *other_, *parting_;
  std::vector<Line> lines_;
};

}  // namespace netsplit::gui
