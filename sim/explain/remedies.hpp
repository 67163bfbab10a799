#pragma once
// Repeats a run with changed settings, to find one that cures a failed expectation.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "sim/causes/analysis.hpp"
#include "sim/explain/explanation.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// Moves each lever by a factor of 2, 4 and 8, until the expectation holds.
class RemedySearch {
 public:
  /// `simulation` must be finished and must outlive this object. No run begins after `most_events`.
  /// Only the first `stated` expectations are the user's; a lesson adds others.
  RemedySearch(const Simulation& simulation, ExpectationIndex expectation, std::vector<causes::Lever> levers,
               std::uint64_t most_events, std::size_t stated);

  /// Continues until the last run ends. Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going);
  bool is_over() const { return next_ == levers_.size(); }
  /// In [0, 1].
  double share() const;
  /// The last run of each lever.
  const std::vector<Remedy>& remedies() const { return remedies_; }

 private:
  /// Returns false if the lever cannot move that far.
  bool begin_run();
  bool begin_with_setting(const causes::Lever& lever);
  void judge_run();

  const Simulation& simulation_;
  std::size_t expectation_, stated_;
  std::vector<causes::Lever> levers_;
  std::uint64_t events_left_;
  std::size_t next_ = 0;
  std::int64_t factor_ = 2;
  std::unique_ptr<Simulation> playing_;
  /// The change of the current run.
  Remedy trying_;
  std::vector<Remedy> remedies_;
};

}  // namespace netsplit
