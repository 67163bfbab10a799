#pragma once
// The sign of a run that is beside another one: the half of the picture that is its own.

#include <QString>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

inline QString sign_of_side(Which run) {
  return run == Which::own ? QStringLiteral("◧") : QStringLiteral("◨");
}

}  // namespace netsplit::gui
