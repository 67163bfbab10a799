#pragma once
// Keeps the runs of a search. A question about runs that are missing orders them, and gets no answer. The
// search asks again when their results are in, so its steps are plain functions that never wait.

#include <map>
#include <optional>
#include <vector>

#include "sim/clusters/advice/rule.hpp"
#include "sim/clusters/advice/search/orders.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::advice {

using FaultList = std::vector<FaultIndex>;

class RunCache {
 public:
  /// `grid` has all runs of the plan, or is empty. `prepared` and `registry` must outlive the object.
  RunCache(Study study, const batch::Prepared& prepared, const Registry& registry, const GridRuns& grid);

  /// Its rows sum up the runs that need() has found. add() invalidates references to them.
  Advice& advice();
  const Assessment& row(RowIndex row) { return advice().rows[row]; }
  const Study& study() const { return advice_.study; }
  /// Returns the row with these settings, and adds a variation if there is none. Nothing if they cannot run.
  std::optional<RowIndex> add(const config::Parameters& settings);
  /// The same for a change of row `from`. Nothing if its keys cannot be recommended.
  std::optional<RowIndex> propose(const config::Parameters& settings, RowIndex from);
  void set_limits(RowIndex row, const Limits& limits);

  template <class Is>
  FaultList faults_that(Is is) const {
    FaultList found;
    for (const FaultIndex f : study().faults.ids())
      if (is(study().faults[f])) found.push_back(f);
    return found;
  }
  const std::vector<TrialIndex>& trials_of(FaultIndex fault) const { return trials_[fault]; }
  /// The seeds of the plan.
  std::size_t seeds() const { return static_cast<std::size_t>(prepared_.plan.seeds.count()); }
  /// The seeds that give each of so many trials its part of `runs`. Large clusters get fewer.
  std::size_t seeds_for(std::size_t runs, std::size_t trials) const;

  /// Whether the row has the first `seeds` seeds of every trial of these faults.
  bool need(RowIndex row, const FaultList& faults, std::size_t seeds);
  /// The same for about that many runs of one fault, and at least the seeds of the plan.
  bool need_runs(RowIndex row, FaultIndex fault, std::size_t runs);
  const std::vector<Outcome>& runs(RowIndex row, TrialIndex trial) const { return rows_[row].runs[trial]; }
  /// Runs trials with another duration of their fault. These runs do not count for the row. Requires
  /// Fault::longest.
  std::optional<std::vector<Outcome>> probe(RowIndex row, const std::vector<TrialIndex>& trials,
                                            Duration lasts, std::size_t seeds);
  /// Grows whenever a row gets runs.
  std::uint64_t revision() const { return revision_; }

  /// Hands out the missing runs. `are_whole`: those of the plan are whole and unshared.
  /// Runs with one calm start share an order, as far as `workers` then still have enough orders.
  std::vector<RunOrder> orders(bool are_whole, unsigned workers);
  /// `order` is a position in the last orders(). Requires rows that have finished.
  void take(std::size_t order, const RunResult& result);

 private:
  /// Rows whose settings differ only in ways that do not affect a trial have the same key for it.
  struct RunKey {
    TrialIndex trial{};
    std::size_t seed = 0, condition = 0;
    std::int64_t lasts_ns = 0;
    /// Positions in `known_sets_`: all values of --set without the strategy, and with it.
    std::size_t family = 0, sets = 0;
    friend auto operator<=>(const RunKey&, const RunKey&) = default;
  };
  struct RowRuns {
    RunsByTrial runs;
    std::map<TrialIndex, RunKey> keys{};
    Limits limits{};
    bool is_stale = false;
  };
  struct Ordered {
    RunKey key;
    /// As in Outcome.
    std::uint64_t run = 0;
    bool is_whole = false;
  };

  /// The runs of one TrialOrder.
  using Family = std::vector<Ordered>;

  std::vector<Family> take_missing(bool are_whole);
  std::size_t conditions(RowIndex row) const;
  std::vector<std::string> sets_of(const config::Parameters& settings, TrialIndex trial) const;
  RunKey key_of(RowIndex row, TrialIndex trial);
  /// `number` counts through the conditions first, and then through the seeds. Null if the run is missing.
  const Outcome* find(RowIndex row, TrialIndex trial, std::size_t number, Duration lasts);
  /// The last values of the run's --set. They change only the fault, and the length of the scenario.
  std::vector<std::string> lasting_sets(const RunKey& key) const;
  std::uint64_t number_run(const RunKey& key, RowIndex row);

  const batch::Prepared& prepared_;
  const Registry& registry_;
  EndingReader endings_;
  Advice advice_;
  IdVector<RowIndex, RowRuns> rows_;
  IdVector<FaultIndex, std::vector<TrialIndex>> trials_;
  std::map<std::vector<std::string>, std::size_t> known_sets_;
  /// Trials with the same calm_start_of() have the same number.
  IdVector<TrialIndex, std::size_t> calm_starts_;
  std::map<RunKey, Outcome> results_;
  /// With the first row that has asked for each.
  std::map<RunKey, RowIndex> missing_;
  std::vector<std::vector<Ordered>> ordered_;
  std::uint64_t revision_ = 0;
};

}  // namespace netsplit::advice
