#include "sim/clusters/advice/rule.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

#include "sim/base/math.hpp"
#include "sim/base/random.hpp"
#include "sim/batch/shortlist.hpp"
#include "sim/batch/statistics.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

/// A change of a default must save more than this share of the outage, and more than chance explains.
constexpr double kLeastGain = 0.1;
constexpr int kRateDraws = 1000;
/// Among unsafe rows, a smaller loss counts in steps of so many seconds.
constexpr double kLossStep = 30;
/// A failover within this multiple of the fastest one counts as equally fast.
constexpr double kNearFastest = 1.2;

/// Occurrences in a year.
using FaultRates = IdVector<FaultIndex, double>;

/// Requires at least one run, and a cell that has its worst run.
void add_trial(const std::vector<Outcome>& runs, double share, Cell& cell) {
  const auto count = static_cast<double>(runs.size());
  for (const Outcome& run : runs) {
    ++cell.runs;
    cell.whole += run.ending == Ending::unharmed ? 1U : 0U;
    cell.like_worst += run.ending == cell.worst->ending ? 1U : 0U;
    cell.varies = cell.varies || (run.ending != runs.front().ending && cell.ending() >= Ending::degraded);
    cell.share += run.ending == cell.worst->ending ? share / count : 0;
    cell.all_stay += run.ending == Ending::unharmed ? share / count : 0;
  }
}

/// Adds the runs of a trial that have one of the plan's seeds. A seed has a run for each varied condition.
void add_equal_runs(const std::vector<Outcome>& runs, double share, std::size_t seeds, EqualRuns& equal) {
  const auto is_equal = [&](const Outcome& run) { return run.seed < seeds; };
  const auto count = static_cast<double>(std::ranges::count_if(runs, is_equal));
  std::vector<std::pair<double, double>> sums_and_counts(seeds);
  for (const Outcome& run : runs) {
    if (!is_equal(run)) continue;
    if (!equal.worst || is_worse(run, *equal.worst)) equal.worst = run;
    ++equal.count;
    equal.shares[static_cast<std::size_t>(run.ending)] += share / count;
    equal.stops += run.has_stopped ? share / count : 0;
    equal.outage += share * (run.outage / count);
    sums_and_counts[run.seed].first += run.outage;
    ++sums_and_counts[run.seed].second;
  }
  equal.outages.resize(seeds, 0.0);
  for (std::size_t seed = 0; seed < seeds; ++seed) {
    const auto [sum, of_seed] = sums_and_counts[seed];
    if (of_seed == 0) equal.outages[seed].reset();
    if (equal.outages[seed]) *equal.outages[seed] += share * sum / of_seed;
  }
}

/// All trials draw their start and their phases from the same seed. So only whole seeds are independent.
BySeed minutes_by_seed(const Assessment& row, const FaultRates& rates, std::size_t seeds) {
  BySeed minutes(seeds, 0.0);
  for (const FaultIndex f : rates.ids())
    for (std::size_t seed = 0; seed < seeds && rates[f] > 0; ++seed) {
      const BySeed& outages = row.cells[f].equal.outages;
      const std::optional<double> outage = outages.empty() ? std::nullopt : outages[seed];
      if (!outage) minutes[seed].reset();
      if (minutes[seed]) *minutes[seed] += rates[f] * *outage / 60;
    }
  return minutes;
}

void note_run(const Outcome& run, const Trial& trial, const Study& study, Assessment& row) {
  const FaultIndex f = trial.fault;
  const Fault& fault = study.faults[f];
  if (!row.cells[f].worst || is_worse(run, *row.cells[f].worst)) row.cells[f].worst = run;
  Cell& cell = row.cells[f];
  cell.has_two_writers = cell.has_two_writers || run.has_two_writers;
  cell.has_near_miss = cell.has_near_miss || run.is_near_miss;
  cell.has_lesser_split = cell.has_lesser_split || run.ending == Ending::unsafe_for_a_while;
  if (fault.kind == FaultKind::restart || fault.is_aside || fault.is_only_risk) return;
  cell.awaits_repair = cell.awaits_repair || run.awaits_repair;
  if (!run.awaits_repair && run.outage > (row.longest_outage ? row.longest_outage->outcome.outage : 0))
    row.longest_outage = {f, run};
  row.lost = std::max(row.lost, run.lost);
  const bool is_excused = rules_of(study).has_pause_limit && fault.kind == FaultKind::pause &&
                          run.lasted > in_seconds(safe_pause(study.longest_pause));
  if (run.ending >= Ending::unsafe_for_a_while && !is_excused) {
    row.cells[f].is_unsafe = true;
    // Of several pauses, the safety test is the evidence. It does not depend on a drawn duration.
    if (!row.unsafe ||
        std::pair(run.ending, run.lost) > std::pair(row.unsafe->outcome.ending, row.unsafe->outcome.lost) ||
        (run.ending == row.unsafe->outcome.ending && fault.kind == FaultKind::pause &&
         fault.longest == safe_pause(study.longest_pause)))
      row.unsafe = {f, run};
  }
  if (fault.demand && run.ending != Ending::unharmed) row.missed.insert(*fault.demand);
  if (!fault.must_survive) return;
  if (run.has_stopped || run.ending == Ending::stalled) {
    if (!row.single_point) row.single_point = {f, run};
    row.fragile_sizes.insert(trial.size);
  }
  if (study.goal.contains(Demand::failover) && run.failover > in_seconds(study.goal.at(Demand::failover)))
    row.missed.insert(Demand::failover);
  row.failover = std::max(row.failover, run.failover);
}

void find_pause_limits(std::vector<Outcome> pauses, const Study& study, Assessment& row) {
  std::ranges::sort(
      pauses, {}, [](const Outcome& run) { return std::pair(*run.lasted, run.ending == Ending::unharmed); });
  for (const Outcome& run : pauses) {
    if (!row.pause_fatal)
      (run.ending == Ending::unharmed ? row.pause_survived : row.pause_fatal) = run.lasted;
    // A member that is still paused when its successor starts wakes up with a second singleton.
    if (run.failover && rules_of(study).has_pause_limit && run.ending >= Ending::unsafe_for_a_while)
      row.pause_doubling = std::min(row.pause_doubling.value_or(*run.failover), *run.failover);
  }
}

batch::Objections objections_to(const Assessment& row) {
  const Ending worst = row.unsafe ? row.unsafe->outcome.ending : Ending::unharmed;
  return {.is_unavailable = !row.is_available(),
          .harm = {row.is_safe() ? 0 : 1, static_cast<std::size_t>(worst)},
          .has_single_point = row.single_point.has_value()};
}

/// Returns the row that is nearest to the defaults, among those that no other row is clearly cheaper than.
RowIndex cheapest(const IdVector<RowIndex, Assessment>& rows, const std::vector<RowIndex>& among,
                  const FaultRates& rates) {
  const std::vector<FaultIndex> faults = rates.ids();
  IdVector<RowIndex, double> cost(rows.size());
  IdVector<RowIndex, BySeed> by_seed(rows.size());
  for (const RowIndex r : among) {
    for (const FaultIndex f : faults) cost[r] += rates[f] * rows[r].cells[f].equal.outage;
    by_seed[r] = minutes_by_seed(rows[r], rates, rows[r].minutes.size());
  }
  return std::ranges::min(among, {}, [&](RowIndex r) {
    const bool is_beaten = std::ranges::any_of(among, [&](RowIndex other) {
      if (cost[r] - cost[other] <= kLeastGain * cost[r]) return false;
      const batch::Estimate gain = batch::paired(by_seed[r], by_seed[other]).difference;
      return gain.count < 2 || gain.mean > gain.half_width;
    });
    return std::tuple(is_beaten, rows[r].candidate.changes, cost[r],
                      std::string_view(rows[r].candidate.label));
  });
}

/// Multiplies each rate by a factor from 0.1 to 10, whose logarithm is uniform, and counts the winners.
IdVector<RowIndex, double> wins_under_other_rates(const IdVector<RowIndex, Assessment>& rows,
                                                  const std::vector<RowIndex>& among,
                                                  const FaultRates& rates) {
  IdVector<RowIndex, double> wins(rows.size());
  Stream random(1);
  for (int draw = 0; draw < kRateDraws; ++draw) {
    FaultRates varied = rates;
    for (double& rate : varied) rate *= math::exp((2 * random.unit() - 1) * math::log(10));
    ++wins[cheapest(rows, among, varied)];
  }
  for (double& share : wins) share /= kRateDraws;
  return wins;
}

FaultRates rates_of(const Study& study) {
  FaultRates rates;
  rates.reserve(study.faults.size());
  for (const Fault& fault : study.faults) rates.push_back(fault.per_year);
  return rates;
}

/// Adds the margin. The result stays within a goal that the runs have met.
int promised_within(double measured, Duration goal) {
  constexpr double kPromiseFactor = 1.05, kPromiseSlack = 1;
  const double promised = kPromiseFactor * measured + kPromiseSlack;
  return static_cast<int>(
      std::ceil(measured <= in_seconds(goal) ? std::min(promised, in_seconds(goal)) : promised));
}

template <class Is>
std::vector<RowIndex> rows_that(const Advice& advice, Is is) {
  std::vector<RowIndex> found;
  for (const RowIndex r : advice.rows.ids())
    if ((r == advice.focus || !advice.rows[r].candidate.is_variation) && is(advice.rows[r]))
      found.push_back(r);
  return found;
}

}  // namespace

int promised_seconds(double measured, const Study& study) {
  if (measured <= 0 || !rules_of(study).has_resolver) return static_cast<int>(std::ceil(measured));
  const auto goal = study.goal.find(Demand::failover);
  return promised_within(measured, goal == study.goal.end() ? Duration{0} : goal->second);
}

int promised_loss(double measured, const Study& study) {
  return promised_within(measured, study.may_lose.value_or(Duration{0}));
}

Assessment assess(Candidate candidate, const RunsByTrial& runs, const Study& study) {
  Assessment row{std::move(candidate), IdVector<FaultIndex, Cell>(study.faults.size())};
  row.runs = runs;
  std::vector<Outcome> pauses;
  std::vector<double> latencies;
  for (const TrialIndex t : runs.ids())
    for (const Outcome& run : runs[t]) {
      note_run(run, study.trials[t], study, row);
      if (study.fault_of(t).is_aside) continue;
      if (run.latency) latencies.push_back(*run.latency);
      if (study.fault_of(t).kind == FaultKind::pause && run.lasted) pauses.push_back(run);
    }
  for (const TrialIndex t : runs.ids()) {
    if (runs[t].empty()) row.is_complete = false;
    else add_trial(runs[t], study.trials[t].share, row.cells[study.trials[t].fault]);
    add_equal_runs(runs[t], study.trials[t].share, study.seeds, row.cells[study.trials[t].fault].equal);
    if (runs[t].empty() && study.fault_of(t).per_year > 0) row.has_cost = false;
  }
  for (const FaultIndex f : study.faults.ids()) {
    const Cell& cell = row.cells[f];
    if (study.faults[f].kind == FaultKind::restart && !study.faults[f].is_aside) {
      row.restart_splits += cell.has_split_brain() ? 1U : 0U;
      row.equal_restart_splits += cell.equal.has_split_brain() ? 1U : 0U;
    }
    row.minutes_a_year += study.faults[f].per_year * cell.equal.outage / 60;
    row.stops_a_year += study.faults[f].per_year * cell.equal.stops;
  }
  row.minutes = minutes_by_seed(row, rates_of(study), study.seeds);
  std::ranges::sort(latencies);
  // A primary that has lost its synchronous replica writes faster, so a slow run shows the healthy cluster.
  if (!latencies.empty()) row.latency = latencies[latencies.size() * 9 / 10];
  find_pause_limits(std::move(pauses), study, row);
  return row;
}

void apply_limits(const Limits& limits, const Study& study, Assessment& row) {
  row.limits = limits;
  if (limits.pause && limits.pause->failure) {
    row.pause_survived = limits.pause->passes;
    row.pause_fatal = limits.pause->failure->lasted;
  }
  if (limits.doubling && limits.doubling->failure) row.pause_doubling = limits.doubling->passes;
  for (const auto& [demand, limit] :
       {std::pair(Demand::pause, limits.pause), std::pair(Demand::cut, limits.cut)})
    if (study.goal.contains(demand) && limit && limit->failure &&
        (limit->failure->lasted <= in_seconds(study.goal.at(demand)) ||
         limit->stated < std::floor(in_seconds(study.goal.at(demand)))))
      row.missed.insert(demand);
}

std::vector<RowIndex> shortlist(const Advice& advice) {
  const auto flaws_of = [&](RowIndex r) {
    const Assessment& row = advice.rows[r];
    // A slow failover is the lesser evil, because it costs no member.
    const std::size_t is_slow = row.missed.count(Demand::failover);
    return std::tuple(objections_to(row), row.fragile_sizes.size(),
                      row.unsafe ? static_cast<int>(row.lost.value_or(0) / kLossStep) : 0,
                      row.missed.size() - is_slow, is_slow,
                      row.passes() && !advice.is_review() ? row.equal_restart_splits : 0);
  };
  std::vector<RowIndex> rows =
      rows_that(advice, [](const Assessment& row) { return !row.candidate.is_variation; });
  const auto fewest = flaws_of(std::ranges::min(rows, {}, flaws_of));
  std::erase_if(rows, [&](RowIndex r) { return fewest < flaws_of(r); });
  // If all are too slow, only the fastest come close to the goal.
  const auto failover_of = [&](RowIndex r) { return advice.rows[r].failover.value_or(0); };
  if (const Assessment& first = advice.rows[rows.front()];
      first.passes() && first.missed.contains(Demand::failover)) {
    const double fastest = failover_of(std::ranges::min(rows, {}, failover_of));
    std::erase_if(rows, [&](RowIndex r) { return failover_of(r) > kNearFastest * fastest; });
  }
  return rows;
}

RowIndex leading_row(const Advice& advice) {
  return advice.is_review() ? shortlist(advice).front()
                            : cheapest(advice.rows, shortlist(advice), rates_of(advice.study));
}

Finding finding_of(const Advice& advice) {
  const Assessment& best = advice.rows[advice.focus];
  if (!advice.is_searched && !std::ranges::all_of(advice.rows, &Assessment::is_complete))
    return Finding::incomplete;
  if (!best.is_available()) return Finding::unavailable;
  if (!best.is_safe()) return Finding::unsafe;
  if (best.single_point) return Finding::single_point;
  if (!best.missed.empty()) return Finding::conflict;
  const bool is_about_timeouts = same_strategy(advice).size() > 1 && other_strategies(advice).empty();
  return (advice.has_crash && advice.has_partition) || is_about_timeouts ? Finding::recommended
                                                                         : Finding::untested;
}

void apply_rule(Advice& advice) {
  advice.focus = leading_row(advice);
  advice.finding = finding_of(advice);
  if (advice.is_recommended() && !advice.is_review())
    advice.wins = wins_under_other_rates(advice.rows, shortlist(advice), rates_of(advice.study));
}

void measure_full_stop(const std::vector<Outcome>& runs, Study& study) {
  if (runs.empty() || study.times.is_restart_given) return;
  double sum = 0;
  for (const Outcome& run : runs) sum += run.outage;
  study.times.full_restart = std::chrono::seconds{static_cast<std::int64_t>(sum) / std::ssize(runs)};
  study.times.is_restart_measured = true;
}

GridRuns stored_grid(Study& study, const batch::Prepared& prepared, const batch::Store& store) {
  auto outcomes = read_outcomes(study, prepared, store);
  std::vector<Outcome> stops;
  for (std::size_t c = 0; c < outcomes.size(); ++c)
    if (study.fault_of(TrialIndex{prepared.configurations[c].scenario}).name == kFullStop)
      std::ranges::copy(outcomes[c], std::back_inserter(stops));
  measure_full_stop(stops, study);
  if (study.times.is_restart_measured) outcomes = read_outcomes(study, prepared, store);
  GridRuns grid;
  for (const Candidate& candidate : candidates_of(study, prepared)) {
    auto& runs = grid.emplace_back(study.trials.size());
    for (const TrialIndex t : runs.ids())
      for (const std::size_t c : candidate.configurations)
        std::ranges::copy(outcomes[t.index() * prepared.configurations_each() + c],
                          std::back_inserter(runs[t]));
  }
  return grid;
}

Advice assess_all(Study study, const batch::Prepared& prepared, const GridRuns& grid) {
  Advice advice{std::move(study)};
  const RunsByTrial none(advice.study.trials.size());
  for (Candidate& candidate : candidates_of(advice.study, prepared)) {
    const auto& runs = grid.empty() ? none : grid[advice.rows.next_id()];
    for (const std::vector<Outcome>& of_trial : runs) advice.runs += of_trial.size();
    advice.rows.push_back(assess(std::move(candidate), runs, advice.study));
  }
  for (const batch::Configuration& c : prepared.configurations) {
    const Fault& fault = advice.study.fault_of(TrialIndex{c.scenario});
    if (fault.kind == FaultKind::restart) continue;
    const auto is_long = [&](FaultKind kind) {
      return !rules_of(advice.study).has_endless_faults && fault.must_survive && fault.kind == kind;
    };
    advice.has_crash = advice.has_crash || c.contestant.has_crash || is_long(FaultKind::crash);
    advice.has_partition = advice.has_partition || c.contestant.has_partition || is_long(FaultKind::network);
  }
  advice.planned = prepared.rows();
  return advice;
}

Advice advice_for(Study study, const batch::Prepared& prepared, const batch::Store& store) {
  const GridRuns grid = stored_grid(study, prepared, store);
  Advice advice = assess_all(std::move(study), prepared, grid);
  apply_rule(advice);
  return advice;
}

std::vector<RowIndex> other_strategies(const Advice& advice) {
  const Candidate& focus = advice.rows[advice.focus].candidate;
  auto rows = rows_that(advice, [&](const Assessment& row) {
    return row.candidate.timeouts == focus.timeouts && row.candidate.strategy != focus.strategy;
  });
  std::ranges::sort(rows, {}, [&](RowIndex r) {
    const Assessment& row = advice.rows[r];
    return std::tuple(row.candidate.availability > Availability::needs_lease, !row.passes(),
                      row.minutes_a_year, row.candidate.label);
  });
  return rows;
}

std::vector<RowIndex> same_strategy(const Advice& advice) {
  return rows_that(advice, [&](const Assessment& row) {
    const Assessment& focus = advice.rows[advice.focus];
    return &row == &focus || (row.candidate.strategy == focus.candidate.strategy &&
                              row.candidate.label != focus.candidate.label);
  });
}

std::optional<RowIndex> present_row(const Advice& advice) {
  if (advice.is_review() || advice.study.are_files_safe) return kOwnRow;
  const auto rows = rows_that(advice, [&](const Assessment& row) {
    return std::ranges::all_of(advice.study.present, [&](const std::string& set) {
      return with_set(row.candidate.settings, set) == row.candidate.settings;
    });
  });
  if (advice.study.present.empty() || rows.empty()) return {};
  return rows.front();
}

std::optional<RowIndex> fast_row(const Advice& advice) {
  if (!advice.rows[advice.focus].missed.contains(Demand::failover)) return {};
  return std::ranges::min(same_strategy(advice), {}, [&](RowIndex r) {
    const Assessment& row = advice.rows[r];
    const bool is_slow = row.missed.contains(Demand::failover);
    return std::tuple(!row.failover, is_slow, row.failover.value_or(0) * (is_slow ? 1 : -1));
  });
}

std::vector<RowIndex> matrix_columns(const Advice& advice) {
  constexpr std::size_t kMostTimeouts = 8;
  std::vector<RowIndex> columns = other_strategies(advice), timeouts = same_strategy(advice);
  std::erase(timeouts, advice.focus);
  timeouts.resize(std::min(timeouts.size(), kMostTimeouts));
  columns.insert(columns.begin(), advice.focus);
  columns.append_range(timeouts);
  if (const auto present = present_row(advice); present && !std::ranges::contains(columns, *present))
    columns.push_back(*present);
  return columns;
}

}  // namespace netsplit::advice
