#include "sim/clusters/advice/search/run_cache.hpp"

#include <algorithm>
#include <tuple>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/trials.hpp"

namespace netsplit::advice {
namespace {

/// A longer order saves little more, and delays the progress line.
constexpr std::size_t kMostTrialsInOrder = 32;
/// With fewer orders, a worker waits long for the others at the end of a round.
constexpr std::size_t kOrdersPerWorker = 2;

}  // namespace

RunCache::RunCache(Study study, const batch::Prepared& prepared, const Registry& registry,
                   const GridRuns& grid)
    : prepared_(prepared),
      registry_(registry),
      endings_(prepared.measures),
      advice_(assess_all(std::move(study), prepared, grid)),
      rows_(advice_.rows.size(), {RunsByTrial(advice_.study.trials.size())}),
      trials_(advice_.study.faults.size()) {
  advice_.is_searched = true;
  std::map<std::string, std::size_t> starts;
  for (const TrialIndex t : advice_.study.trials.ids()) {
    std::string start = calm_start_of(prepared.scenarios[t.index()].tree, advice_.study.trials[t]);
    calm_starts_.push_back(starts.emplace(std::move(start), starts.size()).first->second);
    trials_[advice_.study.trials[t].fault].push_back(t);
    for (const RowIndex r : grid.ids()) {
      // find() counts through the conditions first.
      rows_[r].runs[t] = grid[r][t];
      std::ranges::stable_sort(rows_[r].runs[t], {}, &Outcome::seed);
      for (RunKey key = key_of(r, t); key.seed < seeds(); ++key.seed) results_[key] = grid[r][t][key.seed];
    }
  }
}

Advice& RunCache::advice() {
  for (const RowIndex r : rows_.ids()) {
    if (!std::exchange(rows_[r].is_stale, false)) continue;
    advice_.rows[r] = assess(advice_.rows[r].candidate, rows_[r].runs, study());
    apply_limits(rows_[r].limits, study(), advice_.rows[r]);
  }
  return advice_;
}

std::optional<RowIndex> RunCache::propose(const config::Parameters& settings, RowIndex from) {
  const config::Parameters& present = advice_.rows[from].candidate.settings;
  if (!subject_of(study().system).key_changes(settings, &present, study()).can_be_recommended()) return {};
  return add(settings);
}

std::optional<RowIndex> RunCache::add(const config::Parameters& settings) {
  for (const RowIndex r : rows_.ids())
    if (advice_.rows[r].candidate.settings == settings) return r;
  // Warnings depend on the number of members, so one scenario of each size shows them all.
  Study sample = study();
  sample.trials.clear();
  batch::Plan plan;
  for (const TrialIndex t : study().trials.ids()) {
    if (std::ranges::contains(sample.trials, study().trials[t].members, &Trial::members)) continue;
    sample.trials.push_back(study().trials[t]);
    plan.scenarios.push_back(prepared_.plan.scenarios[t.index()]);
  }
  plan.sets = sets_of(settings, TrialIndex{0});
  // The warnings of a study name no group.
  plan.study = Json::object();
  Problems problems;
  const auto prepared = batch::prepare(std::move(plan), registry_, problems);
  if (!prepared) return {};
  Candidate candidate = candidates_of(sample, *prepared).front();
  candidate.settings = settings;
  candidate.configurations.clear();
  candidate.is_variation = true;
  const RowIndex row = rows_.next_id();
  INVARIANT(row == advice_.rows.next_id(), "each row of the advice has its runs");
  rows_.push_back({RunsByTrial(study().trials.size())});
  advice_.rows.push_back(assess(std::move(candidate), rows_.back().runs, study()));
  return row;
}

void RunCache::set_limits(RowIndex row, const Limits& limits) {
  rows_[row].limits = limits;
  apply_limits(limits, study(), advice_.rows[row]);
}

std::size_t RunCache::seeds_for(std::size_t runs, std::size_t trials) const {
  const std::size_t each = trials * (study().members() <= 12 ? 1 : study().members() <= 24 ? 2 : 4);
  return (runs + each - 1) / std::max<std::size_t>(each, 1);
}

std::size_t RunCache::conditions(RowIndex row) const {
  return std::max<std::size_t>(advice_.rows[row].candidate.configurations.size(), 1);
}

std::vector<std::string> RunCache::sets_of(const config::Parameters& settings, TrialIndex trial) const {
  const Trial& own = study().trials[trial];
  return subject_of(study().system)
      .sets_for(settings, study().faults[own.fault], own, prepared_.scenarios[trial.index()].tree);
}

RunCache::RunKey RunCache::key_of(RowIndex row, TrialIndex trial) {
  const auto [known, is_new] = rows_[row].keys.emplace(trial, RunKey{trial});
  if (!is_new) return known->second;
  const auto number_of = [&](const config::Parameters& settings) {
    return known_sets_.emplace(sets_of(settings, trial), known_sets_.size()).first->second;
  };
  const Candidate& candidate = advice_.rows[row].candidate;
  config::Parameters shared = candidate.settings;
  // A timer, an operator or a user's program cannot be asked beside another strategy.
  if (candidate.availability <= Availability::needs_lease) shared = {.values = candidate.settings.values};
  known->second.family = number_of(shared);
  known->second.sets = number_of(candidate.settings);
  return known->second;
}

const Outcome* RunCache::find(RowIndex row, TrialIndex trial, std::size_t number, Duration lasts) {
  RunKey key = key_of(row, trial);
  key.seed = number / conditions(row);
  key.condition = number % conditions(row);
  key.lasts_ns = lasts.count();
  if (const auto found = results_.find(key); found != results_.end()) return &found->second;
  missing_.emplace(key, row);
  return nullptr;
}

bool RunCache::need(RowIndex row, const FaultList& faults, std::size_t seeds) {
  bool has_all = true;
  for (const FaultIndex fault : faults)
    for (const TrialIndex trial : trials_[fault]) {
      std::vector<Outcome>& runs = rows_[row].runs[trial];
      for (std::size_t number = runs.size(); number < seeds * conditions(row); ++number) {
        const Outcome* const found = find(row, trial, number, Duration{0});
        has_all = has_all && found != nullptr;
        if (found == nullptr || number != runs.size()) continue;
        runs.push_back(*found);
        rows_[row].is_stale = true;
        ++revision_;
      }
    }
  return has_all;
}

bool RunCache::need_runs(RowIndex row, FaultIndex fault, std::size_t runs) {
  return need(row, {fault}, std::max(seeds(), seeds_for(runs, trials_[fault].size())));
}

std::optional<std::vector<Outcome>> RunCache::probe(RowIndex row, const std::vector<TrialIndex>& trials,
                                                    Duration lasts, std::size_t seeds) {
  std::vector<Outcome> runs;
  for (const TrialIndex trial : trials)
    for (std::size_t number = 0; number < seeds * conditions(row); ++number)
      if (const Outcome* const found = find(row, trial, number, lasts)) runs.push_back(*found);
  if (runs.size() < trials.size() * seeds * conditions(row)) return {};
  return runs;
}

std::vector<std::string> RunCache::lasting_sets(const RunKey& key) const {
  if (key.lasts_ns == 0) return {};
  return lasting(prepared_.scenarios[key.trial.index()].tree, study().fault_of(key.trial),
                 Duration{key.lasts_ns});
}

std::uint64_t RunCache::number_run(const RunKey& key, RowIndex row) {
  const Candidate& candidate = advice_.rows[row].candidate;
  Overrides overrides{prepared_.plan.seeds.first + key.seed, {}, ""};
  if (candidate.configurations.empty()) {
    overrides.sets = sets_of(candidate.settings, key.trial);
  } else {
    const std::size_t configuration =
        key.trial.index() * prepared_.configurations_each() + candidate.configurations[key.condition];
    if (key.seed < seeds() && key.lasts_ns == 0) return configuration * seeds() + key.seed;
    overrides.sets = prepared_.configurations[configuration].overrides.sets;
  }
  std::ranges::copy(lasting_sets(key), std::back_inserter(overrides.sets));
  advice_.further.push_back({key.trial, std::move(overrides)});
  return prepared_.rows() + advice_.further.size() - 1;
}

std::vector<RunCache::Family> RunCache::take_missing(bool are_whole) {
  std::vector<Family> families;
  for (const auto& [key, row] : std::exchange(missing_, {})) {
    const std::uint64_t run = number_run(key, row);
    const bool is_whole = are_whole && run < prepared_.rows();
    RunKey before = families.empty() ? key : families.back().back().key;
    before.sets = key.sets;
    if (families.empty() || before != key || is_whole || families.back().back().is_whole)
      families.emplace_back();
    families.back().push_back({key, run, is_whole});
  }
  return families;
}

std::vector<RunOrder> RunCache::orders(bool are_whole, unsigned workers) {
  const std::vector<Family> families = take_missing(are_whole);
  const std::size_t most_trials = std::clamp<std::size_t>(
      families.size() / (kOrdersPerWorker * std::max(workers, 1U)), 1, kMostTrialsInOrder);
  std::vector<RunOrder> orders;
  ordered_.clear();
  // The last order of each calm start, seed and list of settings.
  std::map<std::tuple<std::size_t, std::size_t, std::vector<std::vector<std::string>>>, std::size_t> open;
  for (const Family& family : families) {
    const RunKey& key = family.front().key;
    TrialOrder trial{key.trial, {}, family.front().is_whole};
    for (const Ordered& one : family)
      trial.settings.push_back(source_of({.run = one.run}, advice_, prepared_).overrides.sets);
    auto calm_settings = trial.settings;
    for (std::vector<std::string>& sets : calm_settings) sets.resize(sets.size() - lasting_sets(key).size());
    const auto [order, is_new] =
        open.emplace(std::tuple(calm_starts_[key.trial], key.seed, std::move(calm_settings)), orders.size());
    if (is_new || orders[order->second].trials.size() == most_trials) {
      order->second = orders.size();
      orders.push_back({prepared_.plan.seeds.first + key.seed});
      ordered_.emplace_back();
    }
    orders[order->second].trials.push_back(std::move(trial));
    std::ranges::copy(family, std::back_inserter(ordered_[order->second]));
  }
  return orders;
}

void RunCache::take(std::size_t order, const RunResult& result) {
  INVARIANT(order < ordered_.size() && result.rows.size() <= ordered_[order].size(),
            "a result belongs to an order of the last round");
  advice_.search_runs += result.simulations;
  advice_.search_events += result.events;
  for (std::size_t s = 0; s < result.rows.size(); ++s) {
    const Ordered& ordered = ordered_[order][s];
    const auto value_at = [&](std::uint32_t measure) -> std::optional<std::int64_t> {
      for (const auto& [own, value] : result.rows[s].values)
        if (own == measure) return value;
      if (prepared_.measures[measure].is_zero_if_absent) return 0;
      return {};
    };
    const auto value = [&](std::string_view name) {
      const auto known = prepared_.measure_by_name.find(name);
      return known == prepared_.measure_by_name.end() ? std::nullopt : value_at(known->second);
    };
    Outcome& outcome = results_[ordered.key] =
        subject_of(study().system)
            .outcome({endings_.read(value_at), value}, study().trials[ordered.key.trial], study());
    outcome.run = ordered.run;
    outcome.seed = ordered.key.seed;
  }
}

}  // namespace netsplit::advice
