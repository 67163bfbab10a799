#pragma once
// Names the sides of a fault without set notation, for lessons.

#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

/// Like fault_scope(), but "{a,b} | {c..e}" reads "separates a and b from c, d and e". `text` contains that
/// scope, and keeps its other words.
UserText with_sides_in_words(UserText text, FaultId fault, const Blueprint& blueprint,
                             std::uint32_t occurrence);

}  // namespace netsplit::gui
