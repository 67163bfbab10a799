#pragma once
// Compares the lines of a cluster in which each member watches only some others. Random ids decide who
// watches whom, so a run has the suspicions and decisions of the logs only up to an exchange of members that
// the faults treat alike.

#include <cstddef>
#include <vector>

#include "sim/clusters/incident/model.hpp"

namespace netsplit::incident {

class RingMatcher {
 public:
  /// The incident and the model must outlive it.
  RingMatcher(const Incident& incident, const Model& model, const Faults& faults);

  /// Whether this class compares the observation. Never in a cluster whose members all watch each other.
  bool decides(const Observation& observation) const;
  /// Whether a run has such a line. O(events + lines).
  bool explains(const std::vector<Observation>& events, const Observation& line) const;
  /// Removes the events that it decides. It keeps the first about each member for which the logs lack a line.
  void drop_logged(std::vector<Observation>& events) const;

 private:
  bool are_alike(const Observation& line, const Observation& event) const;
  bool is_logged(const Observation& event) const;

  const Incident& incident_;
  const Model& model_;
  /// By NodeId. Members with equal numbers are on the same side of each fault.
  std::vector<std::size_t> roles_;
  /// The seconds in which a member finds all that it has lost.
  double rounds_;
};

}  // namespace netsplit::incident
