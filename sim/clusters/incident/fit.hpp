#pragma once
// Compares a run with the observations of an incident.

#include <vector>

#include "sim/clusters/incident/model.hpp"
#include "sim/clusters/incident/runner.hpp"

namespace netsplit::incident {

/// A line that a fault should have prevented: `node` wrote it, heard from `peer`, or was refused or reset.
struct Contradiction {
  double time = 0;
  NodeId node = kNobody, peer = kNobody;
  enum class Sign : std::uint8_t { line, refusal, reset };
  Sign sign = Sign::line;
};

struct Fit {
  /// About 1 for each line that differs.
  double cost = 0;
  /// Observations that the run lacks, and events of the run that the logs lack.
  std::vector<Observation> missed{}, extra{};
  /// The run agrees with at least 80 % of the lines.
  bool is_good = false;
  /// The faults are random, so only the kinds and the number of lines were compared.
  bool is_loose = false;
  std::vector<Contradiction> against{};
};

/// The seconds by which the run's event may be earlier or later than its line.
double tolerance(const Observation& observation, const Model& model);

Fit compare(const Run& run, const Incident& incident, const Model& model, const Faults& faults);

/// Whether a line excludes the fault, or so many lines contradict it that it needs no run.
bool is_refuted(const Fault& fault, const Incident& incident, const Model& model);

}  // namespace netsplit::incident
