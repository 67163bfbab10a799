#pragma once
// Shows `review` for a settings file, and `replay` for logs. They run as a child process, because they fork.
// It also shows the advice for a cluster of the builder.

#include <QProcess>
#include <QTemporaryDir>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/builder/latest_task.hpp"
#include "gui/model/catalogue/studies.hpp"
#include "gui/model/edit/cluster_form.hpp"
#include "gui/pane.hpp"

class QBoxLayout;
class QComboBox;
class QPushButton;
class QScrollArea;
class QSpinBox;

namespace netsplit::gui {

class ClusterView final : public Pane {
 public:
  /// `paths` are settings files, logs or folders. Without any, it examines the desk's scenario, which must be
  /// a cluster.
  ClusterView(Desk& desk, std::vector<std::string> paths);
  ~ClusterView() override;

  /// Called with the run of a risk or of an explanation.
  std::function<void(const Draft&)> watched;
  /// Called with the examined scenario, to return to the builder.
  std::function<void(const Draft&)> edited;

  /// Whether it examines that scenario, and so keeps a copy of it.
  bool examines(const std::shared_ptr<const Blueprint>& blueprint) const {
    return blueprint_ && blueprint_ == blueprint;
  }

  bool is_busy() const { return is_busy_; }
  /// Answers a review's question for the number of members, where nobody can be asked.
  void assume_members(int members);

 protected:
  void refresh(Change change) override;

 private:
  void lay_out();
  void add_field(QBoxLayout& row, const Text& name, QWidget* field);
  /// Each adds a control whose value goes to a flag of the command.
  void add_text(QBoxLayout& row, const Text& name, const std::string& flag, const QString& example);
  void add_switch(QBoxLayout& row, const Text& name, const std::string& flag, const std::string& value = {});
  QPushButton* add_button(QBoxLayout& row, const Text& name, const std::function<void()>& pressed);
  /// Nothing removes the flag.
  void set_flag(const std::string& flag, const std::optional<std::string>& value);

  void start();
  void stop();
  void start_command();
  void start_study();
  void take_output();
  void take_answer(Json answer, const QString& messages);
  void show_message(const QString& text);
  void show_page();
  std::pair<QColor, QFont> look() const {
    return {desk().theme().colour(Paint::surface), desk().theme().font(17)};
  }
  void watch(const Json& run) const;
  void save();

  std::vector<std::string> paths_;
  bool is_review_, is_busy_ = false;
  Language language_;
  builder::ClusterFlags flags_;
  std::vector<ClusterField> fields_;
  /// Only without paths.
  Json tree_;
  std::shared_ptr<const Blueprint> blueprint_;
  /// Widgets with a property "text".
  std::vector<std::pair<QWidget*, Text>> labels_;
  QSpinBox* nodes_;
  QScrollArea* area_;
  QComboBox* runs_;
  /// The controls that need an answer.
  QWidget* actions_;
  /// A new page would lose the position of its scroll bar, so only another look replaces it.
  std::pair<QColor, QFont> shown_look_;
  QTemporaryDir folder_;
  QProcess process_;
  Json answer_ = Json::object();
  builder::LatestTask study_;
};

/// Whether the path is a settings file, a log, or a folder with a log.
bool is_cluster_path(const std::string& path);

}  // namespace netsplit::gui
