#pragma once
// The list of keys.

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

/// In the window's letters; in large ones in two columns, as large as `parent` at most.
void show_keys(const Desk& desk, QWidget* parent);

}  // namespace netsplit::gui
