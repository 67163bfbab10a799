#pragma once
// Runs all alternatives of a parameter, such as all strategies, and shows the table of `compare`.

#include <QDialog>

#include <atomic>
#include <thread>

#include "gui/model/catalogue/alternatives.hpp"
#include "gui/window/desk/desk.hpp"
#include "sim/scenario/title.hpp"

class QTextBrowser;

namespace netsplit::gui {

class AlternativesDialog final : public QDialog {
 public:
  /// Deletes itself when it is closed. `param` is one of alternative_params().
  AlternativesDialog(const Desk& desk, const DeclaredParam& param, QWidget* parent);
  /// Waits for the run in progress.
  ~AlternativesDialog() override;

 private:
  /// On its own thread.
  void compare(const Draft& draft, const DeclaredParam& param);
  QString html_of(const AlternativesTable& table) const;

  Language language_;
  Theme theme_;
  DisplayWords words_;
  QTextBrowser* text_;
  std::atomic<bool> is_closed_ = false;
  std::thread thread_;
};

}  // namespace netsplit::gui
