#pragma once
// The same run without each of its faults. Where no single event decided an expectation, only these runs tell
// whom to blame: everybody who gives a reason asks here, so that all give the same.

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

/// All that is tried together handles at most so many events where somebody has asked why; and so many where
/// nobody has: about two seconds.
constexpr std::uint64_t kMostEventsAsked = 100'000'000, kMostEventsBesides = 2'000'000;

/// Positions of the expectations that failed without a single event that decided it.
std::vector<std::size_t> open_expectations(const Simulation& simulation, const Story& story);

class OtherRuns {
 public:
  struct One {
    FaultId fault = kNoFault;
    std::vector<Judgement> judgements;
    /// What the fault cost the clients; nothing for a step that is not to blame.
    std::optional<Toll> toll;
  };

  /// Of a run that is over, and outlives this. `open`: expectations for which somebody is to be blamed.
  OtherRuns(const Simulation& simulation, std::vector<std::size_t> open, std::uint64_t most_events);

  /// Plays on to the end of the last one. `keep_going` is asked now and then, and pauses it by false.
  void play(const std::function<bool()>& keep_going = {});
  bool is_over() const { return next_ > faults_.size(); }
  /// How much of them is done, in [0, 1].
  double share() const;

  /// Those that came to their end, in the order of the file.
  const std::vector<One>& runs() const { return runs_; }
  /// They would take long, and are not played: so many.
  std::size_t too_long() const { return too_long_; }
  /// All are over, and none broke off.
  bool is_complete() const { return is_over() && too_long_ == 0 && !has_failed_; }
  /// The faults to blame for an expectation that failed, one of `open`; nothing where the runs do not tell.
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
  /// The position of the fault without which it is played now; behind the last one that without all of them.
  std::size_t next_ = 0;
  std::unique_ptr<Simulation> playing_;
  std::vector<One> runs_;
  /// Without all of them at once; empty where nobody needs it, or if it came to no end.
  std::vector<Judgement> without_all_;
  std::size_t too_long_ = 0;
  bool has_clients_ = false, has_failed_ = false;
};

/// The reason of an expectation, one of those that `others` were asked about, once these are over.
WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t expectation,
                         const OtherRuns& others);

/// Puts into the report what each fault cost the clients, and whom that leaves to blame where no single event
/// decided an expectation; nobody where the runs would take long. `others`: of open_expectations().
void add_other_runs(const Simulation& simulation, const Story& story, const OtherRuns& others,
                    RunReport& report);

}  // namespace netsplit
