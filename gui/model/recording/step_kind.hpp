#pragma once
// What a step of the timeline is to whoever watches: not every one is trouble.

#include <cstdint>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit::gui {

enum class StepNature : std::uint8_t {
  fault,
  /// Ends trouble: heal, restart.
  repair,
  /// What people do to a sound system: a command, another setting, nodes that come or say goodbye.
  deed,
};

/// One that the timeline does not have counts as a fault.
StepNature nature_of(FaultId fault, const Blueprint& blueprint);

}  // namespace netsplit::gui
