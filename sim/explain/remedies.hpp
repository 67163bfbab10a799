#pragma once
// Repeats a run with changed settings, to find one that cures a failed expectation.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/causes/analysis.hpp"
#include "sim/explain/explanation.hpp"
#include "sim/explain/parameters.hpp"
#include "sim/explain/remedy_run.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// Moves each lever and each parameter by a factor of 2, 4 and 8, until the expectation holds. A change must
/// keep the start of the run and its service, and must also hold when the faults come at other times.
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
  bool has_tried() const { return !attempt_.remedy.setting.empty(); }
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
    /// The last run that failed, or the change that has passed all checks.
    std::optional<Remedy> result{};
    std::size_t rung = 0;
  };

  /// A run that confirms a change.
  struct Check {
    std::uint64_t seed = 0;
    Duration shift{0}, longer_by{0};
  };
  /// One change, from its first run to its last check.
  struct Attempt {
    Remedy remedy;
    /// Without any, the change is `lever_step`.
    std::vector<ParameterChange> changes;
    Step lever_step;
    /// The checks that it has yet to pass. They may show no harm but the known ones.
    std::vector<Check> checks;
    std::vector<std::string> known_harms;
  };

  /// Whether the expectation is an `eventually`.
  bool awaits() const;
  bool find_start(const std::function<bool()>& keep_going);
  /// Begins an attempt. Returns false if the protocol forbids the value.
  bool describe_change(const Ladder& ladder);
  std::vector<Check> checks_of(const Ladder& ladder) const;
  void add_ladder(const LayerParameter& parameter, const causes::Lever& lever, bool is_declared);
  /// Returns false if the setting cannot move that far.
  bool begin_run(const Ladder& ladder);
  /// These two return whether the ladder needs another run.
  bool judge_run(Ladder& ladder);
  bool judge_check(Ladder& ladder);
  void choose_remedies();

  const Simulation& simulation_;
  std::size_t expectation_, stated_;
  /// The first disturbance, and the state of the original run before it.
  SimTime first_;
  std::optional<RemedyRun::Start> start_;
  /// The ladders of the layers on the paths come first.
  std::vector<Ladder> ladders_;
  std::size_t first_off_path_ = std::numeric_limits<std::size_t>::max();
  std::uint64_t events_left_, events_to_vary_;
  std::size_t next_ = 0;
  std::unique_ptr<RemedyRun> playing_;
  /// The current one, or the last one.
  Attempt attempt_;
  /// The name of the last refusal in the original run.
  std::string refusal_;
  std::vector<Remedy> remedies_;
};

/// The flags of a remedy, as a shell needs them.
std::string set_flags(const Remedy& remedy);

/// Says what gets worse, and what was not tested. Requires a remedy that holds.
UserText price_text(const Remedy& remedy);

/// Adds the sentences for the answer's remedies, or says that there is none.
void add_remedy_lines(Explanation& answer);

}  // namespace netsplit
