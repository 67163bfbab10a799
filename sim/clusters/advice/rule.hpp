#pragma once
// The rule that chooses a setting for a cluster: safety, no single point of failure, the goal, restarts, the
// least outage, and defaults in a near tie. docs/reference/review.md defines it.

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/outcomes.hpp"

namespace netsplit::advice {

/// A figure for each seed of the plan. It is missing for a seed that lacks a run.
using BySeed = std::vector<std::optional<double>>;

/// The runs of a fault with the seeds of the plan. More runs find worse runs, so a comparison of rows reads
/// only these.
struct EqualRuns {
  std::optional<Outcome> worst;
  std::size_t count = 0;
  /// By Ending: the share of the fault's occurrences.
  std::array<double, kEndingCount> shares{};
  /// The share that stops all members, and the mean outage in seconds.
  double stops = 0, outage = 0;
  BySeed outages{};

  Ending ending() const { return worst ? worst->ending : Ending::unharmed; }
  bool has_split_brain() const { return ending() >= Ending::unsafe_for_a_while; }
};

/// One fault under one candidate.
struct Cell {
  /// Nothing if no run has finished.
  std::optional<Outcome> worst;
  EqualRuns equal{};
  /// The share of the fault's occurrences that end like the worst run.
  double share = 0;
  /// One of its runs fails the safety step.
  bool is_unsafe = false;
  /// The share of the fault's occurrences after which all members remain.
  double all_stay = 0;
  /// All its runs, those that end like the worst one, and those that lose no member.
  std::size_t runs = 0, like_worst = 0, whole = 0;
  /// With one placement and draw, some seeds end badly and others differently.
  bool varies = false;
  /// In some run, a replaced primary has confirmed writes, or an outage has lasted until a repair.
  bool has_two_writers = false, awaits_repair = false;
  /// In some run, a singleton was doubled or too much was lost. The worst run may have a worse ending.
  bool has_lesser_split = false;
  /// See Outcome::is_near_miss.
  bool has_near_miss = false;

  Ending ending() const { return worst ? worst->ending : Ending::unharmed; }
  bool has_split_brain() const { return ending() >= Ending::unsafe_for_a_while; }
};

/// A run that speaks against a candidate.
struct Evidence {
  FaultIndex fault{};
  Outcome outcome;
};

/// Real timers and connections vary more than the model's, so an answer states only this share of a limit.
inline constexpr double kLimitShare = 0.8;
/// In whole seconds.
inline int with_margin(double seconds) { return static_cast<int>(kLimitShare * seconds); }

/// Returns the outage that an answer states for a measured one: 5 % and 1 s more, rounded up. It is at most
/// a goal for the failover that the runs have met.
int promised_seconds(double measured, const Study& study);
/// The same for a loss, whose goal is Study::may_lose.
int promised_loss(double measured, const Study& study);

using RunsByTrial = IdVector<TrialIndex, std::vector<Outcome>>;

/// The duration from which a fault does some harm.
struct Limit {
  /// In whole seconds. No run with this duration had the harm.
  int passes = 0;
  /// A longer one that had it. Nothing if the search found none.
  std::optional<Outcome> failure{};
  /// The duration that an answer states, and the longest outage of its runs.
  int stated = 0;
  double outage = 0;
};
/// A limit is missing if no search has looked for it.
struct Limits {
  /// A pause or a cut costs a member. A pause gives a split brain.
  std::optional<Limit> pause{}, cut{}, doubling{};
};

/// Times are in seconds.
struct Assessment {
  Candidate candidate;
  IdVector<FaultIndex, Cell> cells{};
  bool is_complete = true;
  /// These three come from the equal runs.
  double minutes_a_year = 0, stops_a_year = 0;
  BySeed minutes{};
  /// The longest failover after a fault that the cluster must survive.
  std::optional<double> failover{};
  /// All members stayed in every pause up to this one. The shortest pauses that cost a member, and that give
  /// two singletons.
  std::optional<double> pause_survived{}, pause_fatal{}, pause_doubling{};
  std::optional<Evidence> unsafe{}, single_point{};
  /// Each fault that has a rate was run, so the yearly figures are whole.
  bool has_cost = true;
  std::set<Demand> missed{};
  /// The values of Trial::size that have a single point of failure.
  std::set<std::size_t> fragile_sizes{};
  /// The faults of the kind `restart` that give a split brain: in any run, and in the equal runs.
  std::size_t restart_splits = 0, equal_restart_splits = 0;
  Limits limits{};
  /// The largest Outcome::lost, and the 90th percentile of Outcome::latency.
  std::optional<double> lost{}, latency{};
  /// The run with the longest outage that ends by itself.
  std::optional<Evidence> longest_outage{};
  /// The runs that all of this sums up.
  RunsByTrial runs{};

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
  conflict,      ///< each one that passes misses a demand of the goal
};

/// Row `by` has none of the harm that row `of` has in a fault, also with new seeds.
struct Remedy {
  RowIndex of{};
  FaultIndex fault{};
  RowIndex by{};
};

/// A run that is no row of the plan.
struct FurtherRun {
  TrialIndex trial{};
  Overrides overrides;
};

/// Cuts that are not in the catalogue, and that split a cluster with the settings of a row.
struct HuntedCuts {
  RowIndex row{};
  /// A clause.
  UserText title;
};

enum class Purpose : std::uint8_t {
  choose,  ///< finds the best of the competing settings
  review,  ///< judges the user's settings, and finds the smallest change that passes the rule
};

struct Advice {
  Study study;
  Purpose purpose = Purpose::choose;
  IdVector<RowIndex, Assessment> rows{};
  Finding finding = Finding::incomplete;
  /// The row that the answer describes: the winner, or else the one that came closest.
  RowIndex focus{};
  /// The share of random rates under which each row wins. Empty without a winner.
  IdVector<RowIndex, double> wins{};
  bool has_crash = false, has_partition = false;
  std::uint64_t runs = 0, planned = 0;
  /// Only a search fills the fields from here on. It leaves out runs that cannot change the answer.
  bool is_searched = false;
  std::vector<Remedy> remedies{};
  std::vector<FurtherRun> further{};
  /// The simulations that the search has made, and their events.
  std::uint64_t search_runs = 0, search_events = 0;
  /// The row with the system's defaults. Nothing if they cannot run, and outside of a review.
  std::optional<RowIndex> usual{};
  /// Only in a review. They do not fail the safety step.
  std::vector<HuntedCuts> hunted{};
  /// The winner of the rule, if the focus is a repair of it.
  std::optional<RowIndex> unrepaired{};

  bool is_review() const { return purpose == Purpose::review; }
  bool is_recommended() const { return finding == Finding::recommended; }
};

/// Sums up the runs of a candidate.
Assessment assess(Candidate candidate, const RunsByTrial& runs, const Study& study);

/// Replaces the limits that the catalogue's runs suggest with measured ones.
void apply_limits(const Limits& limits, const Study& study, Assessment& row);

/// Returns the rows with the fewest objections.
std::vector<RowIndex> shortlist(const Advice& advice);
/// Returns the cheapest of them. In a review it is the first one, which needs the smallest change.
RowIndex leading_row(const Advice& advice);
Finding finding_of(const Advice& advice);

/// Applies the rule to the rows, and sets `finding`, `focus` and `wins`. Requires at least one row.
void apply_rule(Advice& advice);

using GridRuns = IdVector<RowIndex, RunsByTrial>;
/// Also sets the study's duration of a full stop.
GridRuns stored_grid(Study& study, const batch::Prepared& prepared, const batch::Store& store);
/// Sets the duration of a full stop to the mean of its runs, unless the user has set it.
void measure_full_stop(const std::vector<Outcome>& runs, Study& study);
/// Assesses the candidates of the plan. `grid` may be empty.
Advice assess_all(Study study, const batch::Prepared& prepared, const GridRuns& grid);

/// Reads the runs that are there, and applies the rule.
Advice advice_for(Study study, const batch::Prepared& prepared, const batch::Store& store);

/// Returns the rows that differ from the focus only in their strategy, the best first.
std::vector<RowIndex> other_strategies(const Advice& advice);
/// Returns the rows with the strategy of the focus, in the order of the plan. The focus is among them.
std::vector<RowIndex> same_strategy(const Advice& advice);
/// Returns the row with the user's present settings, if there is one.
std::optional<RowIndex> present_row(const Advice& advice);
/// If the focus fails over too slowly: the slowest row of its strategy that is fast enough, or else the
/// fastest.
std::optional<RowIndex> fast_row(const Advice& advice);
/// Returns the focus, the other strategies, up to eight other timeouts, and the present settings.
std::vector<RowIndex> matrix_columns(const Advice& advice);

}  // namespace netsplit::advice
