#pragma once
// Shows the answer for settings files, for logs, or for a cluster of the builder, below the form of its
// fields.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/catalogue/cluster_answer.hpp"
#include "gui/window/builder/latest_task.hpp"
#include "gui/window/panes/pane.hpp"

class QBoxLayout;
class QComboBox;
class QLineEdit;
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
  void add_text(QBoxLayout& row, const ClusterField& field);
  void add_switch(QBoxLayout& row, const ClusterField& field);
  QPushButton* add_button(QBoxLayout& row, const Text& name, const std::function<void()>& pressed);
  /// Nothing empties the field.
  void set_field(config::Field field, const std::optional<std::string>& value);

  void start();
  void take_answer(ClusterAnswer answer);
  void show_message(const QString& text);
  void show_page();
  std::pair<QColor, QFont> look() const {
    return {desk().theme().colour(Paint::surface), desk().theme().font(17)};
  }
  void watch(const inquiry::ShownRun& run) const;
  void save();

  std::vector<std::string> paths_;
  bool is_replay_ = false, is_busy_ = false;
  Language language_;
  std::map<config::Field, std::string> typed_;
  std::map<config::Field, QLineEdit*> edits_;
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
  ClusterAnswer answer_;
  builder::LatestTask task_;
};

/// Whether the path is a settings file or a log, or a folder with either that is no course.
bool is_cluster_path(const std::string& path);

}  // namespace netsplit::gui
