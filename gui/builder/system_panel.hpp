#pragma once
// The builder's left panel: the recipes, and the form for nodes, protocols, network and expectations.

#include <QScrollArea>

#include <set>
#include <string>
#include <vector>

#include "gui/builder/form.hpp"
#include "gui/builder/workbench.hpp"

class QToolButton;

namespace netsplit::gui::builder {

class SystemPanel final : public QScrollArea {
 public:
  explicit SystemPanel(Workbench& bench);

 private:
  using Write = std::function<void(Json&, const std::string&)>;
  void refresh();
  void add_edit(FormRow row, const Write& write);
  void add_fields(const std::string& prefix, const std::vector<Field>& fields);
  /// Returns whether the section is open.
  bool add_section(const std::string& id, const UserText& title, const std::string& summary = {});
  void add_count(const std::string& id, const UserText& label, const Tier& tier,
                 std::size_t TierSize::* part);
  void add_main_choice();
  void add_groups(const std::vector<Tier>& tiers);
  void add_layer_rows(const Layer& layer);
  void add_expectations();

  Workbench& bench_;
  QLabel* heading_;
  std::vector<QToolButton*> tiles_;
  Form* form_;
  std::vector<FormRow> rows_;
  std::set<std::string> open_;
};

}  // namespace netsplit::gui::builder
