#pragma once
// Follows the processes of an Akka or Pekko cluster through its logs.

#include "sim/clusters/incident/end_state.hpp"

namespace netsplit::incident {

/// See System::end_state.
EndState akka_end_state(const std::vector<logs::Event>& events, const logs::Logs& logs, double until);

}  // namespace netsplit::incident
