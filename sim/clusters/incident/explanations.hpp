#pragma once
// Words the ties of a search, finds the log that would decide them, and writes their scenarios.

#include <vector>

#include "sim/clusters/incident/timeline.hpp"

namespace netsplit::incident {

/// Ties that differ at most in the direction of their cuts.
struct Explanation {
  /// The best one first.
  std::vector<Hypothesis> ties;
  UserText text{};
  /// What the deciding log would show. Empty if no log decides.
  UserText sign{};
  /// The best one, with the observations as expectations.
  Json scenario{};
};

struct Explanations {
  std::vector<Explanation> all;
  /// A member without a log, whose log would differ the most between them.
  std::optional<NodeId> deciding_log{};
  /// The rows of the timeline on which all agree.
  std::vector<TimelineRow> inferred{};
};

/// With `ended`, a fault whose end no line shows ends then in the scenarios.
Explanations explain_ties(const std::vector<Hypothesis>& ties, const Incident& incident,
                          const logs::Logs& logs, Runner& runner, std::optional<double> ended = {});

/// Explanation::text, with the names of these sides.
UserText sentence_of(const Explanation& explanation, const Incident& incident, const logs::Sides& sides = {});

/// "a marks c as unreachable at 02:10:42"
UserText observation_text(const Observation& observation, const Incident& incident);

}  // namespace netsplit::incident
