#pragma once
// Runs simulations on another thread. A new task cancels the one before it, and nobody waits for that.

#include <QObject>
#include <QThreadPool>

#include <atomic>
#include <cstdint>
#include <functional>
#include <utility>

namespace netsplit::gui::builder {

class LatestTask {
 public:
  /// The task's link to the window.
  struct Ticket {
    LatestTask* owner = nullptr;
    std::uint64_t number = 0;
    bool is_wanted() const { return owner->number_ == number; }
    /// Calls `show` on the window's thread, unless the task is cancelled by then.
    void post(std::function<void()> show) const {
      const auto deliver = [ticket = *this, show = std::move(show)] {
        if (ticket.is_wanted()) show();
      };
      QMetaObject::invokeMethod(&owner->pool_, deliver, Qt::QueuedConnection);
    }
  };

  LatestTask() { pool_.setMaxThreadCount(1); }
  ~LatestTask() {
    cancel();
    pool_.waitForDone();
  }
  LatestTask(const LatestTask&) = delete;
  LatestTask& operator=(const LatestTask&) = delete;

  void cancel() { ++number_; }
  /// `task` must not throw.
  void start(std::function<void(const Ticket&)> task) {
    pool_.start([task = std::move(task), ticket = Ticket{this, ++number_}] {
      if (ticket.is_wanted()) task(ticket);
    });
  }

 private:
  std::atomic<std::uint64_t> number_ = 0;
  QThreadPool pool_;
};

}  // namespace netsplit::gui::builder
