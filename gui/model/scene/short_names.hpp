#pragma once
// Abbreviates the names of nodes for a dot or a small tile.

#include <string>
#include <vector>

namespace netsplit::gui::scenes {

/// "r3" of "replica3", "a1" of "cart-a1". Different names stay different, and may stay long for that.
std::vector<std::string> short_names(std::vector<std::string> names);

}  // namespace netsplit::gui::scenes
