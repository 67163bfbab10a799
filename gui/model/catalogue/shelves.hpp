#pragma once
// Groups the shipped scenarios by topic into shelves, in teaching order.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::gui {

struct Shelf {
  Text title;
  /// Describes what the shelf teaches. May be empty.
  Text says;
  /// Names as `netsplit list scenarios` prints them: "arena/3-2".
  std::vector<std::string> scenarios;
};

/// The shelves in teaching order. Each scenario is on at most one shelf.
const std::vector<Shelf>& taught_shelves();

/// The heading for a folder's shipped scenarios that are on no shelf. Empty for an unknown folder.
Text title_of_folder(std::string_view folder);

}  // namespace netsplit::gui
