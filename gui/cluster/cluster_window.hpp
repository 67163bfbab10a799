#pragma once
// Shows `review` for a settings file, and `replay` for logs. They run as a child process, because they fork.

#include <QProcess>
#include <QWidget>

#include <functional>
#include <string>
#include <vector>

#include "gui/desk.hpp"

class QListWidget;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace netsplit::gui {

class ClusterWindow final : public QWidget {
 public:
  /// `paths` are settings files, logs or folders. The desk must outlive the window.
  ClusterWindow(const Desk& desk, std::vector<std::string> paths);
  ~ClusterWindow() override;

  /// Called with the run of a risk or of an explanation.
  std::function<void(const Draft&)> watched;

  bool is_busy() const { return is_busy_; }
  /// Answers a review's question for the number of members, where nobody can be asked.
  void assume_members(int members);

 private:
  void lay_out();
  void start();
  void stop();
  void show_answer();
  void watch();

  const Desk& desk_;
  std::vector<std::string> paths_;
  bool is_review_, is_busy_ = false;
  QSpinBox *nodes_, *zones_;
  QProgressBar* progress_;
  QPlainTextEdit* text_;
  QListWidget* runs_;
  QPushButton* watch_;
  QProcess process_;
  /// The entry of the JSON answer for each row of `runs_`.
  std::vector<Json> entries_;
};

/// Whether the path is a settings file, a log, or a folder with a log.
bool is_cluster_path(const std::string& path);

}  // namespace netsplit::gui
