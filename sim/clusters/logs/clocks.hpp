#pragma once
// Aligns the clocks of logs. It compares events that happen at about the same time on two nodes.

#include <map>

#include "sim/clusters/config/field_names.hpp"
#include "sim/clusters/logs/event.hpp"

namespace netsplit::logs {

/// Seconds by which the clocks of nodes are ahead.
using ClockOffsets = std::map<NodeId, double>;

/// Corrects the times of these nodes, sorts the events, and removes lines that were logged twice.
void shift_clocks(const ClockOffsets& offsets, Logs& logs);

/// Corrects time zones and dates that lines do not state. The clocks in `given` are corrected as given.
void align_zones(const ClockOffsets& given, Logs& logs, const config::FieldNames& names = {});

/// Returns the clocks that seem to be off by more than 2 s in these events. Faults that follow each other
/// look the same, so the caller must test this.
ClockOffsets suspected_skews(const std::vector<Event>& events);

}  // namespace netsplit::logs
