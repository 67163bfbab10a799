#pragma once
// What a fault cost the clients of a run: operations that went well, or sooner, in the same run without it.

#include <cstdint>

namespace netsplit {

class Simulation;

struct Toll {
  /// Operations that failed, or whose outcome nobody knows, beyond those that do so without the fault.
  std::uint64_t failed = 0;
  /// Operations that ended well but took over twice as long as without the fault, or still wait at the end.
  std::uint64_t late = 0;
  bool any() const { return failed + late != 0; }
};

/// Both runs are over; `without` is that of without(blueprint, fault), in sim/run/setup/without_step.hpp.
Toll toll_of(const Simulation& simulation, const Simulation& without);

/// Whether a step may be to blame for what befell the clients. Not one that repairs, without which clearly
/// more operations fail, nor one that makes them ask, without which there are clearly fewer.
bool may_be_to_blame(const Simulation& simulation, const Simulation& without);

}  // namespace netsplit
