#include "sim/clusters/advice/comparison.hpp"

#include <algorithm>
#include <tuple>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/report/measures/worsening.hpp"

namespace netsplit::advice {
namespace {

/// An outcome is rare if at most one of so many runs is as bad.
constexpr std::size_t kRareOneIn = 10;
/// Smaller differences can come from the seeds. Unit: seconds.
constexpr double kLeastLonger = 3;
/// A harm is more frequent if its share of so many runs differs by so many points. A doubtful loss counts,
/// and a doubtful gain does not. A row that shows a gain names even a small loss.
constexpr std::size_t kRunsForShares = 20, kPointsOfLoss = 15, kPointsOfGain = 30, kPointsBesideGain = 5;

Place place_of(const Trial& trial, const Study& study) {
  if (trial.hits_oldest) return Place::primary;
  return trial.hit == 0 && rules_of(study).has_primary ? Place::arbiter : Place::replica;
}

/// Returns a case for each place that the fault hits, or the whole fault if it has one place.
std::vector<Case> places_of(FaultIndex fault, const Study& study) {
  std::vector<Case> cases;
  for (const Place place : {Place::primary, Place::replica, Place::arbiter})
    if (!trials_in({fault, place}, study).empty()) cases.push_back({fault, place});
  return cases.size() > 1 ? cases : std::vector<Case>{{fault}};
}

/// Leaves out the seeds that `other` has not run.
std::vector<Outcome> shared_runs(const Assessment& row, const Assessment& other, const Case& one,
                                 const Study& study) {
  std::vector<Outcome> runs;
  for (const TrialIndex trial : trials_in(one, study))
    std::copy_n(row.runs[trial].begin(), std::min(row.runs[trial].size(), other.runs[trial].size()),
                std::back_inserter(runs));
  return runs;
}

std::vector<Outcome> runs_in(const Assessment& row, const Case& one, const Study& study) {
  return shared_runs(row, row, one, study);
}

/// Returns the worst run, with the worst value of each harm. Requires a run.
Outcome worst_of(const std::vector<Outcome>& runs) {
  Outcome worst = std::ranges::min(runs, is_worse);
  worst.outage = 0;
  for (const Outcome& run : runs) {
    worst.lost = std::max(worst.lost, run.lost);
    if (run.ending == worst.ending) worst.split = std::max(worst.split, run.split);
    worst.failover = std::max(worst.failover, run.failover);
    worst.loses_all = worst.loses_all || run.loses_all;
    worst.has_two_writers = worst.has_two_writers || run.has_two_writers;
    worst.awaits_repair = worst.awaits_repair || run.awaits_repair;
    if (!run.awaits_repair) worst.outage = std::max(worst.outage, run.outage);
  }
  return worst;
}

/// Whether both have the same harmful ending, and `one` has it in more runs by so many points.
bool is_more_frequent(const Result& one, const Result& other, std::size_t points) {
  return one.usual.ending == other.usual.ending && one.usual.ending >= Ending::degraded &&
         std::min(one.runs, other.runs) >= kRunsForShares &&
         100 * one.like_usual / one.runs >= 100 * other.like_usual / other.runs + points;
}

/// Requires a run.
Result summed_up(const std::vector<Outcome>& runs) {
  const std::size_t most_rare = runs.size() / kRareOneIn;
  std::vector<Outcome> usual, rare;
  for (const Outcome& run : runs) {
    const auto as_bad =
        std::ranges::count_if(runs, [&](const Outcome& other) { return !has_more_harm(run, other); });
    (static_cast<std::size_t>(as_bad) <= most_rare ? rare : usual).push_back(run);
  }
  // Outcomes that are rare one by one can be frequent together.
  if (rare.size() > most_rare || (!rare.empty() && !has_more_harm(worst_of(rare), worst_of(usual)))) {
    usual = runs;
    rare.clear();
  }
  Result result{
      .usual = worst_of(usual), .runs = runs.size(), .rare_runs = rare.size(), .worst = worst_of(runs)};
  result.like_usual =
      static_cast<std::size_t>(std::ranges::count(usual, result.usual.ending, &Outcome::ending));
  if (!rare.empty()) result.rare = worst_of(rare);
  INVARIANT(result.like_usual > 0 && result.rare_runs * kRareOneIn <= result.runs, "most runs are usual");
  return result;
}

Growth growth(const Result& from, const Result& to, std::size_t points) {
  if (ends_worse(to.usual, from.usual) || ends_worse(to.worst, from.worst) ||
      is_more_frequent(to, from, points))
    return Growth::ending;
  return has_more_harm(to.usual, from.usual) || has_more_harm(to.worst, from.worst) ? Growth::outage
                                                                                    : Growth::none;
}

bool stops_service(const Outcome& run) { return run.has_stopped || run.ending == Ending::stalled; }

}  // namespace

std::vector<TrialIndex> trials_in(const Case& one, const Study& study) {
  std::vector<TrialIndex> trials = study.trials.ids();
  std::erase_if(trials, [&](TrialIndex t) {
    return study.trials[t].fault != one.fault ||
           (one.place != Place::anywhere && place_of(study.trials[t], study) != one.place);
  });
  return trials;
}

Case worst_case(const Assessment& row, FaultIndex fault, const Study& study) {
  if (!rules_of(study).has_primary) return {fault};
  std::vector<Case> cases = places_of(fault, study);
  std::erase_if(cases, [&](const Case& one) {
    return !std::ranges::contains(runs_in(row, one, study), row.cells[fault].ending(), &Outcome::ending);
  });
  return cases.size() == 1 ? cases.front() : Case{fault};
}

std::optional<Result> result_of(const Assessment& row, const Case& one, const Study& study) {
  const std::vector<Outcome> runs = runs_in(row, one, study);
  return runs.empty() ? std::nullopt : std::optional(summed_up(runs));
}

bool is_clearly_longer(double one, double other) { return is_clearly_more(one, other, kLeastLonger); }

double waiting_time(const Outcome& outcome) {
  return outcome.outage > 0 || outcome.awaits_repair ? outcome.outage : outcome.failover.value_or(0);
}

bool ends_worse(const Outcome& one, const Outcome& other) {
  const bool has_same_rank = rank_of(one.ending) == rank_of(other.ending);
  return rank_of(one.ending) > rank_of(other.ending) ||
         (one.ending == Ending::unsafe_at_end && other.ending != one.ending) ||
         (one.ending == other.ending && one.left < other.left && one.ending < Ending::stopped) ||
         (has_same_rank && one.ending > other.ending && !other.awaits_repair) ||
         (one.lost && (!other.lost || is_clearly_longer(*one.lost, *other.lost))) ||
         (one.awaits_repair && !other.awaits_repair);
}

bool has_more_harm(const Outcome& one, const Outcome& other) {
  return ends_worse(one, other) ||
         (!other.awaits_repair && is_clearly_longer(waiting_time(one), waiting_time(other)));
}

std::optional<Comparison> compare(const Assessment& from, const Assessment& to, const Case& one,
                                  const Study& study) {
  const std::vector<Outcome> before = shared_runs(from, to, one, study);
  if (before.empty()) return {};
  const Result now = summed_up(before), changed = summed_up(runs_in(to, one, study));
  const Growth gain = growth(changed, now, kPointsOfGain);
  return Comparison{one, now, changed,
                    growth(now, changed, gain == Growth::none ? kPointsOfLoss : kPointsBesideGain), gain};
}

Trend Comparison::trend() const {
  if (loss == Growth::none) return gain == Growth::none ? Trend::same : Trend::better;
  return gain == Growth::none ? Trend::worse : Trend::mixed;
}

std::vector<Comparison> compare(const Assessment& from, const Assessment& to, const Study& study) {
  std::vector<Comparison> all;
  for (const FaultIndex f : study.faults.ids()) {
    if (!has_price(study.faults[f]) || !concerns(study.faults[f], to, study)) continue;
    std::vector<Comparison> places;
    for (const Case& one : places_of(f, study))
      if (const auto comparison = compare(from, to, one, study)) places.push_back(*comparison);
    // The bad runs of one place can hide that another place gets worse.
    const auto whole = rules_of(study).has_primary ? std::nullopt : compare(from, to, {f}, study);
    if (whole && (whole->gets_worse() || std::ranges::none_of(places, &Comparison::gets_worse)))
      all.push_back(*whole);
    else std::ranges::copy(places, std::back_inserter(all));
  }
  return all;
}

std::vector<Comparison> worse_cases(const Assessment& from, const Assessment& to, const Study& study) {
  std::vector<Comparison> cases = compare(from, to, study);
  std::erase_if(cases, [](const Comparison& one) { return !one.gets_worse(); });
  std::ranges::stable_sort(cases, std::greater{}, [&](const Comparison& one) {
    const bool changes_ending = one.loss == Growth::ending;
    return std::tuple(one.loss, changes_ending ? one.changed.worst.ending : Ending::unharmed,
                      changes_ending && study.faults[one.of.fault].must_survive,
                      waiting_time(one.changed.worst) - waiting_time(one.now.worst));
  });
  return cases;
}

std::optional<Comparison> added_single_point(const Assessment& from, const Assessment& to,
                                             const Study& study) {
  for (const Comparison& one : compare(from, to, study))
    if (study.faults[one.of.fault].must_survive && !one.now.worst.awaits_repair &&
        std::ranges::none_of(runs_in(from, one.of, study), stops_service) &&
        std::ranges::any_of(runs_in(to, one.of, study), stops_service))
      return one;
  return {};
}

std::optional<Comparison> price_of_choice(const Advice& advice) {
  if (!advice.is_review() || advice.focus == kOwnRow) return {};
  return added_single_point(advice.rows[kOwnRow], advice.rows[advice.focus], advice.study);
}

}  // namespace netsplit::advice
