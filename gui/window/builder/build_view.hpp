#pragma once
// The view in which users build a system and its faults without JSON.

#include <QFrame>

#include <vector>

#include "gui/window/builder/workbench.hpp"

class QLabel;
class QPushButton;

namespace netsplit::gui::builder {

class EndingsPanel;
class FaultCanvas;

class BuildView final : public QFrame {
  Q_OBJECT

 public:
  explicit BuildView(Desk& desk);
  ~BuildView() override;
  Workbench& bench() { return bench_; }
  /// Asks for the size of the cluster, and offers to try all usual faults on it.
  void offer_check();
  /// Resets the tool and the focus for a new scenario.
  void reset();

 Q_SIGNALS:
  void studied(const QString& path);
  void check_asked();

 protected:
  void keyPressEvent(QKeyEvent* event) override;
  void resizeEvent(QResizeEvent*) override;
  bool focusNextPrevChild(bool next) override;

 private:
  QWidget* make_stage();
  QWidget* make_tools();
  QWidget* make_timeline();
  void show_tools();
  void show_notice();
  void show_summary();

  Workbench bench_;
  FaultCanvas* canvas_;
  EndingsPanel* endings_;
  QLabel *notice_, *error_, *time_, *summary_;
  QPushButton *more_, *offer_, *play_, *edit_, *why_;
  std::vector<QPushButton*> tools_;
  bool is_checking_ = false;
};

}  // namespace netsplit::gui::builder
