#pragma once
// Follows the connections of Erlang nodes, and the partitions of Mnesia, through their logs.

#include "sim/clusters/incident/end_state.hpp"

namespace netsplit::incident {

/// See System::end_state.
EndState erlang_end_state(const std::vector<logs::Event>& events, const logs::Logs& logs, double until);

}  // namespace netsplit::incident
