#pragma once
// Where two runs that are compared part, as a sentence.

#include <string>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

/// With `{0}` the time, `{1}` what happens in the open run, `{2}` in the other one.
struct PartingWords {
  Text both;
  /// Where it happens in one of them alone; with `{0}` the time and `{1}` what. Empty: as the other cases.
  Text only_here, only_there;
};

/// Or why there is nothing to tell yet. Names of nodes stand between marks (base/name_marks.hpp). Requires a
/// rival.
std::string parting_text(const Desk& desk, const PartingWords& words);

}  // namespace netsplit::gui
