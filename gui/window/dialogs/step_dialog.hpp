#pragma once
// Edits a step of the timeline in a form that is made from the declaration of its verb.

#include <QDialog>

#include <memory>
#include <string>

#include "gui/window/builder/form.hpp"
#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

class StepDialog final : public QDialog {
 public:
  /// Edits a step of the open scenario, by its place in the timeline.
  StepDialog(Desk& desk, FaultId step, QWidget* parent);

  /// Makes all changes one edit of the scenario. The dialog stays open while a field has an error.
  void take();

 private:
  void fill();
  /// Returns the reason if the step is now wrong. The value stays, because some keys are valid only together.
  UserText write(const builder::Field& field, const std::string& value);
  UserText commit(const Json& edited);

  Desk& desk_;
  FaultId step_;
  /// In which the step is at that place.
  std::shared_ptr<const Blueprint> of_;
  Json tree_;
  builder::Form* form_;
  QLabel* said_;
  bool shows_all_ = false;
};

/// Opens the dialog; does nothing if the scenario has no such step in its file.
void edit_step(Desk& desk, FaultId step, QWidget* parent);

}  // namespace netsplit::gui
