#pragma once
// Repeats a run with changed settings, to find one that cures a failed expectation.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/causes/analysis.hpp"
#include "sim/explain/explanation.hpp"
#include "sim/explain/parameters.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// Moves each lever and each parameter by a factor of 2, 4 and 8, until the expectation holds.
class RemedySearch {
 public:
  /// `simulation` must be finished and must outlive this object. No run begins after `most_events`.
  /// Only the first `stated` expectations are the user's; a lesson adds others.
  RemedySearch(const Simulation& simulation, ExpectationIndex expectation, std::vector<causes::Lever> levers,
               std::uint64_t most_events, std::size_t stated);
  /// Also tries the other parameters of the layers on the paths, beginning with the layers that `waited`.
  /// Call it before play().
  void vary(const causes::Analysis& analysis, const Story& story, const std::vector<LayerId>& waited);

  /// Continues until the last run ends. Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going);
  bool has_tried() const { return !trying_.setting.empty(); }
  bool is_over() const { return next_ == ladders_.size(); }
  /// In [0, 1].
  double share() const;
  /// The three smallest changes that hold, and otherwise the last run of each lever. Requires is_over().
  const std::vector<Remedy>& remedies() const { return remedies_; }

 private:
  struct Rung {
    /// A change of a flag or a word counts as a factor of 3.
    std::int64_t factor = 0;
    /// Empty for a speed or a bandwidth.
    std::optional<ParameterChange> change{};
    /// The time that the change adds. It may only move the failure past the end of the run.
    Duration delay{0};
  };
  /// The changes of one setting in one direction, the smallest first.
  struct Ladder {
    std::vector<Rung> rungs;
    std::optional<causes::Lever> lever{};
    /// The last run, and whether it holds only at a price.
    std::optional<Remedy> result{};
    bool has_price = false;
    std::size_t rung = 0;
  };

  void add_ladder(const LayerParameter& parameter, const causes::Lever& lever, bool is_declared);
  /// Returns false if the setting cannot move that far.
  bool begin_run(const Ladder& ladder);
  /// Returns whether the ladder needs another run.
  bool judge_run(Ladder& ladder);
  void choose_remedies();

  const Simulation& simulation_;
  std::size_t expectation_, stated_;
  std::vector<Ladder> ladders_;
  std::uint64_t events_left_, events_to_vary_;
  std::size_t next_ = 0;
  std::unique_ptr<Simulation> playing_;
  /// The change of the current run.
  Remedy trying_;
  /// The current run repeats a change with another seed.
  bool is_confirming_ = false;
  std::vector<Remedy> remedies_;
};

/// Adds the sentences for the answer's remedies.
void add_remedy_lines(Explanation& answer);

}  // namespace netsplit
