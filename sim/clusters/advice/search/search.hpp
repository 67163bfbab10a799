#pragma once
// Finds the advice for a study in stages, without running its whole grid. It hands out runs and takes their
// results. It starts no process and opens no file. docs/reference/review.md describes the stages.

#include "sim/clusters/advice/search/run_cache.hpp"

namespace netsplit::advice {

struct SearchOptions {
  /// All runs of the plan, if a batch has made them.
  GridRuns grid{};
  /// Every competing row runs all faults with all seeds of the plan. These runs are whole and unshared.
  bool is_exhaustive = false;
  /// A review judges the plan's only setting.
  Purpose purpose = Purpose::choose;
  /// Only for a review: the system's defaults, and the changes to try, the smallest first.
  config::Parameters defaults{};
  std::vector<config::Parameters> changes{};
  /// Only for a review with one change: the search makes the runs for its table, and chooses nothing.
  bool only_compares = false;
};

class Search {
 public:
  /// `prepared` and `registry` must outlive the object.
  Search(Study study, const batch::Prepared& prepared, const Registry& registry,
         const SearchOptions& options);

  /// Returns the runs to make now, in any order. Requires the results of the previous call. Empty at the end.
  /// There are enough orders to keep `workers` busy. The results do not depend on that number.
  std::vector<RunOrder> next(unsigned workers);
  /// Makes one of them. It changes nothing, so any thread or a forked process can call it.
  RunResult run(const RunOrder& order) const {
    return carry_out(order, prepared_, cache_.study(), registry_);
  }
  /// `order` is a position in the result of next(). Requires rows that have finished.
  void take(std::size_t order, const RunResult& result) { cache_.take(order, result); }

  /// Continues a search that has ended, with that row as its choice.
  void choose(RowIndex row);
  /// Before the end, its rows have the runs so far.
  const Advice& advice() { return cache_.advice(); }
  /// In a review: the advice when the user's settings had met each fault once. Empty until then.
  const std::optional<Advice>& first_advice() const { return first_; }

 private:
  enum class Stage : std::uint8_t { full_stop, own, rank, examine, remedies, done };

  // These return false while runs are missing.
  bool advance();
  bool time_full_stop();
  bool run_own_settings();
  bool rank();
  bool repair();
  bool examine(RowIndex row);
  bool add_remedies();
  bool run_shown_faults();
  bool compare_with_change();

  std::vector<RowIndex> contenders();
  std::vector<RowIndex> finalists();
  /// The rows that the tables of the answer compare. Empty in a review.
  std::vector<RowIndex> compared();
  /// The rows that the answer describes in full.
  std::vector<RowIndex> described();
  void finish();

  const batch::Prepared& prepared_;
  const Registry& registry_;
  RunCache cache_;
  bool is_exhaustive_, only_compares_;
  /// The faults that reject most settings, those that the cost needs, and all that can be a risk.
  FaultList gate_, priced_, counted_;
  Stage stage_ = Stage::full_stop;
  std::optional<RowIndex> chosen_;
  /// The advice when the winner was chosen.
  Advice ranked_;
  std::optional<Advice> first_;
};

}  // namespace netsplit::advice
