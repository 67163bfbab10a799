#pragma once
// Writes or changes the question at the playhead.

#include <QDialog>

#include "gui/window/desk/desk.hpp"

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QTableWidget;

namespace netsplit::gui {

/// Deletes itself when it is closed. It is accepted when the scenario has the question.
class QuestionDialog final : public QDialog {
 public:
  /// Requires an open scenario.
  QuestionDialog(Desk& desk, QWidget* parent);

 private:
  void fill(const Question& question);
  void show_kind();
  void take();

  Desk& desk_;
  SimTime at_;
  std::size_t nth_ = 0;
  QFormLayout* form_;
  QLineEdit *text_, *claim_, *within_;
  QComboBox* kind_;
  QTableWidget* options_;
  QLabel *help_, *said_;
};

}  // namespace netsplit::gui
