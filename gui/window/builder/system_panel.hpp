#pragma once
// The builder's left panel: the recipes, and the form for nodes, protocols, network and expectations.

#include <QScrollArea>

#include <set>
#include <string>
#include <vector>

#include "gui/window/builder/form.hpp"
#include "gui/window/builder/workbench.hpp"

class QToolButton;

namespace netsplit::gui::builder {

class SystemPanel final : public QScrollArea {
 public:
  explicit SystemPanel(Workbench& bench);

 private:
  void refresh();
  UserText take(const FormRow& row, const std::string& value);
  void toggle(const std::string& id);

  Workbench& bench_;
  QLabel* heading_;
  std::vector<QToolButton*> tiles_;
  Form* form_;
  std::set<std::string> open_;
};

}  // namespace netsplit::gui::builder
