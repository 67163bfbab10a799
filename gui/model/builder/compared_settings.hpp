#pragma once
// Lists the settings of a scenario that a user can compare, each with values to begin with.

#include <memory>
#include <string>
#include <vector>

#include "gui/model/builder/forms.hpp"

namespace netsplit::gui::builder {

struct ComparedSetting {
  /// The heading in a list.
  UserText group;
  /// Its name is unique in the list. It writes to one group, or to all if they have the same value.
  Field field;
  /// The choices, or else half, once, twice and four times the present value. May be empty.
  std::vector<std::string> values{};
  /// It is the main_choice().
  bool is_main = false;
};

std::vector<ComparedSetting> compared_settings(const Json& tree,
                                               const std::shared_ptr<const Blueprint>& blueprint);

}  // namespace netsplit::gui::builder
