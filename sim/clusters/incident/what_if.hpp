#pragma once
// Repeats an incident with other settings.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/outcomes.hpp"
#include "sim/clusters/config/procedure.hpp"
#include "sim/clusters/incident/search.hpp"

namespace netsplit::incident {

/// The order is that of severity.
struct Outcome {
  advice::Ending ending = advice::Ending::unharmed;
  /// The members that were downed. For Erlang: the connections that were lost. 0 with two clusters.
  std::size_t lost = 0;
  friend auto operator<=>(const Outcome&, const Outcome&) = default;
};

struct WhatIf {
  /// The change. Empty for the settings of the incident.
  std::string change;
  /// The number of runs for each ending.
  std::map<Outcome, std::size_t> endings;
  /// In most runs, the members with a log report the same losses as in the logs.
  bool repeats_logs = false;
  /// What the change costs in other faults. Empty for a change that has no general price.
  UserText price{};
  /// What the change needs on a running cluster. Empty if its keys declare no steps.
  std::optional<config::Rollout> rollout{};
};

/// The answers under one assumption about the faults whose end is unknown.
struct WhatIfTable {
  enum class Condition : std::uint8_t { none, lasted, ended };
  Condition condition = Condition::none;
  double ended = 0;
  std::vector<WhatIf> rows{};
};

/// Runs all ties. Returns two tables if the end of a fault is unknown, and `ended` does not give it.
/// It leaves out a table if the unchanged settings do not repeat the logs.
std::vector<WhatIfTable> what_if(const Incident& incident, const std::vector<Hypothesis>& ties,
                                 std::optional<double> ended, Runner& runner);

}  // namespace netsplit::incident
