#pragma once
// The rule that chooses a setting for a cluster: safety, no single point of failure, the least outage, and
// defaults in a near tie. docs/reference/cluster-advice.md defines it.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/outcomes.hpp"

namespace netsplit::advice {

/// One fault under one candidate.
struct Cell {
  /// Nothing if no run has finished.
  std::optional<Outcome> worst;
  /// The shares of the fault's occurrences that end like the worst run, and that stop all members.
  double share = 0, stops = 0;
  /// The mean outage in seconds, and the variance of that mean.
  double outage = 0, variance = 0;
  /// One of its runs fails the safety step.
  bool is_unsafe = false;
  /// The share of the fault's occurrences after which all members remain.
  double all_stay = 0;
};

/// A run that speaks against a candidate.
struct Evidence {
  /// Position in Study::faults.
  std::size_t fault = 0;
  Outcome outcome;
};

/// Times are in seconds.
struct Assessment {
  Candidate candidate;
  /// By fault.
  std::vector<Cell> cells{};
  bool is_complete = true;
  double minutes_a_year = 0, stops_a_year = 0;
  /// The longest failover after a fault that the cluster must survive.
  std::optional<double> failover{};
  /// All members stayed in every pause up to this one. The shortest pauses that cost a member, and that give
  /// two singletons.
  std::optional<double> pause_survived{}, pause_fatal{}, pause_doubling{};
  std::optional<Evidence> unsafe{}, single_point{};

  bool is_safe() const { return !unsafe && candidate.warning.empty(); }
  bool is_available() const { return candidate.availability == Availability::available; }
  bool passes() const { return is_safe() && !single_point; }
};

enum class Finding : std::uint8_t {
  recommended,
  incomplete,    ///< some candidate has no run of some scenario
  untested,      ///< strategies were compared without a crash or without a partition
  unavailable,   ///< the user's system has none of the candidates
  unsafe,        ///< each available candidate is unsafe or has a warning
  single_point,  ///< each safe one has a single point of failure
};

struct Advice {
  Study study;
  std::vector<Assessment> rows{};
  Finding finding = Finding::incomplete;
  /// The row that the answer describes: the winner, or else the one that came closest.
  std::size_t focus = 0;
  /// By row: the share of random rates under which it wins. Empty without a winner.
  std::vector<double> wins{};
  bool has_crash = false, has_partition = false;
  std::uint64_t runs = 0, planned = 0;

  bool is_recommended() const { return finding == Finding::recommended; }
};

/// Sums up the runs of a candidate. `runs` are by trial.
Assessment assess(Candidate candidate, const std::vector<std::vector<Outcome>>& runs, const Study& study);

/// Applies the rule to the rows, and sets `finding`, `focus` and `wins`. Requires at least one row.
void apply_rule(Advice& advice);

/// Reads the runs that are there, and applies the rule.
Advice advice_for(Study study, const batch::Prepared& prepared, const batch::Store& store);

/// Returns the rows that differ from the focus only in their strategy, the best first.
std::vector<std::size_t> other_strategies(const Advice& advice);
/// Returns the rows with the strategy of the focus, in the order of the plan. The focus is among them.
std::vector<std::size_t> same_strategy(const Advice& advice);
/// Returns the row with the user's present settings, if there is one.
std::optional<std::size_t> present_row(const Advice& advice);
/// Returns the focus, the other strategies, up to eight other timeouts, and the present settings.
std::vector<std::size_t> matrix_columns(const Advice& advice);

}  // namespace netsplit::advice
