#pragma once
// A simulation together with its story. It runs in slices, so that a caller can show progress and cancel.

#include <functional>
#include <memory>

#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "sim/trace/observers.hpp"

namespace netsplit {

/// The limits for a graph that includes `time`. `small` was full before that time.
StoryLimits limits_around(SimTime time, const causes::Graph& small);

class WatchedRun {
 public:
  /// Without `fills_story`, the story stays empty and the run is faster.
  explicit WatchedRun(std::shared_ptr<const Blueprint> blueprint, bool fills_story = true,
                      const StoryLimits& limits = {.rows = 0});
  WatchedRun(const WatchedRun&) = delete;
  WatchedRun& operator=(const WatchedRun&) = delete;

  /// Adds an observer, which gets each record after the story. It must live until the run is over.
  void observe(Observer& observer) { observers_.add(observer); }

  /// Continues to `until` or to the end. Returns false if `keep_going` paused it. Throws CheckFailed.
  bool play(const std::function<bool()>& keep_going, SimTime until = kForever);
  /// Ends the run at its current time, and judges the expectations.
  void stop();

  bool is_over() const { return is_over_; }
  /// The share of the scenario's length that has passed, in [0, 1].
  double share() const;
  const Simulation& simulation() const { return simulation_; }
  const Story& story() const { return story_; }

 private:
  Simulation simulation_;
  Story story_;
  Observers observers_;
  bool is_watched_ = false, is_over_ = false;
};

}  // namespace netsplit
