#pragma once
// The simulation on a thread of its own: the window asks, and hears when the answer is there. Whatever takes
// long or goes wrong happens over there.

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/model/recording/moment.hpp"
#include "gui/model/recording/recording.hpp"

namespace netsplit::gui {

/// A place in a run: right after an event, or when all at or before a time has happened.
struct Place {
  std::optional<std::uint64_t> event;
  SimTime time{};
  /// Which of several bookmarks of this time is shown: `nth` in model/bookmarks.hpp.
  std::size_t bookmark = 0;
};

class Engine {
 public:
  struct Answers {
    // Called on the engine's thread.
    std::function<void(std::shared_ptr<const Recording>)> recorded;
    /// The recording waits: it would take minutes, or somebody has halted it.
    std::function<void(const std::shared_ptr<const Blueprint>& of)> halted;
    std::function<void(std::shared_ptr<const Moment>)> looked;
    std::function<void(std::shared_ptr<const Lesson>)> told;
    /// More of what try_without_faults() asked for is done, or all.
    std::function<void()> tried;
    /// A protocol of that run threw this when it was made or looked at. There is no further answer to what
    /// was asked last.
    std::function<void(const std::shared_ptr<const Blueprint>& of, const std::string& what)> failed;
  };
  explicit Engine(Answers answers);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  // From any thread; none of them waits.
  /// Ends what goes on, and records this run. `recorded` is called now and then, and at the end. With `asks`,
  /// a run that a first tenth of a second shows to take minutes waits for halt(false).
  void open(std::shared_ptr<const Blueprint> blueprint, bool asks = false);
  /// Halts the recording, or goes on with it.
  void halt(bool on);
  /// `looked` will be called for the last place that was asked for; those before may be skipped. Answered
  /// when the run is recorded.
  void seek(Place place, NodeId selected);
  /// Runs `task`, which does not throw, with the recorded run, after what was asked for before. Forgotten if
  /// another run is opened.
  void ask(std::function<void(Player&)> task);
  /// `told` will be called once for each run from now on, when nothing else is asked for.
  void tell_lessons();
  /// Has the explainer work on a subject while nothing else is asked for; null pauses that. `tried` will be
  /// called now and then, and at the end.
  void work_on(std::shared_ptr<const WhySubject> subject);
  /// Of the recorded run, played to its end. For tasks: they are on the engine's thread.
  const Explainer& explainer();

 private:
  struct Wanted {
    Place place;
    NodeId selected;
  };
  void work();
  void record(std::unique_lock<std::mutex>& lock);
  void make(const std::shared_ptr<const Blueprint>& blueprint);
  void answer(const Wanted& wanted);
  /// Plays the run once more, as long as nobody asks for anything else.
  void tell(std::unique_lock<std::mutex>& lock);
  void try_on(std::unique_lock<std::mutex>& lock);
  /// Nobody asks for anything else. Requires the lock.
  bool is_idle() const { return !blueprint_ && !quits_ && !wanted_ && tasks_.empty(); }

  Answers answers_;
  std::mutex mutex_;
  std::condition_variable asked_;
  std::shared_ptr<const Blueprint> blueprint_;
  std::optional<Wanted> wanted_;
  std::deque<std::function<void(Player&)>> tasks_;
  std::shared_ptr<const WhySubject> subject_;
  bool quits_ = false, tells_ = false, asks_ = false, halts_ = false;
  // The thread's own.
  std::unique_ptr<Player> player_;
  std::unique_ptr<Explainer> explainer_;
  /// The lesson of the open run has been told.
  bool is_told_ = false;
  std::thread thread_;
};

}  // namespace netsplit::gui
