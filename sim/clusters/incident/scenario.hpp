#pragma once
// Writes the scenario in which the members of an incident meet some faults.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/clusters/incident/model.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::incident {

/// Unless the model sets it, it is on only if a line shows its effect.
inline constexpr const char* kQuarantineNotice = "membership.quarantine-notice";

class ScenarioWriter {
 public:
  /// The arguments must outlive it.
  ScenarioWriter(const Incident& incident, const Model& model, const Faults& faults);

  /// The run goes on for `extra` seconds after the incident. Members have the NodeIds of the incident.
  Json scenario(std::uint64_t seed, double extra = 0) const;
  /// The time of the logs at which the run starts.
  double zero() const { return zero_; }
  /// Turns a time of the logs into one of the scenario: "38200ms".
  std::string moment(double time) const;
  /// The names in the scenario. kNobody stands for all members.
  std::string set(const NodeSet& nodes) const;
  /// Adds the model's parameters to an object that has a key for each protocol.
  Json with_parameters(Json layers) const;

 private:
  Json stack() const;
  Json groups() const;
  Json step_of(const Fault& fault, const Span& span) const;
  void add_starts(Json& timeline) const;
  void add_commands(Json& timeline) const;

  const Incident& incident_;
  const Model& model_;
  const Faults& faults_;
  std::vector<std::string> names_;
  double zero_ = 0;
};

/// Returns the times at which a member's process started again, as far as lines show them.
std::vector<double> restarts_of(NodeId node, const Incident& incident);

}  // namespace netsplit::incident
