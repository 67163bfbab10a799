#pragma once
// Classifies timeline steps for display, because not every step is a fault.

#include <cstdint>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

enum class StepNature : std::uint8_t {
  fault,
  /// Ends a fault: heal, restart.
  repair,
  /// A normal operation on a healthy system: a command, a new setting, or nodes that join or leave.
  deed,
};

/// A step that is not in the timeline counts as a fault.
StepNature nature_of(FaultId fault, const Blueprint& blueprint);

}  // namespace netsplit::gui
