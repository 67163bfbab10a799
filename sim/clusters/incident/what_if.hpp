#pragma once
// Repeats an incident with other settings.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/rule.hpp"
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
  /// A cost or a need of the change that no run shows. May be empty.
  UserText price{};
  /// What the change needs on a running cluster. Empty if its keys declare no steps.
  std::optional<config::Rollout> rollout{};
  config::Parameters parameters{};
  /// By tie that has run: its worst ending, and its most losses.
  std::map<std::size_t, Outcome> worst_by_tie{};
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

/// Whether the change has more of some harm than the settings of the incident, with any fault that fits.
bool has_more_harm(const WhatIf& change, const WhatIf& own);
/// Whether the change has no more of any harm, ends with a cluster that serves, and has a milder worst run.
bool does_better(const WhatIf& change, const WhatIf& own);

/// A change that does better in a table, and has no more harm in any other.
struct BetterChange {
  std::size_t table = 0, row = 0;
  /// The runs of the catalogue with both settings. Nothing if it cannot run with them.
  std::optional<advice::Advice> comparison{};
  /// By the rule of `review`, the change is unsafe or adds a single point of failure.
  bool is_rejected = false;
};

/// Returns the runs of the catalogue for a change in a cluster of so many members, or nothing.
using ChangeComparer = std::function<std::optional<advice::Advice>(
    const config::Settings& from, const config::Parameters& to, std::size_t members)>;

/// Returns the best change that `review` does not reject, or else the best one. `compare` may be empty.
std::optional<BetterChange> best_change(const std::vector<WhatIfTable>& tables, const Incident& incident,
                                        const ChangeComparer& compare);

}  // namespace netsplit::incident
