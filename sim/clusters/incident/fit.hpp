#pragma once
// Compares a run with the observations of an incident.

#include <vector>

#include "sim/clusters/incident/model.hpp"
#include "sim/clusters/incident/runner.hpp"

namespace netsplit::incident {

struct Fit {
  /// About 1 for each line that differs.
  double cost = 0;
  /// Observations that the run lacks, and events of the run that the logs lack.
  std::vector<Observation> missed{}, extra{};
  /// The run agrees with at least 80 % of the lines, and with every decision.
  bool is_good = false;
  /// The faults are random, so only the kinds and the number of lines were compared.
  bool is_loose = false;
};

/// The seconds by which the run's event may be earlier or later than its line.
double tolerance(const Observation& observation, const Model& model);

Fit compare(const Run& run, const Incident& incident, const Model& model, const Faults& faults);

/// Whether a line contradicts the fault, whatever else happened: a stopped node wrote it, or it reports a
/// message that crossed a cut.
bool is_refuted(const Fault& fault, const Incident& incident, const Model& model);

}  // namespace netsplit::incident
