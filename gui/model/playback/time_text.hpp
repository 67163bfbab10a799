#pragma once
// The flag --at of the window and of pages.

#include <string_view>

#include "sim/base/typed_time.hpp"

namespace netsplit::gui {

/// What the flag --at says. Throws BadInput if that is no time.
SimTime read_at(std::string_view text);
/// Throws BadInput if the run ends before it.
void check_at(SimTime at, SimTime end);

}  // namespace netsplit::gui
