#pragma once
// The builder's right panel: how the run ends with each strategy, and the batches that test more.

#include <QFrame>
#include <QTemporaryDir>

#include <optional>
#include <string>
#include <vector>

#include "gui/window/builder/workbench.hpp"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace netsplit::gui::builder {

class EndingsPanel final : public QFrame {
  Q_OBJECT

 public:
  explicit EndingsPanel(Workbench& bench);

 Q_SIGNALS:
  /// The results file exists as long as this panel does.
  void studied(const QString& path);
  /// Only for a cluster.
  void check_asked();

 private:
  QWidget* make_foot();
  void refresh();
  void run_many_seeds();
  void show_progress(std::optional<int> percent);

  Workbench& bench_;
  QLabel *title_, *about_, *legend_, *caveat_;
  QPushButton *usual_, *seeds_, *stop_;
  QBoxLayout* list_ = nullptr;
  std::vector<QPushButton*> rows_;
  /// Nothing while no study runs.
  std::optional<int> percent_;
  int studies_ = 0;
  std::optional<QTemporaryDir> folder_;
  LatestTask study_;
};

}  // namespace netsplit::gui::builder
