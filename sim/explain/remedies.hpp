#pragma once
// Repeats a run with changed settings, to find one that cures a failed expectation.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explain/explanation.hpp"
#include "sim/explain/remedy_ladders.hpp"
#include "sim/explain/remedy_run.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// Climbs each ladder until the expectation holds. A change must keep the start of the run and its service.
/// It must also hold when the faults come at other times, and when they last three times as long. Each run
/// reads the scenario with the values of --set that the answer prints.
class RemedySearch {
 public:
  /// `simulation` must be finished and must outlive this object. No run begins after `most_events`.
  /// Only the first `stated` expectations are the user's; a lesson adds others.
  RemedySearch(const Simulation& simulation, ExpectationIndex expectation, std::vector<RemedyLadder> ladders,
               std::uint64_t most_events, std::size_t stated);

  /// Continues until the last run ends. Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going);
  bool has_tried() const { return !attempt_.remedy.setting.empty(); }
  bool is_over() const { return next_ == ladders_.size(); }
  /// In [0, 1].
  double share() const;
  /// The three best changes that hold. Then the changes that only fit this run, and the last run of each
  /// lever. Requires is_over().
  const std::vector<Remedy>& remedies() const { return remedies_; }

 private:
  /// The last run of a ladder that failed, or its change that has passed all checks.
  struct Result {
    Remedy remedy;
    RemedyLadder::Source source = RemedyLadder::Source::declared;
    std::int64_t factor = 0;
  };
  /// A run that confirms a change.
  struct Check {
    enum class Kind : std::uint8_t { other_time, longer_faults, hunt };
    Kind kind = Kind::other_time;
    std::uint64_t seed = 0;
    Retiming times{};
  };
  /// One change, from its first run to its last check.
  struct Attempt {
    Remedy remedy;
    /// The checks that it has yet to pass, the next one last.
    std::vector<Check> checks{};
    /// The harms that the answer names already.
    std::vector<std::string> known_harms{};
  };

  const RemedyLadder& ladder() const { return ladders_[next_]; }
  bool is_lever() const { return ladder().source == RemedyLadder::Source::bottleneck; }
  /// Whether the expectation is an `eventually`.
  bool awaits() const;
  /// Whether it is an invariant, or forbids a state at all times.
  bool is_about_safety() const;
  bool find_start(const std::function<bool()>& keep_going);
  /// Begins an attempt. Returns false if the protocol forbids the value.
  bool describe_change();
  std::vector<Check> checks_of_change() const;
  /// Returns false if the setting cannot move that far.
  bool begin_run();
  /// These three return whether the ladder needs another run.
  bool judge_run();
  bool judge_check();
  bool reject(Check::Kind kind);
  void keep_result();
  void choose_remedies();

  const Simulation& simulation_;
  std::size_t expectation_, stated_;
  /// The first disturbance, and the state of the original run before it.
  SimTime first_;
  std::optional<RemedyRun::Start> start_;
  std::vector<RemedyLadder> ladders_;
  /// By ladder.
  std::vector<std::optional<Result>> results_;
  std::uint64_t events_left_;
  /// The current ladder, and its current rung.
  std::size_t next_ = 0, rung_ = 0;
  std::unique_ptr<RemedyRun> playing_;
  /// The current one, or the last one.
  Attempt attempt_;
  std::vector<Remedy> remedies_;
};

/// The flags of a remedy, as a shell needs them.
std::string set_flags(const Remedy& remedy);

/// Says what gets worse, and what was tested. Requires a remedy that holds.
UserText price_text(const Remedy& remedy);

/// Adds the sentences for the answer's remedies, or says that there is none.
void add_remedy_lines(Explanation& answer);

/// Points to `review`, if it knows a system of the scenario.
void add_review_line(Explanation& answer, const Blueprint& blueprint);

}  // namespace netsplit
