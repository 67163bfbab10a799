#include "sim/clusters/advice/search/remedies.hpp"

#include <algorithm>

#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/advice/search/limits.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

enum class Answer : std::uint8_t { waiting, no, yes };
/// A search that is done may have found nothing.
enum class Progress : std::uint8_t { needs_runs, done };

/// The rows that may help, the preferred one first.
std::vector<RowIndex> rivals_of(RunCache& cache, RowIndex row) {
  const Advice& advice = cache.advice();
  std::vector<RowIndex> rivals{advice.focus};
  const Candidate own = advice.rows[row].candidate;
  for (const RowIndex r : advice.rows.ids()) {
    const Candidate& other = advice.rows[r].candidate;
    const bool is_near = advice.is_review() ? row == kOwnRow
                                            : !own.is_variation && (other.strategy == own.strategy ||
                                                                    other.timeouts == own.timeouts);
    if (is_near && !other.is_variation &&
        subject_of(cache.study().system)
            .key_changes(other.settings, &own.settings, cache.study())
            .can_be_recommended())
      rivals.push_back(r);
  }
  // A variation would run under only one of several conditions.
  if (own.configurations.size() <= 1)
    for (const Variation& variation : subject_of(cache.study().system).variations(own, cache.study()))
      if (const auto added = cache.propose(variation.settings, row)) rivals.push_back(*added);
  std::erase(rivals, row);
  std::ranges::stable_sort(rivals, {}, [&](RowIndex r) {
    const Candidate& other = advice.rows[r].candidate;
    return std::tuple(r != advice.focus, other.availability, other.strategy != own.strategy,
                      other.timeouts != own.timeouts);
  });
  return rivals;
}

/// Whether `other` fails no step of the rule that `own` passes.
bool adds_no_failure(const Assessment& other, const Assessment& own, const Study& study) {
  for (const FaultIndex f : other.cells.ids()) {
    const Cell &after = other.cells[f], &before = own.cells[f];
    if (after.is_unsafe && (!before.is_unsafe || after.ending() > before.ending())) return false;
    if (study.faults[f].must_survive && after.ending() >= Ending::stalled &&
        before.ending() < Ending::stalled)
      return false;
  }
  if (other.candidate.availability > Availability::needs_lease ||
      (!other.candidate.warning.empty() && own.candidate.warning.empty()))
    return false;
  return !own.passes() ||
         (std::ranges::includes(own.missed, other.missed) && other.restart_splits <= own.restart_splits);
}

/// The runs that must be free of a harm. Nothing if the harm is so rare that they could be free of it by
/// chance.
std::optional<std::size_t> confirming_runs(const Cell& harmed, const Cell& helped, const Fault& fault) {
  constexpr std::size_t kMostRuns = 60, kLeastExpected = 6;
  // Where some runs lose members and others do not, a rare run can lose all.
  const bool is_close = fault.kind == FaultKind::network && helped.like_worst < helped.runs;
  if ((!harmed.varies && !is_close) || fault.kind == FaultKind::pause)
    return fault.kind == FaultKind::network ? kVaryingRuns : kVaryingRuns / 2;
  if (kMostRuns * harmed.like_worst < kLeastExpected * harmed.runs) return {};
  return is_close ? 2 * kMostRuns : kMostRuns;
}

/// What the runs of a remedy must be free of.
struct Bound {
  /// This ending, and all worse ones.
  Ending ending = Ending::degraded;
  bool forbids_two_writers = false;

  bool is_broken_by(Ending worst, bool has_two_writers) const {
    return worst >= ending || (forbids_two_writers && has_two_writers);
  }
};

/// Tests whether every run of `remedy.by` keeps the bound. The cheapest test comes first.
Answer confirm(RunCache& cache, const Remedy& remedy, const Bound& bound) {
  const Fault& fault = cache.study().faults[remedy.fault];
  const auto runs = confirming_runs(cache.row(remedy.of).cells[remedy.fault],
                                    cache.row(remedy.by).cells[remedy.fault], fault);
  const auto fails = [&] {
    const Cell& cell = cache.row(remedy.by).cells[remedy.fault];
    return bound.is_broken_by(cell.ending(), cell.has_two_writers) ||
           !adds_no_failure(cache.row(remedy.by), cache.row(remedy.of), cache.study());
  };
  if (!runs || fails()) return Answer::no;
  const std::size_t trials = cache.trials_of(remedy.fault).size();
  const std::size_t seen = cache.seeds(), all = seen + cache.seeds_for(*runs, trials);
  const std::pair<FaultList, std::size_t> steps[] = {
      {{remedy.fault}, 1},
      {cache.faults_that([](const Fault& other) { return other.must_survive || other.demand; }), 1},
      {{remedy.fault}, seen},
      {{remedy.fault}, (2 * seen + all) / 3},
      {{remedy.fault}, all}};
  for (const auto& [faults, seeds] : steps) {
    if (!cache.need(remedy.by, faults, seeds)) return Answer::waiting;
    if (fails()) return Answer::no;
  }
  // Drawn durations rarely come close to the end of their range.
  if (fault.longest > Duration{0}) {
    const auto longest = cache.probe(remedy.by, last_draws(cache, remedy.fault), fault.longest, seen);
    if (!longest) return Answer::waiting;
    if (std::ranges::any_of(*longest, [&](const Outcome& run) {
          return bound.is_broken_by(run.ending, run.has_two_writers);
        }))
      return Answer::no;
  }
  if (!find_price(cache, remedy.of, remedy.by) ||
      (fault.kind == FaultKind::pause && !find_doubling(cache, remedy.by)))
    return Answer::waiting;
  return fails() ? Answer::no : Answer::yes;
}

/// Whether a run of `to` has more harm than the run of `from` with the same seed.
bool has_worse_run(const RunCache& cache, RowIndex from, RowIndex to, FaultIndex fault) {
  for (const TrialIndex trial : cache.trials_of(fault)) {
    const std::vector<Outcome>&before = cache.runs(from, trial), &after = cache.runs(to, trial);
    for (std::size_t run = 0; run < after.size(); ++run) {
      const auto is_better = [&](const Outcome& other) { return has_more_harm(after[run], other); };
      if (run < before.size() ? is_better(before[run]) : std::ranges::all_of(before, is_better)) return true;
    }
  }
  return false;
}

/// Whether the fault ends alike with both rows, but `to` has a far longer outage with the same seeds.
bool is_only_slower(RunCache& cache, RowIndex from, RowIndex to, FaultIndex fault) {
  constexpr double kFarLonger = 1.5;
  const auto both = compare(cache.row(from), cache.row(to), {fault}, cache.study());
  return both && both->loss == Growth::outage && both->changed.runs == both->now.runs &&
         waiting_time(both->changed.worst) > kFarLonger * waiting_time(both->now.worst);
}

/// Adds the first rival that new seeds confirm to Advice::remedies, if there is one.
Progress find_remedy(RunCache& cache, RowIndex row, FaultIndex fault, const std::vector<RowIndex>& rivals) {
  const Ending harm = cache.row(row).cells[fault].ending();
  // Where chance decides, a run with few survivors is close to a full stop.
  const Ending good =
      cache.row(row).cells[fault].varies ? Ending::degraded : std::min(harm, Ending::impaired);
  std::vector<Bound> bounds{{good}};
  // If nothing else helps, even a full stop is better than a split brain, and one writer is better than two.
  if (harm >= Ending::unsafe_for_a_while) bounds.push_back({Ending::unsafe_for_a_while});
  else if (harm == Ending::degraded && cache.row(row).cells[fault].has_two_writers)
    bounds.push_back({Ending::impaired, true});
  for (const Bound& bound : bounds)
    for (const RowIndex rival : rivals) {
      const Remedy remedy{.of = row, .fault = fault, .by = rival};
      switch (confirm(cache, remedy, bound)) {
        case Answer::waiting: return Progress::needs_runs;
        case Answer::yes: cache.advice().remedies.push_back(remedy); return Progress::done;
        case Answer::no: break;
      }
    }
  return Progress::done;
}

}  // namespace

bool find_remedies(RunCache& cache, RowIndex row) {
  const std::vector<RowIndex> rivals = rivals_of(cache, row);
  bool is_done = true;
  for (const Risk& risk : risks_of(cache.advice(), row))
    if (find_remedy(cache, row, risk.fault, rivals) == Progress::needs_runs) is_done = false;
  return is_done;
}

bool find_price(RunCache& cache, RowIndex from, RowIndex to) {
  const FaultList faults = cache.faults_that([](const Fault& fault) { return !fault.is_aside; });
  // One seed shows whether a lost disk costs writes.
  const FaultList aside =
      cache.faults_that([](const Fault& fault) { return fault.is_aside && has_price(fault); });
  const bool has_before = cache.need(from, aside, 1), has_after = cache.need(to, aside, 1);
  if (!cache.need(to, faults, 1) || !has_before || !has_after) return false;
  const auto settle = [&](FaultIndex f) {
    const auto varies = [&](RowIndex row) { return cache.row(row).cells[f].varies; };
    if (!has_worse_run(cache, from, to, f) && !varies(from)) return true;
    const bool depends_on_phases = !rules_of(cache.study()).has_one_timeout;
    if (!depends_on_phases && !varies(from) && is_only_slower(cache, from, to, f)) return true;
    if (!cache.need(to, {f}, cache.seeds())) return false;
    // Where chance decides, both rows need the same seeds, and enough of them.
    if (!has_worse_run(cache, from, to, f) || !(varies(from) || varies(to) || depends_on_phases)) return true;
    const TrialIndex first = cache.trials_of(f).front();
    const std::size_t seeds = std::max({cache.runs(from, first).size(), cache.runs(to, first).size(),
                                        cache.seeds_for(kVaryingRuns, cache.trials_of(f).size())});
    const bool has_former = cache.need(from, {f}, seeds);
    return cache.need(to, {f}, seeds) && has_former;
  };
  return std::ranges::count_if(faults, settle) == std::ssize(faults);
}

}  // namespace netsplit::advice
