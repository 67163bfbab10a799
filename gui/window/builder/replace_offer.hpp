#pragma once
// After a fault by hand in a lesson, offers to switch off the scenario's own faults.

#include <QWidget>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui::builder {

/// Shows the offer at the foot of `scene`, until it is answered or the run changes. Does nothing if the
/// scenario has no fault of its own.
void offer_to_replace(Desk& desk, QWidget& scene);

}  // namespace netsplit::gui::builder
