#pragma once
// Proposes faults for the observations that are still unexplained.

#include <vector>

#include "sim/clusters/incident/model.hpp"

namespace netsplit::incident {

/// Returns every single fault that could cause one of the first two waves of suspicions, or a restart. A wave
/// is a group of suspicions at about the same time.
Faults proposals_for(const std::vector<Observation>& unexplained, const Incident& incident,
                     const Model& model);

/// Returns the faults that could cause the same wave as this one.
Faults rivals_of(const Fault& fault, const Incident& incident, const Model& model);

/// Reads the waves one after the other as crashes and as cuts between two or more sides. Returns that series
/// with each direction of its cuts. Empty unless it has several faults.
std::vector<Faults> series_proposals(const Incident& incident, const Model& model);

/// Returns packet loss at several rates, if suspicions come and go irregularly.
Faults loss_proposals(const Incident& incident, const Model& model);

/// Returns the fault a little earlier and later, and with the ends that unexplained lines suggest.
Faults variations_of(const Fault& fault, const std::vector<Observation>& unexplained, const Model& model);

}  // namespace netsplit::incident
