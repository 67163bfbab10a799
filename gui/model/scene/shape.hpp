#pragma once
// Scenes consist of the shapes that the command line draws too.

#include "sim/pictures/shape.hpp"

namespace netsplit::gui::scenes {
using namespace pictures;
/// A topology has an Edge too.
using Edge = pictures::Edge;
}  // namespace netsplit::gui::scenes
