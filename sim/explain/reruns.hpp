#pragma once
// Repeats a run without each of its faults. If no single event decided an expectation, only these reruns
// identify the cause. All explanations use them, so that they name the same cause.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/causes/fault_cost.hpp"
#include "sim/causes/why.hpp"
#include "sim/report/report.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

/// Limits on the total events of all reruns. The first applies when the user asks why. The second applies
/// otherwise, and takes about two seconds.
constexpr std::uint64_t kMostEventsAsked = 100'000'000, kMostEventsBesides = 2'000'000;

/// The steps of the file that had an effect, in their order.
std::vector<FaultId> faults_at_work(const Simulation& simulation);
/// The blueprint of a finished run in which these steps have no effect.
std::shared_ptr<const Blueprint> without_all(const Simulation& simulation, const std::vector<FaultId>& steps);

/// Positions of the expectations that failed without a single event that decided it.
std::vector<std::size_t> open_expectations(const Simulation& simulation, const Story& story);

class OtherRuns {
 public:
  struct One {
    FaultId fault = kNoFault;
    std::vector<Judgement> judgements;
    /// The fault's cost to clients. Empty for a step that is not to blame.
    std::optional<Toll> toll;
  };

  /// `simulation` must be finished and must outlive this object. `open` lists the expectations to explain.
  OtherRuns(const Simulation& simulation, std::vector<std::size_t> open, std::uint64_t most_events);

  /// Continues until the last rerun ends. Calls `keep_going` periodically, and pauses if it returns false.
  void play(const std::function<bool()>& keep_going = {});
  bool is_over() const { return next_ > faults_.size(); }
  /// The progress of the reruns, in [0, 1].
  double share() const;

  /// The reruns that finished, in the file order of their faults.
  const std::vector<One>& runs() const { return runs_; }
  /// The number of reruns skipped because they would exceed `most_events`.
  std::size_t too_long() const { return too_long_; }
  /// Whether all reruns are over, and none was skipped or aborted.
  bool is_complete() const { return is_over() && too_long_ == 0 && !has_failed_; }
  /// The faults that caused a failed expectation from `open`. Returns nothing if the reruns are inconclusive.
  std::optional<std::vector<FaultId>> to_blame(std::size_t expectation) const;
  /// Whether a run without any fault was played, and the expectation failed in it.
  bool fails_without_faults(std::size_t expectation) const;

 private:
  bool fails_in_all(std::size_t expectation) const;
  bool asks_for_none_at_all() const;
  std::shared_ptr<const Blueprint> next_blueprint() const;
  void take(const Simulation& other);

  const Simulation& simulation_;
  std::vector<std::size_t> open_;
  std::vector<FaultId> faults_;
  /// The position of the fault that the current rerun omits. faults_.size() means that it omits all faults.
  std::size_t next_ = 0;
  std::unique_ptr<Simulation> playing_;
  std::vector<One> runs_;
  /// The results of the rerun without any fault. Empty if it was not needed or did not finish.
  std::vector<Judgement> without_all_;
  std::size_t too_long_ = 0;
  bool has_clients_ = false, has_failed_ = false;
};

/// Explains one of the open expectations of `others`. Requires others.is_over().
WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t expectation,
                         const OtherRuns& others);

/// Adds each fault's cost to clients to the report, and the causes of expectations that no single event
/// decided. Names no cause if the reruns were skipped. `others` must be built from open_expectations().
void add_other_runs(const Simulation& simulation, const Story& story, const OtherRuns& others,
                    RunReport& report);

}  // namespace netsplit
