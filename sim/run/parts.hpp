#pragma once
// The parts that the upper parts of a simulation reach besides themselves.

#include "sim/run/above.hpp"
#include "sim/run/processors.hpp"
#include "sim/run/run_state.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {

class Calls;

/// Made for a call and kept by nobody, as it refers to the simulation.
struct Parts {
  RunState& run;
  Transport& transport;
  Processors& processors;
  Calls& calls;
  Above above;
};

}  // namespace netsplit
