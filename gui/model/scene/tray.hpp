#pragma once
// The residents that have lost their node, and the wait before they get another one.

#include <vector>

#include "gui/model/scene/cast.hpp"

namespace netsplit::gui::scenes {

/// The room at the foot of a scene whose cast has a tray.
inline constexpr double kTrayRow = 82;

struct Tray {
  Text noun{};
  /// Only those in the last state of a crashed node have a value.
  std::vector<ResidentLook> residents{};
};

/// O(samples × residents) once a node has gone down.
Tray tray_at(const Moment& moment, const Cast& cast);
/// The awaited timer that ends first. May be null.
const TimerLook* awaited_timer(const Moment& moment);
void draw_tray(const Tray& tray, const Moment& moment, const Cast& cast, const Box& box, Shapes& shapes);

}  // namespace netsplit::gui::scenes
