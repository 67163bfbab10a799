#pragma once
// Shows `review` for a settings file, and `replay` for logs. They run as a child process, because they fork.

#include <QProcess>
#include <QTemporaryDir>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/pane.hpp"

class QBoxLayout;
class QComboBox;
class QPushButton;
class QScrollArea;
class QSpinBox;

namespace netsplit::gui {

class ClusterView final : public Pane {
 public:
  /// `paths` are settings files, logs or folders.
  ClusterView(Desk& desk, std::vector<std::string> paths);
  ~ClusterView() override;

  /// Called with the run of a risk or of an explanation.
  std::function<void(const Draft&)> watched;

  bool is_busy() const { return is_busy_; }
  /// Answers a review's question for the number of members, where nobody can be asked.
  void assume_members(int members);

 protected:
  void refresh(Change change) override;

 private:
  void lay_out();
  void add_field(QBoxLayout& row, const Text& name, QWidget* field);
  /// Each adds a control whose value goes to a flag of the command.
  void add_text(QBoxLayout& row, const Text& name, const QString& flag, const QString& example);
  void add_switch(QBoxLayout& row, const Text& name, const QString& flag);
  QPushButton* add_button(QBoxLayout& row, const Text& name, const std::function<void()>& pressed);
  /// `value` is the rest of the argument. Nothing removes the flag.
  void set_flag(const QString& flag, const std::optional<QString>& value);

  void start();
  void stop();
  void take_answer();
  void show_message(const QString& text);
  void show_page();
  void watch(const Json& run) const;
  void save();

  std::vector<std::string> paths_;
  bool is_review_, is_busy_ = false;
  Language language_;
  std::map<QString, QString> flags_;
  /// Widgets with a property "text".
  std::vector<std::pair<QWidget*, Text>> labels_;
  QSpinBox* nodes_;
  QScrollArea* area_;
  QComboBox* runs_;
  /// The controls that need an answer.
  QWidget* actions_;
  QTemporaryDir folder_;
  QProcess process_;
  Json answer_ = Json::object();
};

/// Whether the path is a settings file, a log, or a folder with a log.
bool is_cluster_path(const std::string& path);

}  // namespace netsplit::gui
