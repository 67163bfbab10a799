#pragma once
// Says which mistake has left an expectation untested.

#include "sim/run/simulation.hpp"

namespace netsplit {

/// "not tested: the cluster never formed". Requires a judgement with Unreached::mistake.
UserText mistake_text(const Simulation& simulation, std::size_t expectation);

}  // namespace netsplit
