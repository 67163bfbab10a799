#pragma once
// This run beside another one: where they part, both drawn over the same time, and what they came to.

#include "gui/window/panes/pane.hpp"

class QGridLayout;
class QLabel;
class QPushButton;
class QSplitter;
class QTableWidget;

namespace netsplit::gui {

class ComparedDiagrams;

class ComparePane final : public Pane {
 public:
  explicit ComparePane(Desk& desk);

  /// Asks for another seed, variant or setting of the same scenario.
  void ask_rival();
  ComparedDiagrams& diagrams() const { return *diagrams_; }

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;
  /// The table has another width.
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void fill();
  void fill_table();
  void size_columns();
  /// In one row, or in two where there is no room for that.
  void place_buttons();

  QLabel* parting_;
  QPushButton *keep_, *other_, *before_, *go_, *drop_;
  QGridLayout* buttons_;
  QSplitter* parts_;
  ComparedDiagrams* diagrams_;
  QTableWidget* table_;
};

}  // namespace netsplit::gui
