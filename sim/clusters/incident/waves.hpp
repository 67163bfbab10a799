#pragma once
// Groups the suspicions of an incident by the time at which their faults began.

#include <vector>

#include "sim/clusters/incident/model.hpp"

namespace netsplit::incident {

/// Suspicions in the order of time, each with the probable start of its fault as its time.
using Wave = std::vector<Observation>;

/// A member that watches only some others picks new ones when those are unreachable. It so finds all that it
/// has lost within this many detection times.
inline constexpr double kRingRounds = 4;

Wave onsets_of(const std::vector<Observation>& observations, const Incident& incident, const Model& model);
/// Divides the onsets into groups at about the same time.
std::vector<Wave> waves_of(const Wave& onsets, const Model& model);

}  // namespace netsplit::incident
