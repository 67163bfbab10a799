#include "sim/explain/watched_run.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/run_briefly.hpp"
#include "sim/story/cause_graph.hpp"

namespace netsplit {

StoryLimits limits_around(SimTime time, const causes::Graph& small) {
  constexpr std::size_t kTimesLarger = 8;
  const Duration before = (std::min(small.until, time) - small.from) * 2;
  return {.rows = kTimesLarger * StoryLimits{}.rows,
          .rows_from = time - kStart > 2 * before ? time - before : kStart};
}

WatchedRun::WatchedRun(std::shared_ptr<const Blueprint> blueprint, bool fills_story,
                       const StoryLimits& limits)
    : simulation_(std::move(blueprint)), story_(simulation_, limits) {
  if (fills_story) observers_.add(story_);
}

bool WatchedRun::play(const std::function<bool()>& keep_going, SimTime until) {
  constexpr std::uint64_t kEventsPerSlice = 4096;
  // The simulation asks its observers what they need, so all of them must be known by now.
  if (!std::exchange(is_watched_, true) && !observers_.empty()) simulation_.observe(&observers_);
  until = std::min(until, simulation_.blueprint().end());
  while (!is_over_) {
    if (keep_going && !keep_going()) return false;
    const std::uint64_t events = simulation_.counters().events;
    const std::size_t pending = simulation_.pending();
    if (run_briefly(simulation_, kEventsPerSlice, until) != Simulation::State::running) stop();
    if (simulation_.now() == until && simulation_.counters().events == events &&
        simulation_.pending() == pending)
      break;
  }
  return true;
}

void WatchedRun::stop() {
  if (std::exchange(is_over_, true)) return;
  if (simulation_.state() != Simulation::State::finished) simulation_.finish();
  simulation_.observe(nullptr);
  story_.settle();
}

double WatchedRun::share() const {
  if (is_over_) return 1;
  return static_cast<double>(ns(simulation_.now())) /
         static_cast<double>(std::max<std::int64_t>(ns(simulation_.blueprint().end()), 1));
}

}  // namespace netsplit
