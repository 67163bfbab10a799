#pragma once
// Measures a fault's cost to clients: operations that succeed, or finish sooner, in the same run without it.

#include <cstdint>

namespace netsplit {

class Simulation;

struct Toll {
  /// The number of additional operations that failed or have an unknown outcome.
  std::uint64_t failed = 0;
  /// Operations that succeeded but took over twice as long as without the fault, or still wait at the end.
  std::uint64_t late = 0;
  bool any() const { return failed + late != 0; }
};

/// Requires two finished runs. `without` is a run of without(blueprint, fault), from
/// sim/run/setup/without_step.hpp.
Toll toll_of(const Simulation& simulation, const Simulation& without);

/// Whether a step may have caused the clients' problems. False for a repair: clearly more operations fail
/// without it. False for a step that creates load: there are clearly fewer operations without it.
bool may_be_to_blame(const Simulation& simulation, const Simulation& without);

}  // namespace netsplit
