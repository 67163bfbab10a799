#include "sim/clusters/advice/search/search.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/advice/search/limits.hpp"
#include "sim/clusters/advice/search/remedies.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

/// Unlike all_of, it asks about every item, so that all their runs are ordered at once.
template <class Index, class Ask>
bool all_done(const std::vector<Index>& items, Ask ask) {
  return std::ranges::count_if(items, ask) == std::ssize(items);
}

std::vector<RowIndex> joined_rows(std::vector<RowIndex> rows, const std::vector<RowIndex>& more) {
  rows.append_range(more);
  return rows;
}

}  // namespace

Search::Search(Study study, const batch::Prepared& prepared, const Registry& registry,
               const SearchOptions& options)
    : prepared_(prepared),
      registry_(registry),
      cache_(std::move(study), prepared, registry, options.grid),
      is_exhaustive_(options.is_exhaustive),
      only_compares_(options.only_compares),
      gate_(cache_.faults_that([&](const Fault& fault) {
        return fault.must_survive || fault.demand ||
               fault.longest == safe_pause(cache_.study().longest_pause);
      })),
      priced_(cache_.faults_that([](const Fault& fault) {
        return (fault.kind != FaultKind::restart && !fault.is_aside) || fault.per_year > 0;
      })),
      counted_(cache_.faults_that([](const Fault& fault) { return !fault.is_aside; })) {
  cache_.advice().purpose = options.purpose;
  if (!cache_.advice().is_review()) {
    INVARIANT(options.defaults == config::Parameters{} && options.changes.empty(),
              "only a review has defaults and changes");
    return;
  }
  INVARIANT(cache_.advice().rows.size() == 1, "the plan of a review has only the user's settings");
  for (const config::Parameters& settings : options.changes)
    if (const auto row = cache_.propose(settings, kOwnRow))
      cache_.advice().rows[*row].candidate.is_variation = false;
  INVARIANT(!only_compares_ || options.changes.size() == 1, "a comparison has one change");
  if (!only_compares_) cache_.advice().usual = cache_.add(options.defaults);
}

std::vector<RunOrder> Search::next(unsigned workers) {
  while (stage_ != Stage::done)
    if (!advance()) return cache_.orders(is_exhaustive_, workers);
  return {};
}

void Search::choose(RowIndex row) {
  INVARIANT(stage_ == Stage::done && row < cache_.advice().rows.next_id(), "a choice follows a whole search");
  chosen_ = row;
  stage_ = Stage::rank;
}

/// A stage is over when it has all its runs, and a further pass has asked for none.
bool Search::advance() {
  const std::uint64_t revision = cache_.revision();
  const auto examine_all = [&] {
    const bool has_described = all_done(described(), [&](RowIndex row) { return examine(row); });
    // The table of timeouts has the safe pause of each.
    return (cache_.advice().is_review() ||
            all_done(same_strategy(cache_.advice()),
                     [&](RowIndex row) { return find_doubling(cache_, row); })) &&
           has_described;
  };
  if (stage_ == Stage::full_stop && !time_full_stop()) return false;
  if (stage_ == Stage::own && only_compares_) return compare_with_change();
  if (stage_ == Stage::own && !run_own_settings()) return false;
  if (stage_ == Stage::rank && !rank()) return false;
  if (stage_ >= Stage::examine && !(repair() && examine_all())) return false;
  if (stage_ == Stage::remedies && !(add_remedies() && run_shown_faults())) return false;
  if (cache_.revision() != revision) return true;
  if (stage_ == Stage::rank) ranked_ = cache_.advice();
  const bool is_refuted =
      stage_ > Stage::rank && !chosen_ && !std::ranges::contains(shortlist(cache_.advice()), ranked_.focus);
  stage_ = is_refuted ? Stage::rank : static_cast<Stage>(static_cast<int>(stage_) + 1);
  if (stage_ == Stage::done) finish();
  return true;
}

/// The outage of every other full stop depends on it.
bool Search::time_full_stop() {
  const FaultList faults = cache_.faults_that([](const Fault& fault) { return fault.name == kFullStop; });
  if (faults.empty() || cache_.study().times.is_restart_measured) return true;
  const RowIndex row = leading_row(cache_.advice());
  if (!cache_.need(row, faults, 1)) return false;
  std::vector<Outcome> runs;
  for (const TrialIndex trial : cache_.trials_of(faults.front()))
    runs.push_back(cache_.runs(row, trial).front());
  measure_full_stop(runs, cache_.advice().study);
  return true;
}

/// A review shows a first result from these runs. The defaults can excuse a fault, so they meet it too.
bool Search::run_own_settings() {
  if (!cache_.advice().is_review()) return true;
  const std::optional<RowIndex> usual = cache_.advice().usual;
  const auto run_defaults = [&](FaultIndex f) {
    return !usual || !cache_.row(kOwnRow).cells[f].has_split_brain() ||
           !rules_of(cache_.study()).excuses_defaults || cache_.need(*usual, {f}, 1);
  };
  if (!cache_.need(kOwnRow, counted_, 1) || !all_done(counted_, run_defaults)) return false;
  first_ = cache_.advice();
  return true;
}

/// A review takes the first change that passes, so it tests one at a time.
std::vector<RowIndex> Search::contenders() {
  const Advice& advice = cache_.advice();
  return advice.is_review() ? std::vector{advice.focus} : shortlist(advice);
}

std::vector<RowIndex> Search::compared() {
  const Advice& advice = cache_.advice();
  return advice.is_review() ? std::vector<RowIndex>{}
                            : joined_rows(same_strategy(advice), other_strategies(advice));
}

/// The contenders that more seeds could make the winner.
std::vector<RowIndex> Search::finalists() {
  // A row with more changes must save 10 %, and one with fewer may cost more. The rest is room for chance.
  constexpr double kWithMoreChanges = 1.05, kWithFewerChanges = 2;
  const Advice& advice = cache_.advice();
  const Assessment& leader = advice.rows[advice.focus];
  std::vector<RowIndex> rows = contenders();
  std::erase_if(rows, [&](RowIndex r) {
    const Assessment& row = advice.rows[r];
    return row.minutes_a_year >
           leader.minutes_a_year *
               (row.candidate.changes > leader.candidate.changes ? kWithMoreChanges : kWithFewerChanges);
  });
  return rows;
}

/// Runs can only add objections to a row. So a row that has too many after a few runs cannot win.
bool Search::rank() {
  Advice& advice = cache_.advice();
  advice.focus = chosen_.value_or(leading_row(advice));
  std::vector<RowIndex> all, passing = contenders();
  for (const RowIndex r : advice.rows.ids())
    if (!advice.rows[r].candidate.is_variation) all.push_back(r);
  std::erase_if(passing, [&](RowIndex r) { return !advice.rows[r].passes(); });
  // Strategies share a run only if they order it together.
  const std::vector<RowIndex> tables = compared();
  const std::tuple<std::vector<RowIndex>, FaultList, std::size_t> steps[] = {
      {all, counted_, is_exhaustive_ ? cache_.seeds() : 0},
      {advice.is_review() ? contenders() : all, gate_, 1},
      {joined_rows(contenders(), tables), priced_, 1},
      {joined_rows(passing, tables), counted_, 1},
      {joined_rows(finalists(), tables), priced_, cache_.seeds()},
      {tables, cache_.study().faults.ids(), cache_.seeds()},
      {{advice.focus}, counted_, cache_.seeds()}};
  const std::uint64_t revision = cache_.revision();
  for (const auto& step : steps) {
    if (!all_done(std::get<0>(step),
                  [&](RowIndex r) { return cache_.need(r, std::get<1>(step), std::get<2>(step)); }))
      return false;
    if (cache_.revision() != revision) break;
  }
  return true;
}

/// Moves the focus to a variation of the winner that has fewer split brains after restarts.
bool Search::repair() {
  const Candidate winner = cache_.row(ranked_.focus).candidate;
  if (winner.configurations.size() > 1) return true;
  RowIndex best = ranked_.focus;
  for (const Variation& variation : subject_of(cache_.study().system).variations(winner, cache_.study())) {
    if (!variation.is_repair) continue;
    // Each repair keeps those before it.
    config::Parameters settings = variation.settings;
    settings.values.merge(config::Values(cache_.row(best).candidate.settings.values));
    const auto row = cache_.propose(settings, best);
    if (!row) continue;
    if (!cache_.need(*row, counted_, cache_.seeds())) return false;
    if (cache_.row(*row).restart_splits >= cache_.row(best).restart_splits) continue;
    Advice& advice = cache_.advice();
    advice.focus = best = *row;
    advice.rows[best].candidate.label = winner.label;
    advice.rows[best].candidate.timeouts = winner.timeouts;
  }
  return true;
}

std::vector<RowIndex> Search::described() {
  const Advice& advice = cache_.advice();
  std::vector<RowIndex> rows{advice.focus};
  for (const std::optional<RowIndex>& row : {present_row(advice), fast_row(advice)})
    if (row && !std::ranges::contains(rows, *row)) rows.push_back(*row);
  return rows;
}

bool Search::examine(RowIndex row) {
  const FaultList aside = cache_.faults_that([](const Fault& fault) { return fault.is_aside; });
  if (!cache_.need(row, counted_, cache_.seeds()) ||
      (row == cache_.advice().focus &&
       !cache_.need(row, aside, cache_.advice().is_review() ? 1 : cache_.seeds())))
    return false;
  const auto deepen = [&](FaultIndex f) {
    const bool has_goal = cache_.study().goal.contains(Demand::failover);
    const bool depends_on_phases = !rules_of(cache_.study()).has_one_timeout;
    const bool times_failover = cache_.study().faults[f].must_survive && (has_goal || depends_on_phases);
    // Without a goal, the first fault stands for all.
    const bool needs_more = times_failover && depends_on_phases && (f == FaultIndex{0} || has_goal);
    const Cell& cell = cache_.row(row).cells[f];
    return !(cell.varies || cell.has_near_miss || times_failover) ||
           cache_.need_runs(row, f, (needs_more ? 4 : 1) * kVaryingRuns);
  };
  return all_done(counted_, deepen) && find_limits(cache_, row);
}

bool Search::add_remedies() {
  cache_.advice().remedies.clear();
  const RowIndex focus = cache_.advice().focus, present = present_row(cache_.advice()).value_or(focus);
  if (present != focus && !(find_price(cache_, present, focus) && find_price(cache_, focus, present)))
    return false;
  const bool has_focus = find_remedies(cache_, focus);
  if (!cache_.advice().is_review()) return has_focus;
  const std::optional<RowIndex> usual = cache_.advice().usual;
  const auto run_defaults = [&](FaultIndex f) {
    return !usual || cache_.row(present).cells[f].ending() < Ending::degraded ||
           cache_.need(*usual, {f}, cache_.runs(present, cache_.trials_of(f).front()).size());
  };
  return all_done(counted_, run_defaults) && (present == focus || find_remedies(cache_, present)) &&
         has_focus;
}

/// A fault that is only shown compares the settings, so each described or competing one meets it.
bool Search::run_shown_faults() {
  const FaultList faults = cache_.faults_that(
      [](const Fault& fault) { return fault.is_aside && fault.kind != FaultKind::restart; });
  const Advice& advice = cache_.advice();
  const std::vector<RowIndex> in_full = described();
  std::vector<RowIndex> rows = in_full;
  for (const RowIndex r : advice.rows.ids())
    if (!advice.is_review() && !advice.rows[r].candidate.is_variation) rows.push_back(r);
  return all_done(rows, [&](RowIndex row) {
    const bool has_lost =
        !is_exhaustive_ && !cache_.row(row).passes() && !std::ranges::contains(in_full, row);
    return cache_.need(row, faults, has_lost ? 1 : cache_.seeds());
  });
}

/// Makes the same runs for the table as a whole review. The change is the row after the user's, and is
/// missing if its keys cannot be recommended.
bool Search::compare_with_change() {
  const std::uint64_t revision = cache_.revision();
  const RowIndex change{cache_.advice().rows.size() - 1};
  cache_.advice().focus = change;
  if (change != kOwnRow &&
      !(all_done(std::vector{kOwnRow, change}, [&](RowIndex row) { return examine(row); }) &&
        find_price(cache_, kOwnRow, change) && find_price(cache_, change, kOwnRow)))
    return false;
  if (cache_.revision() == revision) stage_ = Stage::done;
  return true;
}

void Search::finish() {
  Advice& advice = cache_.advice();
  for (const FaultIndex f : counted_)
    INVARIANT(cache_.trials_of(f).empty() || advice.rows[advice.focus].cells[f].worst,
              "the answer's setting has met each fault that counts");
  for (const Remedy& remedy : advice.remedies)
    INVARIANT(remedy.by != remedy.of && advice.rows[remedy.by].cells[remedy.fault].worst,
              "a remedy is another setting, and has met its fault");
  advice.finding = finding_of(advice);
  if (advice.is_review()) return;
  if (advice.focus != ranked_.focus) advice.unrepaired = ranked_.focus;
  for (const RowIndex r : compared())
    for (const FaultIndex f : advice.study.faults.ids())
      INVARIANT(advice.rows[r].cells[f].equal.count == advice.rows[advice.focus].cells[f].equal.count,
                "rows that are compared have the same runs");
  if (!advice.is_recommended()) return;
  apply_rule(ranked_);
  advice.wins = ranked_.wins;
  advice.wins.resize(advice.rows.size());
  std::swap(advice.wins[ranked_.focus], advice.wins[advice.focus]);
}

}  // namespace netsplit::advice
