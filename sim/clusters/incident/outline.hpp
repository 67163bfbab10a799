#pragma once
// The short account of an incident: its sides, and the events that decided its outcome.

#include <optional>
#include <vector>

#include "sim/clusters/incident/explanations.hpp"

namespace netsplit::incident {

/// Its texts call a whole side by its name.
struct Outline {
  /// Empty, unless the first fault has a side with several members.
  logs::Sides sides{};
  /// What the logs show of the harm, without Replay::facts.
  std::vector<UserText> harms{};
  /// In the order of time. At most kMostKeyEvents.
  std::vector<TimelineRow> events{};
};

inline constexpr std::size_t kMostKeyEvents = 8;

/// Returns the sides of the explanation's first fault.
logs::Sides sides_of(const Explanation& explanation, const Incident& incident);

/// Chooses the rows that say most about the outcome. `needs_connections` keeps the failed connections.
std::vector<TimelineRow> key_events(const std::vector<logs::Event>& events, const logs::Logs& logs,
                                    const Naming& naming, bool needs_connections);

}  // namespace netsplit::incident
