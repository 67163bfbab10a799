#pragma once
// The shipped scenarios in the order in which a course comes to them, on shelves with a sentence each.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::gui {

struct Shelf {
  Text title;
  /// What one learns there. May be empty.
  Text says;
  /// Names as `netsplit list scenarios` has them: "arena/3-2".
  std::vector<std::string> scenarios;
};

/// What is taught, first things first; each scenario stands on one shelf at most.
const std::vector<Shelf>& taught_shelves();

/// The title of a folder of shipped scenarios, for those that are on no shelf; empty for one of others.
Text title_of_folder(std::string_view folder);

}  // namespace netsplit::gui
