#pragma once
// Asked before a run is written as a web page where there is no simulator for browsers: the page plays the
// recorded run, or the simulator is built first, with its progress.

#include <QDialog>
#include <QProcess>

#include <functional>
#include <string>

#include "gui/window/desk/desk.hpp"

class QLabel;
class QProgressBar;
class QPushButton;

namespace netsplit::gui {

class PageDialog final : public QDialog {
 public:
  /// `script`: the ./netsplit that can build it; where there is none, the command is told.
  PageDialog(const Desk& desk, std::string script, QWidget* parent);
  ~PageDialog() override;

  /// Called when the page may be written: as a live one if the simulator is there by then.
  std::function<void()> chosen;

  QPushButton& build() { return *build_; }
  QPushButton& recorded() { return *recorded_; }
  QString said() const;

 private:
  void go_on();
  void start();
  void hear();
  void ended(int code);
  void stop();

  const Desk& desk_;
  std::string script_;
  QLabel* said_;
  QProgressBar* progress_;
  QPushButton *build_, *recorded_;
  QProcess process_;
  /// What the script has said since its last step.
  QString heard_;
};

/// The script ./netsplit of the checkout that the program was started from; empty if there is none.
std::string script_of_checkout();

}  // namespace netsplit::gui
